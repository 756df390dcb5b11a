typescript/P1/processenvport-read-in-middle-of-program:
  files: 'typescript code !**/*{config,env,constants}* !**/scripts/**'
  when: 'process\.env\.[A-Z]\w+(!| as string)|^\s+.*process\.env\.[A-Z]'
  except: 'NODE_ENV|process\.env\.\w+ = '
  match: 'const port = process.env.PORT!'
  look: the place where the program reads its settings
  breach: a missing variable shows up hours later
  fine: the program checks all variables at its start

typescript/P2/optional-fields-whose-presence-depends:
  files: typescript code
  when: '^(export )?(interface \w+|type \w+ =) \{$'
  contains: '^\s+\w+\?: '
  times: 2
  then: '^(type|kind|status|mode): [''"].*\||^(success|ok): boolean'
  match: "type Result = {\n  ok: boolean\n  data?: Row\n  error?: string"
  look: which fields exist in which case
  breach: the type allows combinations that can't occur
  fine: each field is optional in every case

typescript/P2/default-branch-hides-new-members:
  files: typescript code
  when: '^\s*switch \('
  contains: '^\s*default:'
  except: '\.key\b|\.code\b'
  unless: 'never|satisfies'
  match: "switch (order.status) {\n  case \"open\":\n    return 1;\n  default:\n    return 0;"
  look: the type of the value
  breach: the compiler can't show this place when the type gets a new member
  fine: the type is an open string or a number

typescript/P3/any-in-exported-signature:
  - files: typescript code
    when: '^\s*export [^/]*[(,:<|] ?any\b'
    except: '\bas any'
    match: 'export function f(x: any) {'
    not: 'export const company = 1'
    look: the callers
    breach: their code is unchecked as well
    fine: the type is unknown, or a type parameter
  - files: typescript code
    when: '(: any\b|<any>|any\[\]|, any>)'
    inside: '^export (interface|type|(async )?function.*\($)'
    match: "export interface Row {\n  data: any"

typescript/P3/ts-ignore-without-reason:
  files: javascript
  when: '@ts-(ignore|expect-error|nocheck)\s*(\*/\}?)?$'
  comments: true
  match: '// @ts-ignore'
  not: '// @ts-expect-error: the types lack this overload'
  look: the message of the compiler
  breach: the comment also hides the next mistake in this line
  fine: it gives the reason

typescript/P3/element-of-array-used:
  files: typescript code
  when: '\.find\(.*\)!|\w\[\w+\]!|\w\[0\]\.\w'
  except: 'issues|errors|match|split|touches|&&| \? '
  unless: '\.length'
  match: 'const name = rows[0].name'
  look: what happens if the array is empty
  breach: the program fails on undefined
  fine: the line above proves that there is an element

typescript/P4/itemsforeachasync:
  files: javascript
  when: '\.forEach\(async\b'
  match: 'items.forEach(async (item) => {'
  not: 'items.map(async (item) => {'
  look: the line after the loop
  breach: it runs before the work is done, and failures are lost
  fine: a loop with await, or a limited map, waits for the work

typescript/P4/async-function-given-where-void-callback:
  - files: javascript code
    when: '\bon[A-Z]\w+=\{async |(setTimeout|setInterval|useEffect)\(async |addEventListener\([^,]+, async |\.on\([''"`]\w+[''"`], async '
    except: 'try \{|\.catch\('
    match: ['<button onClick={async () => {', 'setTimeout(async () => {']
    not: 'onClick={save}'
    look: what happens if the promise is rejected
    breach: nobody handles the failure
    fine: the function catches its own failures
  - files: interface code
    when: '(const (handle|on)[A-Z]\w* = (useCallback\()?async|async function (handle|on)[A-Z])'
    contains: 'await '
    except: 'try \{|\.catch\('
    match: "const handleSave = async () => {\n  await save()"
    not: "const handleSave = async () => {\n  try {\n    await save()"

typescript/P5/promiserace-with-timer-as-only-time:
  files: javascript code
  when: 'Promise\.race\('
  unless: 'AbortController|signal'
  match: 'await Promise.race([work(), timeout(5000)])'
  look: what happens to the loser
  breach: the request continues after the time limit
  fine: a signal ends it

typescript/P6/promiseall-over-list-of-unknown-length:
  files: javascript code
  when: 'Promise\.(all|allSettled)\(($|[^\[])'
  contains: '\.map\('
  unless: 'pLimit|p-limit|limit\(|chunk|batch'
  match: 'await Promise.all(users.map((u) => send(u)))'
  not: 'await Promise.all([a(), b()])'
  look: the longest list that can arrive here
  breach: each item opens a connection at the same time
  fine: the list is short by design, or the calls are limited
  same: [typescript/P6/all-items-of-request-fetched, concurrency/P9/unbounded-spawn]

typescript/P7/deep-import-into-another-packages-dist:
  files: javascript
  when: 'from [''"](@[\w-]+/)?[\w.-]+/(dist|build)/'
  except: 'from .\.'
  match: import x from "pkg/dist/internal"
  not: [import x from "./dist/a", import x from "@/lib/a"]
  look: the entry points in the package.json of the package
  breach: an update moves the file
  fine: the package documents this path

typescript/P1/unchecked-cast:
  - files: typescript code
    when: '(\.json\(\)\)?|JSON\.parse\([^()]*\)|response\.data|res\.data)\)? as [A-Z{]\w*|: [A-Z]\w*(\[\])? = (await \w+\.json\(\)|JSON\.parse\()|JSON\.parse\(.*\) as [A-Z{]|\b(body|payload|data|query\.\w+|getItem\(.*\)|[pP]arams\.get\(.*\)) as [A-Z{s]'
    match: ['const o = (await res.json()) as Order', 'const o: Order = JSON.parse(text)']
    not: schema.parse(JSON.parse(text))
    look: a schema or parser for this type
    breach: nothing checks the data, so any JSON passes
    fine: the same program wrote the data
    same: [typescript/P1/await-responsejson-as-t-outside-parser]
  - files: typescript code
    when: '\.(get|post|put|patch|getItem|getByKey|load|read|fetch\w*)<[A-Z]\w*(\[\])?>\('
    match: 'return this.http.get<Order[]>(url);'
  - files: typescript code
    when: '^.*(=|return|\() ?JSON\.parse\('
    except: 'stringify|[sS]chema|\.parse\(JSON'
    unless: '[sS]chema|safeParse|try \{'
    match: 'const preferences = JSON.parse(localStorage.getItem("preferences") ?? "{}");'
    look: who wrote this text, and with which version
    breach: old or broken data stops the page, or passes as the new type
    fine: this function wrote it
  - files: typescript code
    when: '(const|let) [^:=]+ = await \w+\.json\(\);?$'
    unless: '[pP]arse\(|[sS]chema'
    match: 'const user = await response.json()'

typescript/P2/error-class-recognised-by-phrase:
  files: javascript code
  when: '\b(e|err|error|ex|exception)\??\.message\??\.(includes|startsWith|match|indexOf)\(|\b(e|err|error)\??\.message ==='
  match: 'if (err.message.includes("duplicate")) {'
  not: 'if (err.code === "23505") {'
  look: the library that throws the error, for a class or a code
  breach: a new wording breaks the program
  fine: the library offers nothing else, and a test covers the wording
  same: [errors/P3/retry-decided-by-matching-text]

typescript/P3/catch:
  files: typescript code
  when: 'catch \(\w+: any\)'
  match: '} catch (e: any) {'
  not: '} catch (e) {'
  look: the properties that the handler reads
  breach: a value without these properties fails in the handler
  fine: the handler checks the type first

typescript/P4/return-promise-inside-try-without-await:
  files: javascript code
  when: '^\s*return (fetch|axios|prisma|db|\w+(Service|Repository|Client|Api))\b.*\('
  inside: 'try \{'
  match: "try {\n  return fetch(url)\n} catch"
  not: "try {\n  return await fetch(url)"
  look: the catch block
  breach: it never runs, because the promise is rejected later
  fine: the function isn't asynchronous

typescript/P4/new-errorstringe-in-place-of-cause:
  files: javascript code
  when: 'new \w*Error\((String\(\w+\)|`[^`]*\$\{(String\()?(e|err|error|ex)(\.message|\))?\}[^`]*`|(e|err|error)\.message)\)'
  unless: cause
  match: 'throw new Error(`Upload failed: ${err.message}`)'
  not: 'throw new Error("Upload failed", { cause: err })'
  look: the stack trace in the log
  breach: the original one is lost
  fine: the option cause contains the original error

typescript/P1/body-of-answer-parsed-before-ok:
  files: javascript code
  when: 'await fetch\(|= fetch\('
  then: '\.json\(\)'
  unless: '\.ok\b|\.status\b'
  match: "const r = await fetch(u)\nreturn r.json()"
  look: the reply of the server after a failure
  breach: an error message is read as data
  fine: the status is checked first

typescript/P4/process-continues-after-uncaught-exception:
  files: javascript code
  when: 'process\.on\([''"](uncaughtException|unhandledRejection)'
  match: process.on("uncaughtException", log)
  look: what the handler does at its end
  breach: the process answers from an unknown state
  fine: it stops the process

typescript/P4/floating-promise:
  - files: javascript code
    when: '^\s*(fetch|axios\.\w+|queryClient\.(invalidate|refetch)Queries|navigator\.clipboard\.\w+|refetch|mutateAsync|prisma\.\w+\.\w+|\w+(Service|Repository|Api|API)\.(save|create|update|delete|send)\w*)\(.*[^,]$|^\s*[\w.]+\(.*\)\.then\('
    unless: '\.catch\(|Promise\.all'
    match: ['  navigator.clipboard.writeText(text);', '  load(id).then((x) => show(x));']
    not: '  await navigator.clipboard.writeText(text);'
    look: what happens if the call fails
    breach: nobody learns of it, or the next line runs too early
    fine: the function handles its own errors
  - files: javascript code
    when: '^\s*(void )?(fetch|load|refresh|init)\w*\(\);?$'
    inside: 'useEffect\(|onMounted\(|onMount\('
    unless: catch
    match: "useEffect(() => {\n  loadUsers()"
  - files: javascript code
    when: '^\s*\.then\('
    unless: '\.catch\(|await |return '
    match: "load()\n  .then(show)"

typescript/P5/listener-on-process-wide-signal-left:
  files: interface code
  when: '\b(window|document)\.addEventListener\('
  unless: 'removeEventListener|once: true|signal|DOMContentLoaded|turbo:'
  match: 'window.addEventListener("keydown", close);'
  look: what removes the listener
  breach: nothing does, so each visit of the page adds another one
  fine: the code runs once per page

typescript/P1/element-found-by-class-name-although:
  files: tests javascript
  when: 'querySelector(All)?\([''"`]\.|\.find\([''"`]\.[a-z]|locator\([''"`](\.|[a-z]+\.)[a-z]|getElementsByClassName|cy\.get\([''"`]\.'
  match: [container.querySelector(".btn"), page.locator(".menu")]
  not: screen.getByRole("button")
  look: the role and the name of the element
  breach: a new style breaks the test
  fine: the element has no role, and the class is its only mark

typescript/P7/module-replaced-by-its-path:
  files: tests javascript
  when: '\b(jest|vi)\.(mock|doMock)\(\s*[''"`](\.|@/|~|#)'
  match: 'vi.mock("../db", () => ({}))'
  not: vi.mock("axios")
  look: whether the tested function could take the dependency as a parameter
  breach: moving a file breaks the test, and the mock can differ from the module
  fine: the module has a side effect that no parameter can replace

typescript/P3/partial-object-cast-to-full-type:
  files: tests typescript
  when: '\bas unknown as \w|\}\)? as any\b|\} as [A-Z]\w+|\]\)? as any\b|\bas (any|never)\b'
  match: ['const user = { id: 1 } as User', x as unknown as Request]
  not: '} as const'
  look: the type, and a builder that returns a complete value
  breach: a new required field breaks no test
  fine: the tested code can only read the given fields

typescript/P7/neighbour-imported-by-relative-path-across:
  files: javascript
  when: 'from [''"](\.\./)+(packages|apps)/'
  match: import x from "../../../packages/ui"
  look: the exports of the other package
  breach: the import bypasses them
  fine: the package exports this path

typescript/P6/barrel-file-loads-forty-modules:
  files: 'typescript code **/index.ts'
  when: '^export \* from'
  least: 3
  match: 'export * from "./chart"'
  look: what a caller loads to get one name
  breach: it loads every module of the folder
  fine: the bundler removes unused modules

frontend/P1/global-store-contains-lists-fetched:
  files: 'javascript code **/{store,stores}/**'
  when: '^\s*(this|state)\.\w+ = (await |res\b|response\b|data\b|action\.payload)|\bset\(\{ \w+: (await |res\b|response\b|data\b)'
  match: 'this.orders = await api.orders()'
  look: what loads the list again
  breach: people see old data until they reload the page
  fine: the store has an age, or the server sends changes

frontend/P2/filter-lost-on-reload:
  files: ['javascript code **/{pages,views,routes,app}/**', 'javascript code **/*{Page,List,Table,View}.*']
  when: '\[(search|filter|query|page|sort|selectedTab|activeTab|currentPage|searchTerm|searchQuery|\w*Filters?)\w*, set\w+\] = useState|const (search|filter|sort)\w* = (ref|\$state)\('
  unless: '(?i)searchParams|useQueryState|router.query'
  match: 'const [search, setSearch] = useState("")'
  look: the address of the page
  breach: people can't reload or share what they see
  fine: the address contains the state

frontend/P3/index-of-array-used-as-key:
  files: interface
  when: '\bkey=\{(`[^`]*\$\{)?(index|idx|i)\}|:key="(index|idx|i)"'
  match: '<li key={index}>'
  not: '<li key={item.id}>'
  look: whether people can sort, filter, or edit the list
  breach: focus and typed text move to another row
  fine: the list never changes
  same: [frontend/P3/random-key-or-position-as-identity]

frontend/P3/class-added-by-script-to-node:
  files: 'interface code **/*.{tsx,jsx,vue,svelte}'
  when: '(document\.(getElementById|querySelector)\(.*\)|\w+Ref\.current|\$refs\.\w+|\$el)[?!]?\.(classList|innerHTML|style|setAttribute|appendChild)\b|^\s*(el|element|node|target|e\.(currentT|t)arget)\.(classList\.(add|remove|toggle)|style\.\w+ =)'
  match: document.getElementById("menu").classList.add("open")
  look: what the next render does to this element
  breach: the change disappears, or stays too long
  fine: the component doesn't render this element

frontend/P4/link-made-of-button-and-router:
  - files: interface code
    when: 'on(Click|Press)=\{\(\) => (void )?(router\.|history\.)?(navigate|push|replace)\(|@click="(\$?router\.push|navigateTo)\('
    match: ['<button onClick={() => navigate("/users")}>', '<Button onClick={() => router.push("/a")}>']
    look: what a middle click does
    breach: people can't open the page in a new tab
    fine: the button also does something else, such as saving
  - files: interface code
    when: '^\s*(router\.push|navigate|history\.push)\(|location\.href = '
    inside: 'on(Click|Press)=|(const|function) (handle|on)\w*(Click|Cancel|Back|Edit|Open)'
    unless: await
    match: "const handleBack = () => {\n  router.push(\"/\")"

frontend/P5/image-without-dimensions:
  files: interface code
  when: '<img\b'
  except: '(?i)width|height|\bfill\b|size-|\b[wh]-'
  match: '<img src="a.png" alt="">'
  not: '<img src="a.png" width="10" height="10">'
  look: the style sheet
  breach: text jumps when the image arrives
  fine: the style sheet reserves the space

frontend/P6/two-flags-isloading-and-iserror-can:
  files: javascript code
  when: '\[(is)?[lL]oading, set\w+\]|[lL]oading = (ref|\$state)\('
  near: '\[(is|has)?[eE]rror\w*, set|[eE]rror\w* = (ref|\$state)\b'
  match: "const [loading, setLoading] = useState(false)\nconst [error, setError] = useState(null)"
  look: what the screen shows if both are set
  breach: the flags can contradict each other
  fine: one value has all states

frontend/P6/empty-table-shown-while-data:
  files: javascript code
  when: '\{[^{}]*\bdata(: \w+)? = \[\][^{}]*\} = use|= \w*[dD]ata\?\.[\w.]+ \?\? \[\]'
  unless: '(?i)loading|isPending|skeleton'
  match: 'const { data = [] } = useQuery()'
  look: what people see before the data arrives
  breach: it looks as if there were nothing
  fine: a loading state is shown

frontend/P8/component-sets-margin-around-itself:
  files: 'interface code **/*.{tsx,jsx,vue}'
  when: '^( {2,4}return \(|<template>)$'
  outside: '\.map\('
  then: '\A<\w.*(class(Name)?="([^"]* )?m[tbylr]?-[1-9]| margin\w*=| m[tby]=)'
  match: "  return (\n    <div className=\"mb-4\">"
  not: "  return (\n    <div className=\"p-4\">"
  look: the places that use this component
  breach: it brings its own outer spacing into every layout
  fine: it is a whole page

frontend/P8/style-sheet-overrides-component-by-its:
  files: [style, interface]
  when: '::v-deep|:deep\(|/deep/|::ng-deep|^\s*&? ?\.(Mui|ant-|el-|v-|rc-|react-|swal2-|leaflet-|mantine-|q-|vs__|multiselect__|select2-|CodeMirror|ProseMirror|fc-|mat-|p-)[\w-]+[^;]*\{|:global\(\.|\[&_\.[a-z]|[''"]& \.Mui'
  match: ['.el-input__inner {', ':deep(.title) {']
  look: the options that the component offers for this
  breach: the next update renames the class
  fine: the component documents it

frontend/P9/secret-in-bundle:
  files: '**'
  when: '\b(NEXT_PUBLIC|VITE|REACT_APP|NUXT_PUBLIC|EXPO_PUBLIC)_\w*(SECRET|PRIVATE|PASSWORD)'
  match: 'NEXT_PUBLIC_API_SECRET='
  look: what the key allows
  breach: everybody who opens the page can use it
  fine: the key is public by design

frontend/P5/ceiling-raised-by-change-broke-it:
  files: '**/{*.config.*,angular.json,.size-limit*}'
  when: 'chunkSizeWarningLimit|maxAssetSize|maxEntrypointSize|maximumError'
  renewed: true
  match: 'chunkSizeWarningLimit: 900,'
  look: why the bundle has grown
  breach: the limit was raised only to silence the warning
  fine: the change explains the new limit

frontend/P3/date-formatted-in-zone-of-whoever:
  - files: javascript code
    when: '\.toLocale(Date|Time)String\(|Date\(.*\)\.toLocaleString\(|Intl\.DateTimeFormat\('
    unless: timeZone
    common: true
    match: date.toLocaleDateString()
    look: whether a server renders this page as well
    breach: server and browser create different texts
    fine: only the browser renders it, or the time zone is given
  - files: javascript code
    when: 'toISOString\(\)\.(split\([''"]T|slice\(0, ?10|substring\(0, ?10|substr\(0, ?10)'
    match: 'const day = date.toISOString().split("T")[0]'
    look: what a user east or west of Greenwich sees at night
    breach: the day before or after
    fine: the date was made in UTC as well

frontend/P4/handler-submits-by-script-where-form:
  files: interface code
  when: '<(form|Form|v-form)\b'
  contains: 'onSubmit|@submit|on:submit|onsubmit'
  except: '\baction=|method='
  match: '<form onSubmit={save}>'
  not: '<form action="/a" onSubmit={save}>'
  look: the form before its script has loaded, or after the script has failed
  breach: submitting does nothing or loses the input
  fine: the whole application requires scripts by design

frontend/P8/fixed-id-inside-component:
  files: 'interface code **/{components,_*}{,/**}'
  when: '(^|\s)id="[a-z][\w-]*"'
  except: '<(?i:input|select|textarea)|^\s*id='
  match: '<div id="tooltip" role="tooltip">'
  look: how often a page can show the component
  breach: two of them disturb each other
  fine: a page has at most one

frontend/P9/state-serialised-into-script-element:
  files: interface code
  when: '^\s*(\w+: |(const|let|var) \w+ = )([''"]\{\{ ?[\w.]+ ?\}\}[''"]|\{\{.*\| ?safe)|<script[^>]*>.*(\|\s*safe|\.to_json|raw\b|JSON\.stringify)'
  unless: 'escapejs|json_script|tojson'
  match: '  query: ''{{ search.q }}'','
  look: 'values that contain a quote, a line break, or </script>'
  breach: they end the text, and the rest runs as code
  fine: the value comes from a fixed list

frontend/P1/mirrored-server-state:
  files: javascript code
  when: '^\s*set[A-Z]\w*\((data|\w*Data|\w+\.data)\b'
  inside: 'useEffect\('
  match: "useEffect(() => {\n  setRows(data)"
  look: who else changes this data
  breach: the copy misses their changes
  fine: the copy is a draft that the user edits and saves

frontend/P6/spinner-forever:
  - files: interface code
    when: 'if \(!?\w*([lL]oading|[pP]ending|data)'
    contains: '<\w*(Spinner|Load|Skeleton|Progress)'
    unless: '(?i)error'
    match: 'if (isLoading) return <Spinner />'
    look: what people see if the request fails or never ends
    breach: the spinner stays
    fine: there is a message and a way to try again
  - files: javascript code
    when: '(?i)(loading|saving|submitting|processing)\w*((\.value)? = |\()true'
    then: 'await |\.subscribe\(|\.then\('
    unless: 'finally|finalize|catch|error'
    match: "setLoading(true);\nconst orders = await load();\nsetLoading(false);"
    not: "setLoading(true);\ntry {\n  await load();\n} finally {\n  setLoading(false);\n}"
    look: what people see if the call fails
    breach: the form stays locked, or the spinner turns forever
    fine: the caller handles the failure

frontend/P1/total-kept-in-variable-beside-items:
  files: javascript code
  when: 'useEffect\(\(\) => \{$|^\s*watch\('
  except: '(?i)fetch|await|\((true|false)\)|localStorage|open|reset'
  then: '\A(if \(.*\n)?(set[A-Z]\w*\(.*\)|\w+\.value = .*);?\n(\}\n)?\}(, \[\w|\))'
  match: "useEffect(() => {\n  setTotal(items.length);\n}, [items]"
  look: whether the value follows from the others
  breach: it does, so it is wrong for a moment, or after the next change
  fine: people can change it independently

frontend/P2/e-mail-address-or-token-in-query:
  files: code
  when: '[?&](access_?)?(token|api_?[kK]ey|apikey|key|password|secret|email)=([''"`] ?\+|\$\{|%s|\{)'
  match: 'url := base + "/stats?token=" + token'
  look: the logs of the server and of each proxy on the way
  breach: they contain the value
  fine: the value works once, or the other side accepts no header

frontend/P1/answers-shown-in-order-of-arrival:
  files: javascript code
  when: 'useEffect\(|^\s*watch\('
  contains: 'await |fetch\(|\.then\('
  except: '\}, \[\]\)'
  then: '\bset[A-Z]\w*\(|\.value = '
  unless: '(?i)abort|signal|cancel|ignore|mounted|stale'
  match: "useEffect(() => {\n  fetch(u).then((r) => r.json())\n    .then((d) => setItems(d))"
  look: what happens if the input changes before the reply arrives
  breach: an old reply replaces the new one
  fine: old replies are canceled or ignored

frontend/P6/failure-shown-without-saying-kind:
  - files: [javascript code, interface code]
    when: '(?i)((toast|alert|notif\w*|message|snackbar|set\w*error)\w*(\.\w+)?\(.{0,40}|\b(error|message)=\{?)[''"`](something went wrong|an? (unknown |unexpected )?error (has )?occurred|failed to|error \w+ing|could not|unable to)'
    match: toast.error("Failed to save")
    look: the reasons for which the call can fail
    breach: people don't know whether to wait, sign in, or correct something
    fine: there is one reason, or the message names it
  - files: javascript code
    when: '(?i)(toast|alert|notif\w*|message|snackbar)\w*\.(error|danger)\(|set\w*Error\([''"t]|\balert\('
    except: '\b(e|err|error)[.)?,]'
    inside: '\bcatch\b|onError'
    match: "} catch {\n  toast.error(t(\"failed\"))"
  - files: interface code
    when: '(?i)something went wrong|error (has )?occurred|unexpected error|failed to load'
    except: 'console|log|throw|\.message'
    match: '<p>Something went wrong</p>'

frontend/P7/background-tabs-poll-and-repeat:
  files: interface code
  when: 'setInterval\('
  contains: '(?i)fetch|refresh|poll|\bload|reload'
  unless: 'visibility|document\.hidden'
  match: setInterval(refresh, 5000)
  look: the requests of a hidden tab
  breach: it keeps polling
  fine: polling stops while the tab is hidden

frontend/P9/right-checked-by-hiding-button:
  files: interface code
  when: '(v-if="|:?disabled=["{]|^\s*\{(#if )?)!?[\w.?$]*\b(is_?[aA]dmin|isOwner|can(Edit|Delete|Manage|Create|Update|Write)\w*|hasPermission)\b'
  match: '{isAdmin && <Delete />}'
  look: the handler on the server for this action
  breach: it accepts the request from any user
  fine: it checks the same right
  same: [security/P4/authorisation-only-in-user-interface]

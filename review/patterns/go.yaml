go/P1/result-of-close-flush-or-commit:
  files: code go
  when: 'os\.(Create|CreateTemp|OpenFile)\('
  then: 'defer \w+\.Close\(\)'
  match: "f, err := os.Create(name)\nif err != nil {\n\treturn err\n}\ndefer f.Close()"
  look: what happens on a full disk
  breach: the file is incomplete, and the function reports success
  fine: the function also checks the error of Close or Sync
  same: [go/P1/error-of-close-ignored-after-write, errors/P1/failing-close-of-written-file-ignored]

go/P1/error-text-compared-with-stringscontains:
  files: go code
  when: 'strings\.(Contains|HasPrefix|HasSuffix|EqualFold)\((\w+\.)?err\w*\.Error\(\)|\berr\w*\.Error\(\) [!=]= "'
  match: 'if strings.Contains(err.Error(), "not found") {'
  not: 'if errors.Is(err, ErrNotFound) {'
  look: the package that returns the error, for a type or a value to compare with
  breach: a new wording changes what the program does
  fine: the package offers nothing else, and a test covers the wording

go/P3/interface-of-fourteen-methods-declared-next:
  files: go code
  when: '^type \w+ interface \{'
  contains: '^\s+[A-Z]\w*\('
  times: 7
  match: "type A interface {\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n\tB()\n"
  look: the callers, and the methods that each of them uses
  breach: there is one implementation in the same package, and callers use a few methods
  fine: a caller declares it, or there are several implementations

go/P3/typed-nil-error:
  files: go code
  when: '^func .*\) \(?([^()]*, )?\*\w*Error\)? \{'
  match: 'func check(v int) *ParseError {'
  look: callers that store the result in an error
  breach: they see an error although there is none
  fine: no caller does

go/P4/goroutine-started-in-constructor-has:
  files: go code
  when: '^\s*go [\w(]'
  inside: '^func New'
  unless: '\) (Close|Stop|Shutdown)\(|ctx'
  match: "func New() *S {\n\ts := &S{}\n\tgo s.run()"
  look: the method that ends the goroutine
  breach: there is none, so tests and restarts leave goroutines behind
  fine: Close or a context ends it

go/P5/contextbackground-in-middle-of-request-path:
  files: go code
  when: 'context\.(Background|TODO)\(\)'
  inside: '^func .*(Request|Context|\) [A-Z])'
  unless: 'func main\(|testing\.'
  match: "func (s *Store) Load() {\n  ctx := context.Background()"
  look: whether a caller has a context
  breach: the deadline and the cancellation of the request end here
  fine: the work must outlive the request, and it has its own limit

go/P5/context-kept-in-struct-field:
  files: go code
  when: '^\t+(ctx|Ctx|Context|context)\s+context\.Context\s*$'
  match: "\tctx context.Context"
  look: the methods that use the field
  breach: later calls use the deadline of an earlier one
  fine: the struct lives only during one call

go/P6/channel-of-capacity-1000:
  files: go code
  when: 'make\(chan [^,]+, ?\d{2,}'
  match: make(chan int, 1000)
  not: make(chan int, 1)
  look: the place that reads the channel, and its speed
  breach: nobody can say why it is this number, and what happens when it is full
  fine: the number is derived, and the full channel is handled

go/P1/err-errclosed-on-error-crossed-two:
  files: go code
  when: '\berr [!=]= (\w+\.)?(Err[A-Z]\w*|EOF)\b'
  except: io.EOF
  match: 'if err == sql.ErrNoRows {'
  not: 'if errors.Is(err, sql.ErrNoRows) {'
  look: whether a layer between wraps the error
  breach: a wrapped error is not recognized
  fine: the error comes directly from the package that documents this comparison

go/P1/logfatal-outside-of-main:
  files: go code
  when: '\blog\w*\.Fatal|\blogFatal\(|\bos\.Exit\('
  unless: 'func main\('
  match: log.Fatal(err)
  look: the deferred calls of all callers
  breach: they don't run, and callers can't react
  fine: this is main, before anything is open

go/P7/record-logged-and-same-error-returned:
  files: code go
  when: '\b([sk]?log|logger|zap)\w*\..*\berr\b'
  then: '\Areturn .*\berr\b'
  match: "slog.Error(\"x\", \"err\", err)\n\treturn err"
  look: whether the caller logs the error as well
  breach: one failure appears several times in the log
  fine: the caller cannot log it
  same: [errors/P5/log-and-rethrow]

go/P7/message-assembled-with-fmtsprintf-for-slog:
  files: go code
  when: '\b(slog|logger|log)\.(Info|Error|Warn|Debug)(Context)?\([^"]*fmt\.Sprintf'
  match: 'slog.Info(fmt.Sprintf("took %d", n))'
  not: slog.Info("done", "took", n)
  look: the query that would count this event
  breach: values are part of the message
  fine: the message is constant, and the values are attributes

go/P4/wgadd1-as-first-statement-of-goroutine:
  files: go
  when: 'go func\('
  then: '\A\w+\.Add\(1\)'
  match: "go func() {\n\twg.Add(1)"
  look: the call of Wait
  breach: it can return before the goroutine has started
  fine: another counter covers this one

go/P5/send-or-receive-without-ctxdone-case:
  files: go code
  when: '^\s+[\w.]+ <- .+$'
  unless: 'select \{|make\(chan .+, ?\d'
  match: "\t\tout <- item"
  look: what happens if nobody reads any more
  breach: the goroutine waits forever
  fine: the channel has room for every value

go/P4/tfatal-called-from-goroutine-test-started:
  files: tests go
  when: 't\.Fatal|t\.FailNow|require\.'
  inside: 'go func\(|http\.HandlerFunc\('
  match: "go func() {\n\terr := f()\n\trequire.NoError(t, err)\n"
  not: "go func() {\n\terr := f()\n\tt.Error(err)\n}()"
  look: the goroutine that runs this line
  breach: it is not the goroutine of the test, so the test goes on
  fine: the error is sent to the test and checked there

go/P1/wanterr-true-satisfied-by-any-failure:
  - files: tests go
    when: '(?i)\b(want|expect|expected|should)_?err(or)?\b\s*(:\s*true|\s+bool)|(\berr != nil\)?|hasErr) != \(?(\w+\.)?(want|expect)'
    match: ['if (err != nil) != tt.wantErr {', 'wantErr: true,', wantErr bool]
    not: 'wantErr: ErrClosed,'
    look: which error each case should return
    breach: any failure passes, even a broken setup
    fine: the test also compares the error
  - files: tests go
    when: '(require|assert)\.Error\(t|\.To\(HaveOccurred\(\)\)|if .*; err == nil \{$'
    unless: 'ErrorIs|ErrorAs|ErrorContains|errors\.(Is|As)|err\.Error\(\)|MatchError|status\.Code|EqualError'
    match: require.Error(t, err)

go/P7/message-expected-true-got-false:
  files: tests go
  when: '^\s*if .*\{$'
  except: '== 0|[!=]= nil|!ok\b'
  then: '\At\.(Error|Fatal)f?\(["`][^%,\n]*["`]\)\n'
  match: "if len(got) != 2 {\n  t.Fatal(\"wrong number\")"
  not: "if len(got) != 2 {\n  t.Fatalf(\"got %v\", got)"
  look: the output of this test when it fails
  breach: it shows neither the input nor the result
  fine: the name of the test identifies the only possible cause

go/P7/benchmark-whose-result-nobody-uses:
  files: tests go
  when: 'for (i := 0; i < b\.N; i\+\+|range b\.N) '
  match: 'for i := 0; i < b.N; i++ {'
  not: 'for b.Loop() {'
  look: whether the result of the measured call is used
  breach: the compiler can remove the work
  fine: the result is used, or the loop is b.Loop()

go/P8/local-replace-committed-on-main-branch:
  files: '**/go.mod'
  when: '=> \.\./'
  match: 'replace a => ../a'
  look: whether the folder is in the same repository
  breach: the build needs a folder that only one computer has
  fine: the folder is part of this repository

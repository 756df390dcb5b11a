rust/P1/lock-or-temporary-file-released:
  files: rust
  when: 'remove_(dir_all|file|dir)\('
  outside: Drop
  near: 'create_dir|File::create|temp_dir'
  match: "fs::create_dir(dir)?;\nrun(dir)?;\nfs::remove_dir_all(dir)?;"
  look: 'each ? and each assertion before this line'
  breach: the files stay, and the next run finds them
  fine: a value removes them when it is dropped

rust/P2/wildcard-arm-on-enum-of-same:
  files: rust code
  when: '^\s*match .*\{$|= match .*\{$'
  contains: '^\s*_ => '
  except: 'KeyCode|ErrorKind|Value::|StatusCode|panic!'
  outside: &rusttest 'mod \w*tests?\b|fn test_'
  then: '\A[A-Z]\w*::[A-Z]'
  match: "match state {\n  State::Open => 1,\n  _ => 0,"
  look: the type of the value
  breach: it is an enum of this crate, so a new variant is ignored
  fine: the type is a number, a text, or belongs to another crate

rust/P3/unwrap-at-boundary:
  - files: rust code
    when: '\b(read\w*|prompt\w*|open|recv|send|from_str|from_utf8|var|connect|execute|query\w*|decode\w*|to_str|file_name|headers?|json|text)(::<[^>]*>)?\(.*\)(\.await)?\.(unwrap\(\)|expect\()'
    outside: *rusttest
    unless: '#\[(tokio::)?test|assert|mod tests'
    match: 'let key = std::env::var("KEY").unwrap();'
    look: where the value comes from
    breach: a request, a file, or a reply can make the program panic
    fine: the line above proves that the value is there
  - files: rust code
    when: '^\s*\.(unwrap\(\)|expect\()'
    near: 'fs::|File::|\.await$|from_str|\.parse'
    unless: 'assert|(\b|_)test|Regex'
    match: "let text = fs::read(path)\n  .unwrap();"

rust/P3/let-before-call-returns-result:
  files: code rust
  when: '^\s*let _ = \w[^;]*(\(|\.await;)|^\s*[^=]*(\)|\.await)\.ok\(\);'
  except: 'writeln?!|\.send\(|try_init'
  outside: *rusttest
  match: ['let _ = save(msg);', 'save(msg).await.ok();']
  look: the type that the call returns
  breach: a failure disappears without a trace
  fine: a comment says why a failure doesn't matter

rust/P3/library-whose-only-error-type:
  files: rust code
  when: 'Result<.*Box<dyn (std::error::)?Error'
  unless: 'fn main|#\[(tokio::)?test|mod tests'
  match: 'fn load() -> Result<Config, Box<dyn Error>> {'
  look: callers that must tell two failures apart
  breach: they can't
  fine: every caller only prints the error

rust/P5/lock-across-await:
  files: rust code
  when: 'let (mut )?\w+ = .*\.(lock|read|write)\(\)\.(unwrap|expect)\([^.]*\);'
  then: '\A([^}].*\n)*.*\.await'
  match: "let g = m.lock().unwrap();\nf(&g).await;"
  look: the place where the guard is dropped
  breach: another task blocks the thread while this one waits
  fine: the guard is dropped before the await

rust/P5/spawned-task-whose-handle-is-dropped:
  files: rust code
  when: '^\s*(tokio::(task::)?spawn|thread::spawn)\(.*'
  unless: '#\[(tokio::)?test'
  match: 'tokio::spawn(async move {'
  not: 'let h = tokio::spawn(f());'
  look: who stops the task and sees its failure
  breach: nobody does
  fine: a token stops it, and it reports its failures
  same: [concurrency/P6/orphan-task]

rust/P6/unsafe-block-with-no-safety-comment:
  files: rust
  when: '\bunsafe \{'
  unless: '(?i)safety:'
  match: 'unsafe { f() }'
  look: the conditions in the documentation of each call in the block
  breach: nobody wrote down why they hold
  fine: a SAFETY comment says why

rust/P3/cause-printed-by-display-and-returned:
  files: rust code
  when: '#\[error\(".*\{(0|source)\}'
  then: '\A.*#\[(from|source)\]'
  match: "#[error(\"cannot read: {0}\")]\nIo(#[from] io::Error),"
  look: a report that prints the chain of causes
  breach: the cause appears twice
  fine: the variant is transparent

rust/P2/slice-of-str-by-byte-count:
  files: rust code
  when: '&\w*(s|str|text|line|name|input|command|content)\[(\w*\.\.\w+|\w+\.\.)\]'
  except: 'bytes|args|parts|lines|items'
  unless: 'char_boundary|char_indices|find\('
  match: 'let short = &text[..max];'
  look: a text with a multibyte character at this position
  breach: the slice panics
  fine: the position comes from a search in the same text

rust/P1/processexit-below-main:
  files: rust code
  when: '\bprocess::exit\('
  unless: fn main
  match: 'std::process::exit(1);'
  look: what must be written or removed before the end
  breach: no destructor runs
  fine: nothing is open

rust/P2/example-in-comment-fenced-as-ignore:
  files: rust
  when: '//[/!] ```(rust,)?ignore'
  comments: true
  match: '/// ```ignore'
  look: whether the example compiles
  breach: nothing checks it
  fine: it is pseudocode

rust/P3/should_panic-with-no-expected-text:
  files: rust
  when: '#\[should_panic\]'
  match: '#[should_panic]'
  not: '#[should_panic(expected = "empty")]'
  look: the first line of the test that can panic
  breach: a broken preparation passes as well
  fine: the attribute names the expected text

rust/P3/assertresultis_ok-hides-error:
  files: rust
  when: 'assert!\(.*\.is_(ok|err)\(\)\)'
  match: 'assert!(result.is_ok());'
  look: the output of a failed run
  breach: it doesn't contain the error
  fine: the test uses unwrap or expect, so the error is printed

rust/P8/ci-without-locked:
  files: [workflow, image]
  when: '\bcargo (build|test|check|install|clippy|run)\b'
  except: '--locked|--frozen'
  match: 'run: cargo test'
  not: 'run: cargo install cargo-deny --locked'
  look: the versions that this run uses
  breach: nobody has tested them
  fine: '--locked refuses other versions than those in Cargo.lock'

rust/P2/options-struct-with-all-fields-public:
  files: rust code
  when: '^\s+pub \w+:'
  inside: '^pub struct \w*(Options|Config|Limits|Settings|Params)\b'
  unless: 'non_exhaustive|Parser|Args'
  match: "pub struct Limits {\n    pub size: u64,\n}\n"
  look: the places that build the struct with all fields
  breach: a new field breaks them
  fine: a constructor or a default builds it

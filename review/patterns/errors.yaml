errors/P1/swallowed-exception:
  - files: [code, tests javascript]
    when: &handler '\bcatch\b.*\{$|^\s*except\b.*:|^\s*rescue\b|Err\(\w+\) =.*\{$'
    then: '\A((\S*(?i:log|console|print)\S*[( ].*|(\w+::)?(error|warn|debug)!.*)\n([^}].*,\n)*(\}?\);?\n)?)*(continue;?\n)?(\}|end\n|pass\n)'
    match:
      - "try { save() } catch (e) {\n  // ignore\n}"
      - "} catch (IOException e) {\n  LOGGER.warn(\"lost\", e);\n}"
      - "except OSError:\n  pass"
    not: "} catch (e) {\n  log.error(e)\n  throw e\n}"
    look: what the caller believes afterwards
    breach: the program goes on as if nothing had happened
    fine: a failure doesn't matter here, and a comment says why
  - files: code python
    when: '^\s*except\b.*:'
    except: '\b(raise|return|exit)\b| = '
    then: '\A\S*(log|print)\S*\('
    match: "except OSError:\n  logger.warning(\"lost\")\ngo_on()"
    not: "except OSError:\n  logger.warning(\"lost\")\n  raise"
  - files: code
    when: '\bcatch ?(\([^)]*\) ?)?\{ ?\}|\.catch\((\(?\w*\)? => (\{ ?\}|null|undefined|console\.|logger\.)|console\.|noop)|rescue nil\b|suppress\(Exception|Err\(_\) => (\{\}|\(\)|continue)'
    match: 'save().catch(() => {})'
  - files: code go
    when: 'err != nil \{$'
    except: '\breturn\b|Fatal|Exit|panic'
    then: '\A(\S*[lL]og\w*[.(]|continue)'
    match: "if err != nil {\n  log.Warn(err)\n}"
    not: "if err != nil {\n  log.Warn(err)\n  return err\n}"
  - files: code go
    when: '^\s*(_|\w+, _) :?= \w+(\.\w+)+\('
    except: 'Close\(|Cut|From\(|\.\(|Write|Fprint|Split'
    match: 'n, _ := strconv.Atoi(text)'
  - files: code javascript
    when: '\.catch\(.*\{$'
    then: '\A(\S*(?i:log|console)\S*\(.*\n)?\}\)'
    match: "save().catch((e) => {\n  console.error(e)\n})"
  - files: code rust
    when: 'Err\(\w+\) => (\w+::)?(error|warn|debug|eprintln)!'
    match: 'Err(e) => warn!("{e}"),'

errors/P1/failure-reported-by-sentinel-inside-range:
  files: code
  when: '^\s*return -1;?$'
  unless: '(?i)sort|compar|cmp|index| [<>] '
  match: return -1
  look: the callers
  breach: one of them uses the number as a result
  fine: all of them check it

errors/P2/catch-all-at-bottom-of-call-chain:
  - files: code
    when: 'catch \((final )?(Exception|Throwable) \w+\)|catch \(Exception\)|rescue (StandardError|Exception)\b|rescue => |^\s*rescue$|catch \(\\?(Exception|Throwable)\b|catch \(\w+: (Exception|Throwable)\)'
    except: '\b(throw|raise)\b'
    match: 'catch (Exception e) {'
    look: what the handler returns or logs, and who called this method
    breach: a bug looks like a temporary problem
    fine: this is the top of the program, or the exception is thrown again
  - files: code python
    when: '^\s*except \(?Exception\b'
    except: '\braise\b'
    match: 'except Exception as e:'
    look: what the handler returns or logs, and who called this function
    fine: this is the top of the program, or the exception is raised again
    same: [errors/P2/catch-all-around-call-also-hides-misspelt]

errors/P4/bare-cause-passed-through-three-layers:
  files: code go
  when: '^\s*if .*err != nil \{$'
  then: '\Areturn ([\w.{}"]+, )*err\n'
  least: 4
  common: true
  match: "if err != nil {\n  return nil, err"
  not: "if err != nil {\n  return fmt.Errorf(\"read %s: %w\", name, err)"
  look: the message that a user or an operator reads
  breach: it doesn't say which step failed
  fine: each of these calls already names it

errors/P4/request-body-or-token-copied:
  files: code
  when: '(Errorf|\bError|Exception|raise \w+)\(.*(JSON\.stringify\((req|body|payload|data|response)|string\(body\)|response\.text\b|resp\.text\b|request\.body)|(Errorf|Error|raise)\b.*(response|resp|res)\.(body|data|text)\b|Error\(`.*\$\{\w*([bB]ody|errorText)\}'
  except: '\.data\.\w'
  match: 'return fmt.Errorf("bad reply: %s", string(body))'
  look: what the text can contain, and who reads the log
  breach: tokens or personal data reach the log
  fine: only known, harmless parts are copied

errors/P5/log-and-rethrow:
  files: code
  when: '(?i)\b(console|_?log\w*)\.(log)?(error|warn|exception)|\b(error|warn)!\('
  then: '\A(.*,\n)*(\}?\);?\n)?(throw|raise|return Err\(|Err\()'
  match: "logger.error(e)\nthrow e"
  not: "logger.error(e)\nreturn"
  look: whether a caller logs the exception as well
  breach: one failure appears several times in the log
  fine: nobody above logs it

errors/P6/lock-or-temporary-file-released:
  files: code
  when: 'mkdtemp\(|mkstemp\(|os\.(CreateTemp|MkdirTemp)\(|delete=False|createTempFile\('
  unless: 'defer|finally|with |[cC]leanup|deleteOnExit'
  match: 'dir = tempfile.mkdtemp()'
  look: each early return and each failure after this line
  breach: the file stays
  fine: it is removed on every path

errors/P9/one-text-shown-to-user-operator:
  - files: code
    when: 'http\.Error\(w, err\.Error\(\)|\b(json|send|jsonify|Response|JsonResponse|JSON)\(.*((\be|err|error)\.message|str\((e|exc|err)\)|err\.Error\(\)|\b(e|ex)\.getMessage\(\))|toast\.error\(.*(\be|err|error)(\.message|\))|detail=(str\(\w+\)|f?"[^"]*\{e)|alert\((e|err|error)\.message|\b(msg|message|error|alert|description): (e|err|error)(\.message| instanceof Error \?)|set\w*Error\w*\(.*\b(e|err|error)\.message|status\.Errorf\(codes\.Internal.*, err\)'
    outside: '(?i)log\w*\.'
    match: ['res.status(500).json({ error: err.message })', 'http.Error(w, err.Error(), 500)']
    look: the texts that this error can have
    breach: users read details that they can't use, such as a table or a host
    fine: the text is written for users, and the details are in the log
    same: [errors/P9/table-or-host-name-in-text, data/P1/error-of-database-passed-to-caller]
  - files: code python
    when: '[''"](error|message|detail|msg)[''"]: (f[''"].*\{(str\()?|str\()(e|ex|exc|err|error)\b'
    match: '"error": f"Import failed: {str(e)}",'
  - files: code
    when: '(?i)(render|flash|redirect|respon|toast|alert|notif|snack|\.send\w*\(|\.string\(|messages\.|status).*(\b(e|ex|err|error|exc)\??\.(message|error\(\)|to_string\(\)|getmessage)|\bstr\((e|err|exc)\))'
    except: '(?i)log|console|Errorf|throw|includes'
    match: 'flash[:alert] = e.message'

errors/P3/retryability-decided-from-text-of-drivers:
  files: code
  when: '\bin str\((e|ex|exc|err|error)\)|\be(rror|xc?)?\.getMessage\(\)\.(contains|startsWith|equals)|\b(e|error|err)\.message(\.include\?| =~|\.match)|\b(err|e|error)\.to_string\(\)\.(contains|starts_with)|ex?\.Message\.Contains|\bmessage\.(include\?|start_with\?)|\bmsg == "'
  match: ['if "locked" in str(e):', if (e.getMessage().contains("timeout"))]
  look: the library that raises the error, for a class or a code
  breach: a new wording changes what the program does
  fine: the library offers nothing else, and a test covers the wording
  same: [errors/P3/retry-decided-by-matching-text]

errors/P4/chain-in-each-phrase-begins:
  files: [code go, code rust]
  when: 'Errorf\("(failed|unable|could not|cannot) .*%w|\.(with_)?context\((\|\| )?(format!\()?"[Ff]ailed to|errors\.Wrap\w*\(\w+, "(failed|unable|could not)|Errorf\(["`]([\w.]+: )?(failed|unable|error) '
  least: 2
  common: true
  match: 'return fmt.Errorf("failed to read: %w", err)'
  look: the whole message that a user sees
  breach: several layers begin with "failed to"
  fine: only one layer does

errors/P5/users-typing-error-logged-at-level:
  - files: 'code !**/scripts/**'
    when: '(?i)\b(log|logger|slog|tracing|logging)\w*(\.|::)error!?\(.*(denied|without (access|permission)|not allowed|invalid|not found|validation|bad request|unauthori[sz]ed|wrong password|required|missing (param|field|header))|(?i:\b(s?log|logger)\.error\(.*(unable|failed) to (parse|decode) (the )?(request|form|body))'
    match: logger.error("Invalid email address")
    look: who can cause this message
    breach: any user can, so nobody reads the errors any more
    fine: it means that the program has a mistake
  - files: code
    when: '(?i)\b\w*(log\w*|console)(\.|::)(error|exception)|\berror!\('
    then: '\A(.*\n)?.*(?i:\b4(0[0134]|22)\b|bad_?request|unauthorized|forbidden|unprocessable)'
    match: "log.Error(err)\nreturn c.Status(400)"

errors/P8/substitute-answer-only-log-knows:
  - files: code
    when: *handler
    then: '\A(\S*(?i:log|console|warn|error)\S*[( ].*\n)?(return )?(null|nil|None|undefined|\[\]|\{\}|0|[''"]{2}|\w*(?i:default|fallback)\w*);?\n'
    unless: 'new URL\('
    match: "} catch {\n  return [];"
    look: what callers and users see after a failure
    breach: an empty answer looks like a real one
    fine: the answer says that something is missing
    same: [errors/P8/substitute-without-mark-and-validity]
  - files: code
    when: '\.catch\(\(\w*\) => (\[\]|false|\(\{)|(?i:(log|warn).*[''"`].*(falling back|using (the )?default))'
    match: log.Warn("no answer, falling back to the cache")
  - files: code go
    when: 'err != nil \{$'
    then: '\A(\S*[lL]og\w*[.(].*\n)?return (nil|""|0|nil, nil|\w*[dD]efault\w*)\n'
    match: "if err != nil {\n  return \"\""
  - files: code rust
    when: '(\.await|parse(::<\w+>)?\(\)|from_str\(.*\)|read\w*\(.*\))\.(unwrap_or|ok\(\)[^;])'
    outside: 'mod \w*tests?\b|fn test_'
    match: 'let n = count(db).await.unwrap_or(0);'

errors/P4/batch-reduced-to-its-first-failure:
  - files: code !migration
    when: '^\s*(await [\w.]+\.|if err := [\w.]+\.|(\w+ = )?self\.[\w.]*)(?i:send|process|sync|import|delete|update|notify|upload|refresh)\w*\('
    except: 'continue|[lL]og|append|catch'
    inside: &loop '^\s*(async )?(for|foreach) .*( in | of | range | : | as )|\.(each\w*|find_each|map) (do|\{) ?\||\.forEach\(|\.map\(async'
    outside: '^\s*try\b|[tT]ransaction'
    match: "for (const u of users) {\n  await mailer.send(u)"
    not: "for (const u of users) {\n  try {\n    await mailer.send(u)"
    look: what happens to the other elements if one fails
    breach: they are skipped, and the caller doesn't learn which ones are done
    fine: all elements succeed or fail together
  - files: code go
    when: '^\s*(if )?(\w+, )?err :?= [\w.]*\b(Send|Process|Sync|Import|Delete|Notify|Upload|Refresh)\w*\('
    except: '\btx\b'
    inside: *loop
    then: '\A(if err != nil \{\n)?return '
    match: "for _, u := range users {\n  err := mailer.Send(u)\n  if err != nil {\n    return err"

errors/P7/limit-on-attempts-with-no-limit:
  - files: code
    when: '(?i)\b(max_?(retries|attempts|tries)|retry_?count)\b["'']?\s*[:=]+\s*\d+|@Retryable|for \w+ in range\(\w*(retries|attempts)'
    unless: '(?i)timeout|deadline'
    match: 'maxRetries: 3'
    look: how long all attempts take together
    breach: the caller has left before the last attempt
    fine: a limit on the total time ends the attempts
  - files: code
    when: '(?i)\b(for|while|if) .*\b(attempts?|retries|retry_?count|tries) (<=?|>=?) |retry_on .*attempts:|stop_after_attempt'
    unless: '(?i)timeout|deadline|ctx\.Done'
    match: 'for attempt := 0; attempt < 5; attempt++ {'

errors/P7/growing-pause-without-random-part:
  files: code
  when: '(?i)2 ?\*\* ?\w*(attempt|retry|retries|tries)|Math\.pow\(2, ?\w*(attempt|retry)|\b(backoff|retry_?delay)\w* ?\*= ?2|1 ?<< ?\w*(attempt|retry)|\b(backoff|retryDelay) = \w+ \* 2'
  unless: '(?i)jitter|random|(\b|_|fast)rand'
  match: ['await sleep(1000 * 2 ** attempt)', 'wait(brand, 2 ** attempt)']
  not: 'sleep(rand() * 2 ** attempt)'
  look: how many callers share the dependency
  breach: all of them return at the same moment
  fine: a random part spreads them

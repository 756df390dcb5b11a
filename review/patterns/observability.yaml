observability/P1/metric-added-for-later:
  files: code
  added: true
  when: '(NewCounter(Vec)?\(|NewGauge(Vec)?\(|\b(Counter|Gauge)\([''"]|new (client\.)?(Counter|Gauge)\(|register_(int_)?(counter|gauge))'
  common: true
  match: 'c := prometheus.NewCounter(opts)'
  look: the question that the metric answers, and who asks it
  breach: nobody can say
  fine: a dashboard or an alert uses it

observability/P3/page-with-no-runbook:
  files: '**/*.{yml,yaml}'
  when: '^\s*- alert:'
  unless: runbook
  match: '  - alert: HighErrorRate'
  look: the first step for the person on call
  breach: there is none
  fine: a runbook is linked

observability/P6/label-explosion:
  files: code
  when: '(?i)(\.labels?|WithLabelValues)\(.*(user_?id|order_?id|session_?id|email|request_?id)'
  match: counter.labels(user_id).inc()
  look: the number of different values
  breach: each value creates a series
  fine: the label has a few known values

observability/P9/secret-in-log:
  files: code
  when: '(?i)\b(console\.(log|info|debug|error|warn)|log(ger|ging)?\.(info|debug|error|warn(ing)?|printf|println|infof|debugf)|slog\.\w+)\(.*(\breq(uest)?\.(body|headers|data|POST)\b|[ ,(](user|session|token|password|credentials)\)|JSON\.stringify\((user|session|req|body)\b)|(?i:(log\w*|console)\.\w+[( ].*(\.email\b|\bpayload\)|\bparams\.inspect))'
  match: [console.log(req.body), 'logger.info("login", user)']
  look: all fields of the object
  breach: a password, a token, or personal data reaches the log
  fine: only named fields are logged

observability/P7/latency-histogram-without-bound-at-objectives:
  files: code
  when: '(NewHistogram(Vec)?\(|\bHistogram\([''"]|new (client\.)?Histogram\(|register_histogram)'
  match: 'h := prometheus.NewHistogram(opts)'
  look: the objective for this duration
  breach: no bucket ends there, so the share of good requests is a guess
  fine: a bucket ends exactly there

observability/P4/span-name-contains-id:
  files: code
  when: '(startSpan|startActiveSpan|start_as_current_span|start_span)\(\s*(`[^`]*\$\{|f[''"]|[''"][^''"]*[''"] ?\+)'
  match: 'tracer.startSpan(`order ${id}`)'
  look: the number of different names
  breach: each id is a group of its own
  fine: the id is an attribute

observability/P4/number-written-as-text-with-its:
  files: code
  when: '(?i)\b(log\w*|console|slog)(\.|::)\w+!?\(.*(took|duration|elapsed|size|after).*(\$\{[^}]*\}|%\.?\d*\w|\{[\w:.]*\}) ?(ms|s|secs?|seconds|bytes|kb|mb)\b'
  match: 'logger.info(f"import took {t} seconds")'
  look: the query that would find slow runs
  breach: it must cut the number out of a sentence
  fine: only a person reads this line

observability/P1/agent-without-token-limit-per-request:
  files: code
  when: '\b(chat\.completions\.create|responses\.create|messages\.create|generateText|streamText|generate_content)\('
  unless: '(?i)max_?(output_?|completion_?)?tokens'
  match: 'await openai.chat.completions.create({'
  look: the largest cost of one call
  breach: nothing limits it
  fine: a limit on tokens is set

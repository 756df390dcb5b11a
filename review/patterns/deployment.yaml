deployment/P1/environment-name-compared-in-code:
  files: code
  when: 'NODE_ENV\b.{0,6}[!=]==? ?[''"](prod|stag)|Rails\.env\.(production|staging)\?|(?i:\b(env|environment|app_env)\b)\)? ?[!=]==? ?[''"](prod|stag)|import\.meta\.env\.PROD\b|IsProduction\(\)|IS_PRODUCTION|Rails\.env\.(development|test|local)\?|NODE_ENV [!=]==? [''"](dev|test)|environment\([''"]prod'
  match: 'if (process.env.NODE_ENV === "production") {'
  look: the tests of the branch for production
  breach: the tested branch isn't the one that runs
  fine: a setting with its own name decides

deployment/P4/immortal-flag:
  files: code
  when: '\b(isFeatureEnabled|isFlagEnabled|useFeatureFlag|useFlag|useUiFlag|flag_is_active|feature_enabled\?|flagResolver\.isEnabled|posthog\.isFeatureEnabled|Flipper\.enabled\?|is_feature_enabled)\('
  match: 'if (isFeatureEnabled("checkout")) {'
  look: the owner of the flag, and the date on which it goes
  breach: both branches stay forever
  fine: the date is next to the flag

deployment/P9/liveness-cascade:
  files: code
  when: '(?i)select 1\b|\.ping(context)?\(|queryRaw'
  inside: '(?i)health|liveness|livez'
  match: "app.get(\"/healthz\", async () => {\n  await db.ping()\n"
  look: what the orchestrator does if the check fails
  breach: a slow database restarts all instances
  fine: only the readiness check asks the database

deployment/P9/process-exits-at-once-on-sigterm:
  files: code
  when: 'SIGTERM|SIGINT'
  contains: 'process\.exit|os\.Exit|sys\.exit'
  match: 'process.on("SIGTERM", () => process.exit(0))'
  look: the requests that are running
  breach: they are cut off
  fine: the process finishes them first

deployment/P1/deployment-by-tag-instead-of-digest:
  files: '**/{k8s,kubernetes,charts,chart,deploy,deployment,deployments,manifests,helm,argocd,kustomize}/**/*.{yml,yaml}'
  when: '^\s*(- )?image:\s*[''"]?[\w./-]+:[\w.-]+[''"]?$'
  match: '        image: ghcr.io/a/b:1.2.3'
  not: 'image: a@sha256:abc'
  look: the image that the tag names when a new instance starts
  breach: somebody can move the tag between test and production
  fine: a digest is given

deployment/P1/rollout-job-cancelled-by-next-push:
  files: 'workflow **/*{deploy,release,publish,docker}*'
  when: 'cancel-in-progress: true'
  match: 'cancel-in-progress: true'
  look: what the job leaves behind if it stops halfway
  breach: half of the release is published
  fine: each step can be repeated

deployment/P7/configuration-accepted-with-unknown-keys:
  - files: code
    when: '(?i:(int|float|number|parse\w*|atoi)\((os\.environ|os\.getenv|process\.env|getenv|env::var|env\.)|(get_?int|env_?int|env\.int|envduration)\([''"][a-z]+_)|^\s*[A-Z_]+: z\.coerce\.number\(\)|viper\.SetDefault\(.*, \d|ENV.*\.to_i'
    except: '(?i)(min|max)\(|positive|nonneg|nonzero|clamp|true|false'
    match: 'size = int(os.environ["MAX_SIZE"])'
    look: what the program does with zero, a negative, or a huge value
    breach: it accepts them, and the mistake shows up in production
    fine: the start fails with a message that names the variable
  - files: ['code **/*{config,Config,settings,Settings,options}*', 'code **/{config,conf,settings}/**']
    when: '(?i)^\s+(pub )?\w*(max|limit|timeout|interval|size|count|ttl|workers|retries)\w*:? +(Option<)?(u?int\d*|[ui]\d+|usize|number|float|time\.Duration)\b'
    match: '  MaxUploads int'

deployment/P10/test-stage-without-time-limit-40:
  files: workflow
  when: '^  [\w-]+:$'
  contains: '(?i)run: .*\b(test|pytest|rspec|playwright)'
  except: timeout-minutes
  common: true
  match: "jobs:\n  test:\n    runs-on: ubuntu-24.04\n    steps:\n      - run: make test"
  look: how long a hanging job runs
  breach: it blocks merges for hours
  fine: a time limit ends it

deployment/P8/ci-job-for-pull-requests:
  files: workflow
  when: '^\s*(contents|packages|deployments|actions): write|permissions: write-all'
  near: '\bpull_request\b'
  match: "on: pull_request\npackages: write"
  look: the events that start the job
  breach: a pull request does, so every branch can change what you publish
  fine: only the main branch or a release starts it

supply-chain/P1/base-image-named-by-tag:
  files: image
  when: '^FROM [^\s@$]+[:/][^\s@$]+(\s+(AS|as)\s+\S+)?$'
  renewed: true
  match: 'FROM debian:stable'
  not: [FROM scratch, 'FROM debian@sha256:abc']
  look: the image that the tag names today
  breach: it can be another one tomorrow
  fine: a digest is given, and a bot updates it

supply-chain/P1/install-script-of-tool-piped:
  files: [image, workflow, shell]
  when: '(curl|wget)\b[^|]*\|\s*(sudo )?(-E )?(ba|z)?sh\b|(ba)?sh -c "\$\(curl'
  match: 'curl -fsSL https://x.example/install.sh | sh'
  look: who can change the script
  breach: its owner runs any program in your build
  fine: the file is compared with a known hash first

supply-chain/P2/dependency-added-in-commit-first-uses:
  - files: '**/package.json'
    added: true
    when: '^\s*"(@?[\w./-]+)": "[\^~]?\d'
    except: '"(version|node|npm|pnpm|yarn)"'
    match: '"left-pad": "^1.3.0",'
    not: '"version": "1.2.3"'
    look: the reason for the dependency, its size, and its owners
    breach: nobody knows later whether it can go
    fine: the pull request says what it is for
  - files: '**/go.mod'
    when: '^\s*(require )?\S+\.\S+/\S+ v\d\S*$'
    match: "\tgithub.com/a/b v1.2.3"
    not: "\tgithub.com/a/b v1.2.3 // indirect"
  - files: '**/Cargo.toml'
    when: '^[\w-]+ = ("[=^]?\d|\{ ?(version|git))'
    except: '^(version|edition|rust-version)|path ='
    unless: '^# \w'
    match: 'serde = "1.0"'
    not: 'version = "1.0"'
  - files: '**/{requirements*.txt,pyproject.toml}'
    when: '^\s*"?[\w\[\]-]+\s*(==|>=|~=|\^)=?\s*\d|^[\w-]+ = "[\^~>=]'
    except: 'python|version'
    match: 'requests==2.31'
  - files: '**/Gemfile'
    when: '^\s*gem [''"]'
    match: gem "rails"
  - files: '**/{build.gradle,build.gradle.kts,pom.xml,composer.json,*.csproj}'
    when: '^\s*(implementation|api)[ (]|<dependency>|<PackageReference|"[\w-]+/[\w-]+": "[\^~]'
    match: 'implementation "a:b:1.0"'

supply-chain/P3/build-time-or-host-name-compiled:
  files: [workflow, image, shell, '**/{Makefile,.goreleaser.*,*.config.*}']
  when: '(?i)build_?(date|time)\w*.*(\bdate\b|now)|-X \S*(date|time)='
  except: 'SOURCE_DATE_EPOCH|Commit'
  match: 'BUILD_DATE=$(date -u)'
  look: two builds of the same commit
  breach: their bytes differ
  fine: the time is that of the commit
  same: [go/P8/build-time-injected-through-ldflags]

supply-chain/P4/attestation-produced-by-script-of-build:
  files: workflow
  when: 'attest-build-provenance|actions/attest@'
  near: 'docker/build-push|goreleaser|run: .*\bbuild\b'
  match: "- run: make build\n- uses: actions/attest-build-provenance@v2"
  look: which job creates the attestation
  breach: the job that builds can also sign whatever it likes
  fine: a separate, reusable workflow signs

supply-chain/P5/registry-credential-visible-to-pull-requests:
  files: workflow
  when: 'secrets\.\w*(DOCKER|REGISTRY|NPM|PYPI|PASSWORD)'
  near: '\bpull_request\b'
  match: "on: pull_request\npassword: ${{ secrets.REGISTRY }}"
  look: whether a pull request can run this step
  breach: every branch can use the secret
  fine: a condition limits the step to the main branch

supply-chain/P7/hour-old-release-merged-automatically-into-service:
  files: ['**/{renovate,dependabot}*.{json,json5,yml,yaml}', workflow]
  when: '"?automerge"?: true|gh pr merge.*--auto'
  unless: 'minimumReleaseAge|cooldown|stabilityDays'
  match: '"automerge": true'
  look: the age of a release before it is merged
  breach: nobody has looked at it yet
  fine: a minimum age of some days is set

supply-chain/P8/scanner-exception-with-neither-reason-nor:
  files: ['**/{.trivyignore,deny.toml,audit.toml,.snyk,brakeman.ignore}', workflow]
  when: '^\s*"?(CVE|RUSTSEC|GHSA)-|--ignore(-vuln)? (CVE|RUSTSEC|GHSA)|"note": ""'
  match: CVE-2020-0001
  look: the reason and the end date of the exception
  breach: one of them is missing
  fine: both are next to the entry

supply-chain/P10/release-build-fails-when-public-registry:
  files: image
  when: '^\s*(RUN )?[^#]*\b(apt-get install|apk add|yum install|dnf install|npm ci|pnpm install|go mod download|bundle install)\b|\bRUN .*(curl|wget) .*https://'
  common: true
  match: RUN apt-get install -y curl
  look: what happens to an urgent release if this registry is down
  breach: the build fails
  fine: a mirror or a cache of your own has the packages

supply-chain/P1/mutable-tag:
  - files: workflow
    when: 'uses: *[\w.-]+/[\w./-]+@[\w.-]+'
    except: '@[0-9a-f]{40}'
    renewed: true
    match: '- uses: actions/checkout@v4'
    not: '- uses: a/b@0123456789012345678901234567890123456789'
    look: who can move this name
    breach: the next run can execute other code without a change in this repository
    fine: a commit hash or a digest pins it
    same: [deployment/P8/third-party-action-referenced-by-tag]
  - files: [workflow, image, shell, compose, '**/Makefile']
    when: '[@:]latest\b|releases/latest|version: [''"]?latest|^\s*image: \S+$|runs-on: \S+-latest|raw\.githubusercontent\S*/(main|master)/'
    except: '@sha256|tags?\b| -t |\$\{'
    match: go install example.com/tool@latest
  - files: [tests, '**/{values,config,action,.gitlab-ci}.{yml,yaml}', manifest]
    when: '(?i:\b(image|tag)\w*(: &str)? ?[:=] ?)[''"]?([\w./-]+:)?(latest|v?\d+\.\d)|Container(<>)?\([''"][\w./-]+:|\bbranch ?[:=] ?[''"]|git\+https|: "github:'
    except: '@sha256|[0-9a-f]{40}|assert|expect'
    near: '(?i)container|docker|image|git'
    renewed: true
    match: 'image: postgres:17.2'
  - files: compose
    when: '^\s*image: \S+$'
    except: '@sha256'
    renewed: true
    match: 'image: redis:7'

supply-chain/P9/registry-fallback:
  files: [workflow, image, manifest, '**/{pip.conf,.npmrc}']
  when: extra-index-url
  match: 'pip install --extra-index-url https://pypi.example a'
  look: what happens if a stranger publishes the internal name
  breach: the higher version wins
  fine: one index has all packages
  same: [python/P8/extra-index-url-for-internal-names]

supply-chain/P1/ci-runs-command-rewrites-lockfile:
  files: [workflow, image]
  when: '\bnpm (install|i)(\s*$|\s+--(?:prefer|no-audit|legacy)| &&)|cargo install [^-]*$|bundle update|--no-frozen-lockfile|composer update'
  match: 'run: npm install'
  not: ['run: npm ci', 'run: npm install -g pnpm']
  look: the versions that this run installs
  breach: they can differ from the lockfile
  fine: the command refuses to change the lockfile, such as npm ci
  same: [typescript/P8/npm-install-in-ci]

supply-chain/P5/workflow-checks-out-forks-code-under:
  files: workflow
  when: '^[^#]*pull_request_target'
  near: '\bhead\.(sha|ref)|head_ref'
  match: "on: pull_request_target\nref: ${{ github.head_ref }}"
  look: the steps that use files from the pull request
  breach: a stranger's code runs with your secrets
  fine: no step checks out or runs the pull request

supply-chain/P5/issue-title-or-branch-name-inserted:
  files: workflow
  when: '^[^#]*\$\{\{\s*github\.(event\.(issue|pull_request|comment|head_commit|review)\.(title|body|message|head\.ref)|head_ref)'
  except: '^\s*(group|ref|key|if|[A-Z_]+):'
  match: 'run: echo "${{ github.event.issue.title }}"'
  look: the place where the text ends
  breach: a shell runs it
  fine: an environment variable passes it on

supply-chain/P2/install-time-scripts-enabled-for-all-packages:
  files: '**/{.npmrc,.yarnrc.yml,pnpm-workspace.yaml}'
  when: 'ignore-scripts=false|enableScripts: true|dangerouslyAllowAllBuilds'
  match: 'enableScripts: true'
  look: which packages need a script
  breach: every dependency can run code during installation
  fine: a list names the packages that may

supply-chain/P4/unverified-signature:
  files: workflow
  when: 'attest-build-provenance|actions/attest\b|cosign sign|slsa-github-generator|gpg .*(--detach-sign|--sign|-s )'
  unless: 'cosign verify|attestation verify'
  match: '- uses: actions/attest-build-provenance@v2'
  look: the consumers of the artifact
  breach: nobody refuses an artifact without a signature
  fine: the deployment or the installer verifies it

supply-chain/P4/package-published-with-personal-token-instead:
  files: [workflow, shell]
  when: 'NPM_TOKEN|NODE_AUTH_TOKEN|PYPI_\w*TOKEN|CARGO_REGISTRY_TOKEN|TWINE_PASSWORD|RUBYGEMS_API_KEY'
  match: 'NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}'
  look: whether the registry supports trusted publishing
  breach: a stolen token publishes malware
  fine: the registry offers nothing else
  same: [typescript/P8/release-published-with-personal-token]

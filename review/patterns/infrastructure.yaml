infrastructure/P1/apply-computes-new-plan-instead:
  files: [workflow, shell]
  when: 'terraform apply.*-auto-approve|tofu apply.*-auto-approve'
  except: tfplan
  match: 'run: terraform apply -auto-approve'
  look: the plan that somebody has read
  breach: the command computes a new one
  fine: it executes the saved plan

infrastructure/P2/ignored-attribute-with-no-named-owner:
  files: terraform
  when: 'ignore_changes\s*='
  match: 'ignore_changes = [tags]'
  look: who changes this attribute instead
  breach: nobody knows, so real drift stays hidden
  fine: a comment names the owner

infrastructure/P5/module-branches-on-environments-name:
  files: terraform
  when: 'var\.(env|environment|stage)\w* ?[!=]= ?"'
  match: 'count = var.environment == "prod" ? 3 : 1'
  look: what staging tests of this resource
  breach: staging has another structure than production
  fine: only sizes differ, and a variable says how

infrastructure/P9/password-passed-through-normal-argument-although:
  files: terraform
  when: '^\s*(master_)?password\s*='
  except: '_wo\b'
  match: '  password = var.password'
  look: who can read the state
  breach: everybody who can read the state can read the password
  fine: a write-only argument passes it

infrastructure/P7/pod-without-memory-requests:
  files: '**/*.{yml,yaml}'
  when: '^\s*kind: (Deployment|StatefulSet|DaemonSet)'
  unless: 'resources:'
  match: 'kind: Deployment'
  look: the resources of each container
  breach: none are requested, so one failure takes more than planned
  fine: memory is requested

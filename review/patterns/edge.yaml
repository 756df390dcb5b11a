edge/P4/unpurgeable-asset:
  files: [code, '**/*.{conf,json,toml,yml,yaml}']
  when: 'max-age=\d{7,}'
  unless: 'immutable|hash'
  match: 'Cache-Control: public, max-age=31536000'
  look: whether the name of the file changes with its content
  breach: browsers keep a bug for a year
  fine: it contains a hash

edge/P6/last-writer-wins:
  files: code
  when: '(?i)(remote|server|incoming|cloud)\w*[.\[].{0,15}updated_?at.{0,12} > .{0,10}(local|existing|current|device)'
  match: 'if (remote.updatedAt > local.updatedAt) {'
  look: whose clock writes the times
  breach: the device with the fastest clock deletes the changes of the others
  fine: fields are merged, or a person decides

edge/P1/changes-fetched-by-updated_at:
  files: code
  when: '(?i)\bupdated_?at(__gte?=| ?>=? ?|:? ?\{ ?(gte?|\$gte?):).*(last|since|sync|cursor)'
  match: 'Item.objects.filter(updated_at__gt=last_sync)'
  look: transactions that commit later than they began
  breach: their changes are never sent
  fine: the cursor follows the order of commits

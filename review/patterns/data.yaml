data/P1/foreign-key-left-out-for-speed:
  files: migration
  when: '(?i)^\s*(add column )?(if not exists )?[`"]?\w+_id[`"]? (integer|int|bigint|uuid|text|varchar)\b.*$|t\.(integer|bigint|uuid) :\w+_id\b|Column\([''"]\w+_id[''"], sa\.\w+'
  except: '(?i)references|foreign|primary'
  unless: '(?i)foreign|references'
  match: '  customer_id BIGINT NOT NULL,'
  not: '  customer_id BIGINT NOT NULL REFERENCES customers (id),'
  look: what happens to these rows when the other row is deleted
  breach: they stay and point at nothing
  fine: the id belongs to another system

data/P4/timestamp-without-zone-for-instant-written:
  files: [migration !tests, '**/*.sql', code]
  when: '(?i)^\s*"?\w+"? timestamp( without time zone|\(\d\))?( not null| null|,| default|$)|add column "?\w+"? timestamp\b( |;|,|$)|\butcnow\(\)|utcfromtimestamp\('
  except: '(?i)with time'
  unless: '(?i)engine=innodb|with time ?zone'
  match: 'created_at timestamp NOT NULL,'
  not: created_at timestamptz NOT NULL
  look: the time zones of the servers and of the database
  breach: the same value means two instants
  fine: the column has a time zone

data/P4/column-in-null-means-unknown:
  - files: [migration, '**/{models,schema}*', '**/models/**']
    when: '(?i)^\s*(alter table \S+ )?(add column )?[`"]?\w+[`"]? bool(ean)?( null| default null)?[,;]?$|(t\.boolean|add_column) :.*\w$|BooleanField\(.*null=True|\bbool(ean)?\b.*nullable=true|\bBoolean\?|bool \| None\b'
    except: '(?i)null: false|not null|default: |:(string|integer|text|datetime|bigint|json\w*|uuid|date|float|decimal)'
    match: ['  add column active boolean;', 'active = models.BooleanField(null=True)']
    not: '  active boolean not null,'
    look: the queries that filter by this column
    breach: rows with NULL are in neither of the two groups
    fine: NULL has one meaning, and a comment says which
  - files: python code !migration
    when: '(Char|Text|Email|URL|Slug)Field\('
    contains: 'null=True'
    renewed: true
    match: 'name = CharField(null=True, blank=True)'
    look: what NULL and the empty text mean in this column
    breach: both occur, and code treats them differently
    fine: NULL has one documented meaning

data/P5/read-change-in-code-and-write:
  files: code
  when: '\w\.\w+ [+-]= '
  then: '\.save\w*[(!]'
  unless: 'select_for_update|F\(|with_lock'
  match: "item.stock -= 1\nitem.save()"
  look: two requests that do this at the same time
  breach: one of the changes is lost
  fine: the database computes the value, or the row is locked

data/P6/column-renamed-in-release-starts:
  files: [migration !tests, '**/*.sql']
  when: '(?i)rename column \S+ to|RenameField\(|\brename_column\b|renameColumn\('
  match: 'ALTER TABLE t RENAME COLUMN a TO b;'
  look: the instances of the old release during the rollout
  breach: they fail until the rollout ends
  fine: both names work until then

data/P6/ddl-in-production-without-limit:
  files: [migration !tests, code]
  when: '(?i)^[^-#/]*(\balter table\b|\badd_column\b|AddField\(|op\.add_column\(|\.alterTable\(|addColumn\(|\badd_reference\b)|<addColumn|\.add_column\(|Schema::table\('
  unless: '(?i)lock_timeout|initial = True'
  common: true
  match: 'ALTER TABLE t ADD COLUMN a int;'
  look: how long the statement can wait for its lock
  breach: it waits for a report, and all queries wait behind it
  fine: lock_timeout ends the wait, and the step is repeated

data/P8/retention-of-two-years-in-policy:
  files: migration
  when: '(?i)create table (if not exists )?\S*(log|event|history|audit|notification|session|visit|attempt)s?\b|create_table :?[''"]?\w*(log|event|histor|audit|notification|session|visit)'
  match: 'CREATE TABLE login_events ('
  look: what deletes old rows
  breach: nothing does, so the table grows forever
  fine: a job deletes them, or they must stay

data/P9/query-merged-on-plan-was-taken:
  files: code !migration
  when: '(?i)\b(left join|inner join|group by|order by|not exists \()|\.(joins|left_joins|inner_join|left_join|annotate|group_by)\('
  common: true
  match: 'SELECT a FROM t LEFT JOIN u ON u.id = t.u ORDER BY a'
  not: 'notes.order_by("-time").first()'
  look: the plan of the query with as many rows as in production
  breach: nobody has seen it
  fine: a test or a copy of production shows it

data/P4/float-money:
  files: [migration !tests, '**/*.sql', code]
  when: '(?i)\b(price|amount|total_cost|balance|salary|fee|unit_price|total_price)"?\??\s*(:|=)?\s*(float|double|real|float64|f64|models\.FloatField|Float)\b|\b(float|double|float64) (price|amount|balance|fee)\b'
  match: [price float64, 'double amount;']
  look: what is computed with the value
  breach: cents get lost, and totals depend on the order
  fine: it isn't money

data/P8/soft-delete-forever:
  files: [migration !tests, '**/*.sql', code, '**/*.prisma']
  when: '\b(deleted_at|deletedAt|is_deleted|isDeleted)\b[''"]?\s*(timestamp|datetime|boolean|DateTime|TIMESTAMP|BOOLEAN|=\s*models)'
  match: deleted_at timestamptz
  look: the job that removes the rows, and the queries without the flag
  breach: the rows stay forever and block unique values
  fine: a job deletes them after a stated time

data/P4/three-booleans-for-one-state:
  files: code
  when: &flag '(?i)^[^(]*(active|archived|deleted|published|draft|pending|completed|approved|rejected|cancell?ed|paused|running|failed|finished)\w*[`"]?\??[ :=]+\S*\bbool'
  then: *flag
  match: "  isDraft: boolean;\n  isPublished: boolean;\n"
  not: "  wantsEmail: boolean;\n  isPublished: boolean;\n"
  look: the combinations that make no sense
  breach: nothing prevents them
  fine: each combination is possible

data/P2/stored-sum-with-no-comparison-against:
  files: migration
  when: '(?i)\b(\w+_count|total_\w+|\w+_total|num_\w+)[`"]? (integer|int|bigint|numeric)|t\.(integer|bigint|decimal) :(\w+_count|total_\w+)|:\w+_count, :integer|Column\([''"](\w+_count|total_\w+)'
  except: ':='
  match: comment_count INTEGER NOT NULL DEFAULT 0
  look: every place that changes the counted rows
  breach: one of them forgets the sum, and nothing repairs it
  fine: a job compares both, or the database keeps the sum

data/P9/referencing-column-without-index-on-table:
  files: [migration !tests, '**/*.sql', '**/*.prisma']
  when: '(?i)^[^-#/]*(\breferences\b|foreign key)|@relation\(fields'
  except: '(?i)\bt\.(references|belongs_to)|add_reference'
  unless: '(?i)create index|@@index|add_index|\.index\(|engine=innodb|@unique'
  match: a int REFERENCES b (id)
  not: 't.references :user, foreign_key: true'
  look: the indexes of the referencing table
  breach: each deletion of a parent scans the whole table
  fine: an index starts with this column

data/P6/big-bang-migration:
  files: migration new !tests
  with: code !migration
  when: '(?i)\balter table\b|^\s*update \S+ set|migrations\.(AddField|Remove|Rename|Delete|Run)\w*\(|\b(add|drop|remove|rename|change|alter)_?(column|table|reference)'
  match: ['ALTER TABLE t DROP COLUMN a;', 'remove_column :users, :name']
  look: the order in which the database and the instances change
  breach: old and new instances run at the same time, and one of them fails
  fine: the schema step works with the old code, and is released first

data/P6/constraint-added-to-full-table:
  files: [migration !tests, '**/*.sql']
  when: '(?i)^[^-#/]*(add constraint|\badd_foreign_key\b|set not null|AddConstraint\(|change_column_null|addForeignKey)'
  unless: '(?i)not valid|create table|create_table|validate: false|createTable'
  match: 'ALTER TABLE t ADD CONSTRAINT c CHECK (a > 0);'
  look: the number of rows
  breach: writers wait until all rows are checked
  fine: the constraint is added as NOT VALID and checked later

data/P6/index-built-without-concurrently-on-table:
  files: [migration !tests, code]
  when: '(?i)^[^-#/]*(create (unique )?index |\badd_index\b|AddIndex\(|op\.create_index\(|db_index=True|createIndex\(|addIndex\()'
  except: '(?i)concurrently'
  unless: '(?i)concurrently|create table|create_table|CreateModel|createTable'
  match: ['CREATE INDEX a ON t (b);', 'add_index :users, :email']
  not: 'CREATE INDEX CONCURRENTLY a ON t (b);'
  look: the size of the table, and who writes to it
  breach: all writes wait until the index is built
  fine: the table is new or small, or the database builds the index without a lock

data/P6/backfill-started-while-instances-of-old:
  files: migration !tests
  when: '(?i)^\s*update\s+["`\w.]+\s+(\w+ )?set\b|RunPython\(|\bupdate_all\(|op\.execute\(.*update|objects.*\.update\('
  match: ['UPDATE t SET a = b;', migrations.RunPython(fill)]
  look: the instances of the old release that still write
  breach: they write rows in the old form after the backfill
  fine: all instances write the new form before it starts

data/P6/column-type-altered-in-place:
  - files: [migration !tests, '**/*.sql']
    when: '(?i)alter column \S+ (set data )?type|\bchange_column\b|modify column|alter_column\(.*type_|changeColumn\(|\.alter\(\)|->change\(\)|modifyDataType'
    unless: 'choices=|help_text='
    match: 'ALTER TABLE a ALTER COLUMN b TYPE bigint;'
    look: whether the database rewrites the table
    breach: it does, and nobody can use the table meanwhile
    fine: only the definition changes, or the table is small
  - files: migration python
    when: 'AlterField\('
    contains: '(Integer|Decimal|Text|UUID|Float|DateTime|JSON)Field\('
    except: 'choices=|help_text='
    match: "AlterField(\n  field=models.TextField(),"

data/P6/column-dropped-while-report-still-reads:
  files: [migration !tests, '**/*.sql']
  when: '(?i)^[^-#/]*(drop column|\bremove_column\b|RemoveField\(|drop_column\(|dropColumn\(|removeColumn\()'
  unless: '(?i)add column|add_column|def down|downgrade|AddField|goose down'
  match: 'ALTER TABLE t DROP COLUMN a;'
  look: 'the readers of the column: old instances, reports, exports'
  breach: one of them still reads it
  fine: a release without any reader is everywhere

data/P6/applied-migration-file-edited-afterwards:
  - files: migration edited !tests
    when: '(?i)alter|add|create|drop|update|RunPython|rename|table\.\w+\('
    match: 'ALTER TABLE t ADD COLUMN a int;'
    look: where this migration has already run
    breach: these databases never get the change
    fine: it has run nowhere
  - files: migration python
    when: '^from [\w.]+ import'
    except: 'from (django|alembic|sqlalchemy|typing|__future__|datetime|collections|decimal|uuid|pathlib|itertools|textwrap|dataclasses)'
    near: 'RunPython|op\.get_bind'
    match: "from shop.prices import RATES\nmigrations.RunPython(convert)"
    look: the application code that this migration imports
    breach: a later edit of that code changes what the migration does
    fine: the migration has its own copy

data/P1/check-then-insert:
  - files: code
    when: '\.exists[(?]|\w+Exists\(|\b(existing|exists|duplicate)\w*(, err)? :?= .*(?i:find|get|select|filter|query)'
    except: '(?i)path|file|dir'
    then: '\.(?i:create|insert|save)\w*!?\(|session\.add\('
    match: "const existing = await User.findOne({ email })\nif (existing) throw e\nawait User.create({ email })"
    look: the unique constraint in the database
    breach: there is none, so two requests can insert the same value
    fine: a constraint refuses the second one, and the code handles it
  - files: code
    when: '\.(find_or_create_by|first_or_create|get_or_create|firstOrCreate|findOrCreate)\b'
    match: 'Tag.find_or_create_by(name: name)'

data/P5/row-count-of-conditional-update-ignored:
  files: 'code !interface !migration !**/migrations.*'
  when: '_, err :?= [\w.]+\.Exec(Context)?\(|^\s*await [\w.]+\.updateMany\('
  contains: '(?i)update'
  match: ['_, err := db.Exec("UPDATE orders SET paid = 1 WHERE id = ?", id)', '  await prisma.order.updateMany({']
  look: the answer if no row matches
  breach: it reports success although nothing was saved
  fine: no row is a normal case

data/P9/http-call-between-begin-and-commit:
  files: code
  when: '\bfetch\(|axios\.|requests\.|http\.Get|sendMail|send_mail|deliver_now|stripe\.'
  inside: '[tT]ransaction(\(|\.atomic| do)|WithTx\('
  match: "await db.$transaction(async (tx) => {\n  await fetch(u)\n"
  look: how long the call can take
  breach: locks and a connection wait for another server
  fine: the call happens before or after the transaction

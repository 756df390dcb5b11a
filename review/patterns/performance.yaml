performance/P3/all-columns-fetched-where-two-are:
  files: [code, '**/*.sql']
  when: '(?i)[''"`( ]select \*|^\s*select \*'
  common: true
  match: 'SELECT * FROM users'
  look: the columns that the caller uses
  breach: it uses two of them
  fine: it needs all of them

performance/P4/rows-shipped-to-application-to-be:
  - files: code
    when: '(findMany|findAll|find|\.all|objects\.all)\(.*\)\)?\.(filter|select|reduce)\(|\.all\.select|for \w+ in \w+\.objects\.all\(\) if'
    except: 'objects\.all\(\)\.filter'
    match: '(await User.findAll()).filter((u) => u.on)'
    look: the number of rows before and after the filter
    breach: most of them are thrown away
    fine: the list is short, or the database can't express the filter
  - files: code
    when: '\.(all|to_a)\.(select|reject|find|count|sum)\b|len\(.*\.(all|filter)\(.*\)\)|\.findAll\(\)\.stream\(\)'
    match: len(Order.objects.all())

performance/P5/one-commit-per-imported-row:
  files: code !python
  when: '\.(delete|insert|create|save|update)\(.*\)\.await|await .*\.(create|update|delete|insert|save|upsert)\(|\w(\.|->)save\(|\.(save|create|update|destroy)!|\bdb\.Exec'
  except: '(?i)cache|\bmap\b'
  inside: &loop '^\s*(async )?(for|foreach) .*( in | of | range | : | as )|\.(each\w*|find_each|map) (do|\{) ?\||\.forEach\(|\.map\(async'
  outside: '[tT]ransaction'
  match: "for (const r of rows) {\n  await db.insert(r)"
  look: how many rows the loop can have
  breach: each row pays for a round trip and a commit
  fine: one statement or one transaction writes them all

performance/P6/cache-whose-greatest-age-nobody-agreed:
  files: code
  when: '(?i)\b\w*cache\w*\.(set|put|write|fetch)\(|@(lru_)?cache\b|@Cacheable|unstable_cache|caches_(page|action)|(?i:set|add|header)\w*\(.*Cache-Control|Cache-Control[''"]?\s*[:=]'
  except: 'no-cache|no-store'
  match: cache.set("k", v)
  look: how old the data may be, and who decided it
  breach: users see old data and can't know it
  fine: the owner of the data agreed to the age

performance/P3/n-plus-one:
  - files: code
    when: '\.objects\.(get|filter|exclude)\(|\b[A-Z]\w+(\.|::)(find_by|where|find)\b|(?i:(\bdb|\btx|store|storage|repo|repos|repository|prisma|session|cursor|dao)\.(\w+\.)?(query|exec|get\w|find|select|count|list))|await [\w.]*\b(find|get|query|count)[A-Z]\w*\(|\.(Get|Find|Load|Count|List)\w*\(ctx\b|\bconn\)\.await'
    except: '(?i)session\.get\w|localStorage|sessionStorage'
    inside: *loop
    match: ["for o in orders:\n  User.objects.get(pk=o.user)", "for _, o := range orders {\n  store.GetUser(o.User)"]
    not: "for o in Order.objects.filter(open=True):\n  print(o)"
    look: how many rows the outer list can have
    breach: each row costs a round trip
    fine: the list is short and has a limit
  - files: interface !javascript
    when: '\w\.(count|where|find_by|all|exists)\b'
    inside: '\.each do \||\{% for |@foreach'
    match: "<% posts.each do |p| %>\n  <%= p.comments.count %>"

performance/P2/unmeasured-optimisation:
  - files: code
    without: '**/*{bench,Bench}*'
    when: '(?i)(//|#|\*) .*\b(for performance|performance reasons|optimi[sz](e|ation|ed)|for speed|faster|hot path|fast path|avoids? .*(alloc|overhead|expensive)|speeds? up)'
    except: '(?i)only an opt'
    comments: true
    common: true
    match: '// cached for performance'
    look: a profile before the change, and a figure after it
    breach: nobody knows whether it is faster
    fine: the pull request has both
    same: [performance/P10/bit-trick-with-comment-faster, performance/P2/optimisation-merged-without-figure-after-it]
  - files: interface code edited
    when: '\b(React\.)?memo\('
    match: export default memo(Chart)
  - files: code
    without: '**/*{bench,Bench}*'
    when: 'sync\.Pool\{|#\[inline\(always\)\]|unsafe\.(String|Slice)\(|get_unchecked\('
    match: 'var pool = sync.Pool{}'

performance/P6/cache-stampede:
  files: code
  when: '(?i)\b\w*cache\w*\.(get|fetch|read|get_or_set)\(|redis\w*\.get\(|caches_(page|action)|\b(expire|write|prefill|warm)_?(page|cache)'
  unless: '(?i)(^|[^bc])lock|singleflight|race_condition|stale'
  match: ['const v = await redis.get(key)', Rails.cache.fetch("k") do]
  look: what happens when a popular entry expires
  breach: all callers compute it at the same time
  fine: one caller computes it, and the others wait or use the old value

performance/P1/hit-rate-neither-stated-nor-measured:
  files: code
  when: '@(functools\.)?(lru_cache|cache)\b|@Cacheable|new \w*(LRU|Cache)\w*[(<]|\b\w*[cC]ache\w* :?= (new Map|make\(map|\{\})|(lru|cache)\.New|Cache::(new|builder)|Rails\.cache\.fetch|caches_(page|action)'
  unless: '(?i)\bhits?\b|metric'
  match: 'const cache = new Map()'
  look: the metrics and the description of the change
  breach: nobody can tell whether the cache helps
  fine: hits and misses are counted

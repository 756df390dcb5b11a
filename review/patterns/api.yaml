api/P1/response-member-contract-does-not-list:
  - files: 'code **/{api,client,clients,dto,dtos,schemas,serializers,responses,controllers,routes}/**'
    added: true
    without: docs
    when: '^\s+\w+\s+.*`json:"\w+|^\s+\w+ = serializers\.\w+\(|^\s+@JsonProperty\('
    common: true
    match: "\tTotal int `json:\"total\"`"
    look: the API documentation or schema
    breach: the member isn't in it, but clients will rely on it
    fine: the documentation is generated from this code
  - files: code
    without: '**/*{openapi,swagger,.md}*'
    when: '^\s+\w+\s.*`json:"\w+'
    inside: '^type \w*(Response|Resp|DTO) struct'
    common: true
    match: "type OrderResponse struct {\n  Total int `json:\"total\"`"

api/P2/post-creates-payment-and-accepts:
  files: code
  when: '\b(stripe|braintree|paypal)\w*(\.\w+)+\.(create|sale|capture)\('
  unless: '(?i)idempoten'
  match: 'await stripe.paymentIntents.create({})'
  look: what a repeat after a timeout does
  breach: the customer pays twice
  fine: a key makes the repeat harmless

api/P2/get-with-effect:
  files: code
  when: '\.(?i:create|update|delete|save|insert|destroy|upsert)(One|Many|_all|!)?\('
  except: '(?i)params\.|headers\.|hash'
  inside: '\w\.(get|GET)\([''"`]/|export (async function|const) (GET|loader)\b|def (get\(self, request|show$|index$)'
  match: "router.get(\"/a\", async () => {\n  await db.delete(id)"
  look: everything that the handler changes
  breach: crawlers and prefetching trigger it
  fine: it only counts or logs the request

api/P3/status-200-error:
  files: code
  when: '(?i)\bres\.json\(\{ ?(success: false|error\b)|status\(200\)\.json\(\{.*(error|success: false)|JsonResponse\(\{[''"](error|success[''"]: False)'
  unless: 'status\([45]|status: [45]|status=[45]|status_code=[45]'
  match: 'res.json({ success: false, error })'
  look: the status of this reply
  breach: clients and monitoring count it as a success
  fine: the status says that it failed

api/P3/error-whose-only-machine-readable-part:
  - files: code !interface
    when: &refusal '(?i)(status|code|abort|error|exception|json|response|header)\w*[(:= ]+4(00|09|22)\b|, 4(00|09|22)\)?[,;]?$|bad_?request|unprocessable|status_?conflict|codes\.InvalidArgument'
    except: '==|!=|import |^\s*(use|from|case|class|@\w+)\b|assert|description|^\s*\w+,$|render :|turbo_stream'
    outside: 'mod \w*tests?\b|fn test_'
    unless: '(?i)\b(error_?)?code[''"]?[:=] ?[''"A-Z]|problem'
    match: [return c.Status(400).SendString("no name"), 'render json: { error: text }, status: :unprocessable_entity']
    not: 'if (answer.status == 400) {'
    look: how a program tells this error from others with the same status
    breach: it must read the sentence
    fine: the body has a stable code
  - files: code
    when: 'new (Http|Forbidden|Conflict)Exception\(|raise HTTPException\(|\.status\(4\d\d\)\.(json|send)\(\{|[jJ]son\(\{ ?(error|message)\b|render json: \{ ?error|gin\.H\{"error"|ResponseStatusException\('
    except: '\bcode[''"]?:'
    match: raise HTTPException(403, "not yours")

api/P4/list-operation-without-maximum-page-size:
  - files: code
    when: '(?i)\b(query|args|params|GET|searchParams|QueryParam|FormValue)[.\[(].{0,12}\b(limit|per_?page|page_?size)\b|\b(limit|page_?size|per_?page): (z\.(coerce\.)?number\(\)|int = )'
    unless: '(?i)\.max\(|max_?(limit|page|per)|Math\.min|\bmin\(|clamp|\ble='
    match: 'const limit = Number(req.query.limit)'
    look: the largest value that the server accepts
    breach: one request can ask for everything
    fine: a maximum is enforced on each path
  - files: code
    when: '(?i)\b(param|query)\w*\(.*"(limit|per_?page|page_?size)"|\w+Param\(.*"limit"'
    match: 'n := queryInt(r, "limit")'
  - files: 'code **/{api,routes,routers,controllers,handlers,trpc}/**'
    when: '\.findMany\(|\.findAll\(|\.objects\.all\(\)|\)\.all\(\)$'
    except: '(?i)\btake|limit|\bin:'
    unless: '(?i)pagina|limit'
    match: 'return prisma.order.findMany({ where })'

api/P4/offset-paging:
  files: code
  when: '\bOFFSET\s*(\$|\?|:|%|\{|@|#)|\b(With|set|Set)?Offset\(((\w+\.)?\w*([oO]ffset|[pP]age|[sS]kip)|\()|\.offset\((\w*([oO]ffset|[pP]age|[sS]kip)|\(|\d)|\bskip:\s*(\(|page|offset|\w+ \*)|\.skip\((\(|page|offset)|\boffset: (\(|page|offset\b)|PageRequest\.of\([a-z]|\bPaginator\(|\.paginate\(|\.page\(params|\(\w*[pP]age\w* - 1\) \* '
  match: ['SELECT * FROM t LIMIT 50 OFFSET $1', 'skip: (page - 1) * limit']
  not: 'className="ring-offset-2"'
  look: the size of the table, and what a client sees while rows arrive
  breach: deep pages are slow, and rows appear twice or never
  fine: the list is short, or the page is addressed by a key

api/P5/silent-break:
  - files: ['**/*.proto', '**/*.{graphql,graphqls}', '**/{openapi,swagger}*.{json,yaml,yml}']
    when: '^\s*(repeated |optional )?\w+ \w+ = \d+;|^\s+\w+(\([^)]*\))?: \[?\w+!?\]?!?$|^\s+"?(/[\w/{}-]+|\w+)"?:( \{)?$'
    removed: true
    match: '  string name = 2;'
    look: the clients that use this member
    breach: they fail after the release
    fine: nobody has used it, or the version changes
  - files: 'code **/{api,client,clients,dto,dtos,schemas,serializers,responses}/**'
    when: '^\s+\w+\s+.*`json:"\w+|^\s+\w+ = serializers\.\w+\('
    removed: true
    match: "\tTotal int `json:\"total\"`"
  - files: 'typescript code **/*{interface,dto,response,schema,model}*'
    when: '^\s+(readonly )?\w+\??: [\w\[\]<>| ]+;$'
    removed: true
    match: '  totalBalance?: number;'
    look: the clients that read this member
    fine: nobody outside this repository reads it
  - files: code
    when: '^\s+(\w+\s.*`json:"\w+|(pub )?\w+\??: )'
    inside: '^(export |pub )?(type|struct|class|interface) \w*(Response|Resp|Dto|DTO|Out)\b'
    removed: true
    match: "class OrderResponse(BaseModel):\n  total: int"

api/P5/enum-documented-as-closed-and-later:
  files: ['**/*.proto', '**/*.{graphql,graphqls}']
  when: '^\s+[A-Z_]+( = \d+;)?$'
  inside: '^\s*enum '
  unless: UNSPECIFIED
  match: "enum State {\n  PAUSED = 4;"
  look: what released clients do with a value that they don't know
  breach: they fail or take the wrong branch
  fine: the contract says that values can be added

api/P6/response-mirrors-columns-of-table:
  files: code
  when: '^\s*fields = [''"(]+__all__|\brender json: @?\w+$'
  match: 'fields = ''__all__'''
  look: the columns of the table, today and tomorrow
  breach: a new column is published without a decision
  fine: a list names the members of the response

api/P7/put-is-accepted-without-precondition:
  files: code
  when: '^[ \t]*(app|router|r|api|e|g|group|fastify|sr|mux|\w*[rR]outer)\.(put|patch|PUT|PATCH|Put|Patch)\(|@(Put|Patch)Mapping|@RequestMapping\(.*(PUT|PATCH)|^[ \t]*@\w+\.(put|patch)\(|@(Put|Patch)\(|methods=\[[^\]]*["''](PUT|PATCH)|export (async function|const) (PUT|PATCH)\b|HandleFunc\("(PUT|PATCH) |^\s*@PUT$|\[HttpPut'
  unless: '(?i)if-match|etag|version'
  match: 'router.put("/users/:id", update)'
  look: what happens if two people save the same record
  breach: the second save deletes the first
  fine: a version or an ETag is compared in the write

api/P8/429-without-retry-after-or-limit-appears:
  - files: code
    when: '([sS]tatus|code|json|Error|Exception|Response|send).*(\b429\b|TOO_MANY_REQUESTS|StatusTooManyRequests)'
    unless: '(?i)retry-?after'
    match: return res.status(429).end()
    look: the headers of the reply, and the documentation
    breach: clients can't know when to return
    fine: Retry-After says when, and the limit is documented
  - files: 'code **/{api,server,controllers,handlers,routes}/**'
    without: docs
    when: '^\s*(pub |export )?(const )?(MAX_|max[A-Z])\w*(: \w+)? = \d'
    except: '(?i)retr(y|ie[sd])|attempt|concurr|age\b|depth'
    match: 'const MAX_TAGS = 50'
    look: the documentation for callers
    breach: callers learn about the limit only when they exceed it
    fine: the limit is internal, or it is published

api/P3/field-errors-reported-one-at-time:
  files: code
  when: *refusal
  except: 'Errors\b'
  inside: '\b(if|unless)\b'
  outside: '\bmatch |\bswitch |\bcatch\b|except\b'
  then: *refusal
  match: "if (!a) {\n  return badRequest(\"a\")\n}\nif (!b) {\n  return badRequest(\"b\")"
  look: the reply if several fields are wrong
  breach: it names only the first
  fine: it lists all of them

api/P3/amounts-or-limits-exist-only-inside:
  files: code
  when: '(?i)(bad_?request|HTTPException|status\(4|ValidationError|InvalidArgument|\berror: ).*[''"`].*(at most|exceed|too (many|long|large)|maximum|more than|must be (between|less))'
  match: return badRequest("at most 50 tags")
  not: return badRequest("no name")
  look: the body of this error response
  breach: a client must parse the sentence to learn the limit
  fine: the limit also has a field of its own

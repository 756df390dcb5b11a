security/P1/service-trusts-header-such-as-x-user-id:
  files: code
  when: '(?i)(headers?|meta)[.\[(].{0,20}x-(user|forwarded-user|tenant|account|org|role)|Header\.Get\("X-(User|Tenant|Forwarded-User|Auth)'
  match: 'const id = req.headers["x-user-id"]'
  look: who can reach this service
  breach: any host in the network can send the header
  fine: the header is signed, or the connection proves the sender

security/P2/sql-shell-or-html-put-together:
  - files: 'code !**/*{text,message,subject}*'
    when: 'dangerouslySetInnerHTML|\.innerHTML\s*\+?= ?[^''" ]|v-html=|\bmark_safe\(|\|\s*safe\b|[^''"]\.html_safe\b|template\.HTML\(|\{@html|shell=True|os\.system\(|\b(exec|execSync)\(\s*(`[^`]*\$\{|[''"][^''"]*[''"] \+)|exec\.Command\("(sh|bash)", "-c"|Runtime\.getRuntime\(\)\.exec\('
    unless: '(?i)sanitize|purify|escape'
    match: ['el.innerHTML = name', '<p v-html="text">', 'subprocess.run(cmd, shell=True)']
    not: 'el.innerHTML = '''''
    look: where each part of the text comes from
    breach: a request can put code into it
    fine: all parts are constants, or an encoder for this language handles them
  - files: code
    when: '(?i)\bf[''"]+(select|insert into|update|delete from) .*\{|(execute|raw|text)\(f["'']|"(select|insert into|delete from) [^"]*" \+ \w|(Sprintf|format!)\(["`].*\b(select|where|from \w+) .*(%[sv]|\{\w*\})|`(select|insert into|delete from) [^`]*\$\{|\.(query|execute|where|from|joins)\(".*#\{|^\s*(where|and) .*(\$|#)\{|RawUnsafe'
    except: migration
    unless: '(?i)\bsql`|Prisma\.sql|queryRaw`'
    match: ['cursor.execute(f"SELECT * FROM {table}")', 'db.query(`SELECT * FROM t WHERE id = ${id}`)']
    not: 'sql`SELECT 1`'
    look: where each part of the statement comes from
    breach: a request can change the statement
    fine: the parts are constants or an allow-list, and values are parameters
  - files: code !interface
    when: '(format!\(|Sprintf\(|\bf)[''"`]<[a-z].*(\{\w+|%[sv])|"<[a-z].*#\{'
    unless: '(?i)escape|sanitize'
    match: 'page = f"<p>{name}</p>"'

security/P3/wildcard-grant-in-policy-with-remark:
  files: [terraform, '**/*.{json,yml,yaml,tf}']
  when: '"?[aA]ctions?"?\s*[:=]\s*\[?\s*"(\*|[a-z0-9]+:\*)"|(verbs|resources): \[\s*[''"]\*'
  match: ['actions = ["*"]', 'verbs: ["*"]']
  look: the operations that the program uses
  breach: it may do everything
  fine: a list names them

security/P5/cross-origin-header-echoes-whatever-origin-asked:
  files: code
  when: 'Access-Control-Allow-Origin[''"]?\s*[,:]\s*(req|r\.Header|origin|[''"]\*)|cors\(\{[^}]*origin: (true|\([^)]*\) =>)|AllowAllOrigins:?\s*=?\s*true|allow_origins=\[[''"]\*|allowedOrigins\([''"]\*|AllowAnyOrigin\('
  match: 'allow_origins=["*"]'
  look: whether cookies or credentials are allowed as well
  breach: any website can read the data of a signed-in user
  fine: the data is public, and no credentials are sent

security/P6/api-key-in-repository-image-layer:
  files: '**'
  when: 'AKIA[0-9A-Z]{16}|-----BEGIN (RSA |EC |OPENSSH )?PRIVATE KEY|ghp_[A-Za-z0-9]{36}|sk_live_\w+|xox[bp]-\d'
  except: '(?i)example'
  secret: true
  match: 'key = "AKIAABCDEFGHIJKLMNOP"'
  look: whether the key works
  breach: everybody with a copy of the repository can use it
  fine: it is a made-up example

security/P7/passwords-stored-as-fast-hash-salted:
  files: code
  when: '(?i)(md5|sha1|sha256|sha512)\w*[(.:].*passw|passw\w*.*(md5|sha1|sha256|sha512|createHash)'
  match: 'h = hashlib.sha256(password.encode())'
  look: whether the result is stored
  breach: a graphics card tries billions of passwords per second
  fine: a slow function such as Argon2 is used

security/P4/idor:
  files: code
  when: 'find(ById|ByPk|OrFail|_by)?!?\((\w+: )?(req\.params|params\[:\w*id\]|params\.id)|get_object_or_404\(\w+, (pk|id)=|\.objects\.get\((pk|id)=|where: \{ id(: [\w.]+)? \}|(Param|PathValue)\((r, )?"\w*(id|ID|Id)"|\b\w*[iI]d \} = (await |req\.)params|@Path(Variable|Param)|req\.(params|query)\.\w*[iI]d\b'
  except: '(?i)owner|current|tenant|user_?id'
  match: Order.findById(req.params.id)
  look: the check that the object belongs to the caller
  breach: everybody who guesses an id can read or change it
  fine: the query or a policy checks the owner

security/P6/eternal-token:
  files: code
  when: 'jwt\.(sign|encode)\(|\.SignedString\(|Jwts\.builder\(\)|(expires_?(at|in)|expiration)\w*\s*[:=]\s*(null|None|nil|undefined|0)\b'
  unless: '(?i)expiresIn|[''"]?exp[''"]?:|ExpiresAt|setExpiration|[''"]exp[''"]'
  match: 'const t = jwt.sign({ id }, key)'
  look: when the token ends
  breach: a copy works for years
  fine: it ends within hours, or can be revoked

security/P4/token-accepted-without-comparison-of-its:
  files: code
  when: '\bjwt\.(verify|decode|Parse\w*)\(|\bjwtVerify\(|JwtParser'
  unless: '(?i)\baud(ience)?\b'
  common: true
  match: 'const claims = jwt.verify(token, key)'
  look: the audience and the issuer of the token
  breach: a token for another service works here, too
  fine: both are compared

security/P5/password-reset-link-built-from-host:
  files: code
  when: '(?i)(req(uest)?\.(headers\.host|get_host\(\)|host_url|host\b)|build_absolute_uri\(|r\.Host\b).*(reset|verify|confirm|invite|token)'
  match: 'url = request.host_url + "reset/" + token'
  look: who sets the Host header
  breach: an attacker does, and receives the token
  fine: the address comes from the settings

security/P4/change-accepted-from-another-website-because:
  files: code
  when: 'csrf_exempt|skip_before_action :verify_authenticity_token|csrf\(\)\.disable\(\)|csrf\(\w+ ?-> ?\w+\.disable|protect_from_forgery.*except|IgnoreAntiforgeryToken'
  match: '@csrf_exempt'
  look: how the caller proves who it is
  breach: a cookie is enough, so another website can send the request
  fine: a token in a header is required, and cookies don't count

security/P4/price-discount-or-role-taken:
  files: code
  when: '\b(role|isAdmin|is_admin|price|amount|discount|credits)\s*[:=]\s*(req\.body|request\.(data|json|form)|params)[.\[]'
  match: 'role: req.body.role'
  look: the rule that decides this value
  breach: the caller chooses it
  fine: the server computes or checks it

security/P5/handler-registered-outside-guarded-router:
  - files: code
    added: true
    when: '(\b(app|r|mux|e|g|api|bp|group|fastify|server)|[rR]outer)\.(?i:get|post|put|patch|delete|handle|handlefunc|route)\([''"`]([A-Z]+ )?[/"]|^\s*(@|\[Http)(Get|Post|Put|Patch|Delete)(Mapping)?\b|^\s*@(GET|POST|PUT|DELETE)$|^\s*\.routes?\(|Route::(get|post|put|delete)\(|^export (async function|const) (GET|POST|PUT|PATCH|DELETE)\b|^\s*path\("|^\s*(get|post|put|patch|delete) [:"'']'
    match: router.post("/orders", create)
    look: the middleware that runs before this handler
    breach: everybody can call it
    fine: it checks the login and the rights, or the data is public
  - files: code
    when: 'publicProcedure\b|\.permitAll\(\)|@PermitAll|\bAllowAny\b|AllowAnonymous|skip_before_action :(authenticate|require|login)|@(Public|SkipAuth|NoAuth)\(\)'
    except: import
    match: 'permission_classes = [AllowAny]'

security/P6/access-token-kept-in-localstorage:
  files: javascript code
  when: '(?i)(local|session)Storage\.setItem\([^,]*(token|jwt|secret)[''\x22`)]*,'
  match: localStorage.setItem("access_token", t)
  not: localStorage.setItem("theme", t)
  look: how long the token is valid, and what it allows
  breach: an injected script can send it away
  fine: a cookie that scripts can't read contains it
  same: [frontend/P9/access-token-in-localstorage]

security/P7/insecureskipverify-verifyfalse-or-curl-k-outside:
  files: [code, workflow, image]
  when: 'InsecureSkipVerify:\s*true|verify=False|rejectUnauthorized:\s*false|\bcurl .*( -k\b|--insecure)|accept_invalid_certs\(true\)|VERIFY_NONE|NODE_TLS_REJECT_UNAUTHORIZED|CERT_NONE|--no-check-certificate'
  match: 'requests.get(url, verify=False)'
  look: the network between the two programs
  breach: anybody on the path can answer or change the traffic
  fine: only tests can run this line
  same:
    - security/P7/certificate-verification-switched-off-for-internal
    - networking/P6/certificate-verification-switched-off-in-one

security/P2/deny-list-filter:
  files: code
  when: '\.(replace|replaceAll|includes|contains|gsub|Contains|ReplaceAll|Replace)\(.{0,30}(<script|\.\.[/''"\\]|javascript:|DROP )|strings\.(Contains|ReplaceAll)\(\w+, "(\.\.|<)'
  except: assert
  match: 'name = name.replace("../", "")'
  look: other spellings of the same attack
  breach: one of them passes
  fine: another check decides, such as a list of allowed values

security/P2/column-name-or-sort-direction-copied:
  files: code
  when: '(?i)order by\s*(\$\{|"\s*\+|'' ?\+|%s|\{|#\{)|\.order\(\s*(params|request|f["'']|`|"#\{)|order_by\(\s*(request|params|getattr)|\[(sortBy|sort_by|orderBy|sortField|sortKey)\]:'
  match: '`SELECT * FROM t ORDER BY ${sort}`'
  look: the list of allowed columns
  breach: any text from the request gets into the statement
  fine: only names from a fixed list do

security/P2/request-body-copied-into-database-object:
  files: code
  when: '\.(create|update|insert|assign|updateOne|findByIdAndUpdate)\(.*\breq(uest)?\.body\b|new \w+\(req\.body\)|data: (req\.body|body|input|parsed\.data)\s*[,}]|\.permit!|objects\.create\(\*\*request|\.\.\.(req\.body)\b|setattr\(\w+, \w+, \w+\)|assign_attributes\(params|\$request->all\(\)'
  match: [await User.create(req.body), 'data: req.body,']
  look: the columns that a user must not set, such as role or owner
  breach: the request can set them
  fine: a list names the allowed fields

security/P2/type-naming-serialisation-read-from-cookie-queue:
  files: code
  when: 'pickle\.loads?\(|yaml\.load\(|ObjectInputStream\(|\bunserialize\(|Marshal\.load|BinaryFormatter'
  unless: 'SafeLoader|weights_only=True'
  match: 'o = pickle.loads(data)'
  look: who can write this data
  breach: the sender chooses the code that runs
  fine: only this program can write it

security/P2/csv-export-with-cells-begin:
  files: code
  when: 'Content-Type.*text/csv|csv\.writer\(|csv\.NewWriter\(|\.to_csv\(|json2csv|CSV\.generate|Papa\.unparse|fputcsv\(|csv\.DictWriter\('
  match: 'w := csv.NewWriter(out)'
  look: cells that a user can fill
  breach: 'a cell that begins with = runs as a formula on the reader''s computer'
  fine: such cells get an apostrophe, or no user fills them

security/P5/path-compared-by-prefix-after-cleaning:
  - files: code
    when: '(path\.join|path\.resolve|os\.path\.join|filepath\.Join|Path\.Combine|Paths\.get)\(.*(req(uest)?\.|params\b|\.filename|originalname|Filename\))'
    unless: 'basename|Base\(|secure_filename|OpenRoot'
    match: 'const p = path.join(dir, req.params.name)'
    look: what "../" or a symbolic link in the name does
    breach: it leads out of the folder
    fine: the file is opened below a root handle, or the name comes from a list
  - files: code
    when: '(HasPrefix|starts_?[wW]ith)\(.*\b(root|base|dir|folder|scope|upload|allowed)\w*|\.(root|base|dir)\w*\.starts_?[wW]ith\('
    except: 'http|[uU]rl|URL'
    match: 'if !strings.HasPrefix(path, root) {'
    look: symbolic links, and a folder whose name begins with the same letters
    breach: one of them leads out of the folder
    fine: the file is opened below a root handle

security/P5/archive-extracted-without-bound-on-written:
  - files: code
    when: '\.extractall\(|ZipInputStream\(|GZIPInputStream\(|gzip\.NewReader\(|tar\.NewReader\(|zip\.(NewReader|OpenReader)\(|GzDecoder::new\(|zlib\.(inflate|gunzip)|gunzipSync\(|AdmZip|JSZip\.loadAsync|shutil\.unpack_archive|gzip\.decompress\(|(Zip)?Archive::new\('
    match: [tar.extractall(path), 'gz, err := gzip.NewReader(r.Body)']
    not: gzip.NewWriter(w)
    look: every reader of this stream, up to the place where it ends in memory or on disk
    breach: no maximum is compared while reading, or the maximum is off by default
    fine: the number of decompressed bytes and entries is limited
  - files: code
    when: '\b(archive|tar|zip)\w*\.(entries|infolist|getmembers|getNextEntry|unpack)\(|\bZipFile\(|tarfile\.open\(|Zip::File\.open|(?i:uncompressed_?size|\b(unzip|gunzip|decompress|extract_?(zip|tar|archive))\w*\()'
    except: '[''"][wa][''":]'
    match: 'for member in tar.getmembers():'

security/P8/url-checked-by-host-name-connected:
  files: code
  when: '(?i)\b(fetch|axios\.\w+|requests\.\w+|http\.(get|post|newrequest)\w*|httpx\.\w+)\(.*(webhook|callback|feed|avatar|image|remote|target)_?(url|uri)'
  unless: '(?i)ssrf|private_?ip|allowlist'
  match: [await fetch(webhook.webhookUrl), requests.get(feed_url)]
  look: who chooses the address, and which hosts the server can reach
  breach: a user can make the server call internal addresses
  fine: the connection refuses private addresses after the name is resolved

security/P5/redirect-to-address-from-request:
  files: code
  when: '(redirect(_to)?|Redirect)\(\s*[^)]*(req(uest)?\.(query|body|params|GET|args|form)|params\[|params\.get|searchParams|FormValue|URL\.Query\(\))|(router\.(push|replace)|location(\.href)? =|navigate|redirect)\(?\s*(callback|return|redirect|next|continue)_?(Url|URL|To|Path|url|to|path)\b'
  unless: '(?i)isSafe|url_has_allowed|startsWith\(.?/|isValidRe|sanitize|is_safe'
  match: [return redirect(request.GET.get("next")), router.push(callbackUrl)]
  look: the check of the address
  breach: your link can lead to a fake login page
  fine: only paths of this site are allowed

security/P1/callback-endpoint-missing-from-diagram:
  files: code
  when: '^[^/#]*(\.(post|POST|HandleFunc)\(|@\w+\.(post|route)\(|@PostMapping\(|\bpath\().*(webhook|callback)'
  unless: '(?i)signature|hmac|constructEvent|verif'
  match: app.post("/webhooks/stripe", handle)
  look: how the handler knows the sender
  breach: anybody can report a payment
  fine: it checks a signature

security/P8/script-policy-with-unsafe-inline:
  files: '**'
  when: 'script-src[^;]*unsafe-inline'
  match: 'script-src ''self'' ''unsafe-inline'''
  look: the inline scripts of the page
  breach: an injected script runs as well
  fine: nonces or hashes allow the known scripts

security/P8/upload-served-from-applications-origin-under:
  files: code
  when: '\brequest\.files\b|\bUploadFile\b|\bmulter\(|\.FormFile\(|\bMultipartFile\b|has_(one|many)_attached|req\.files?\b|IFormFile\b'
  match: 'f, h, err := r.FormFile("picture")'
  look: the type and the address under which the file is served
  breach: a picture with a script in it can act as the user
  fine: the type comes from a list, and the file has an origin of its own

security/P4/download-link-works-for-anyone:
  files: code
  when: 'getSignedUrl\(|generate_presigned_url|[pP]resign\w*\(|express\.static\(.*upload|(?i)\b(share|public|download)_?(token|link|key)\b\w* *(:=|=|:)'
  match: 'const url = await getSignedUrl(s3, command)'
  look: when the link ends, and how the owner can end it
  breach: everybody who sees the link can use it for years
  fine: it ends within hours, or the owner can delete it

security/P5/different-answers-for-unknown-user:
  files: 'code **/*{auth,login,session,password,signin}*'
  when: '(?i)[''"](user|email|account|no (user|account))[^''"]{0,20}(not found|does ?n.t exist|not registered)'
  match: throw new Error("User not found")
  look: the answers for an unknown user and for a wrong password
  breach: they differ, so attackers learn who has an account
  fine: both answers and their times are equal

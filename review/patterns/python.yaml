python/P1/bare-except:
  files: python
  when: '^\s*except( BaseException)?:'
  match: 'except:'
  not: 'except ValueError:'
  look: what else the block can raise
  breach: it also catches Ctrl-C and cancellations
  fine: it raises the exception again

python/P1/one-try-around-whole-function-body:
  files: python code
  when: '^\s*try:'
  contains: '\S'
  times: 15
  match: "try:\n a\n b\n c\n d\n e\n f\n g\n h\n i\n j\n k\n l\n m\n n"
  not: "try:\n a"
  look: which statement the handler is meant for
  breach: it also catches mistakes in all other statements
  fine: this is the outermost handler of a request or a job

python/P1/new-exception-raised-inside-except:
  files: python code
  when: '^\s*raise \w[\w.]*\('
  except: '\) from \w'
  inside: '^\s*except\b'
  match: "except KeyError:\n    raise ValueError(\"x\")"
  not: "except KeyError as e:\n    raise ValueError(\"x\") from e"
  look: the traceback in the log
  breach: it blames the handler instead of the cause
  fine: '"from" names the cause, or hides it on purpose'

python/P2/openpathread-in-library:
  files: python code
  when: '\bopen\(.*\)\.(read|write|readlines)\(|json\.load\(open\('
  match: 'text = open(p).read()'
  look: when the file is closed
  breach: it stays open for an unknown time
  fine: a with statement closes it

python/P3/dictstr-any-handed-from-http-layer:
  files: python code
  when: '^\s*(async )?def .*(-> |: )((list|List)\[)?(dict|Dict|Mapping)(\[str, ?Any\]|\b[^\[\w])|^\s*\) -> ((list|List)\[)?(dict|Dict)(\[str, ?Any\])?\]?:'
  match: ['def totals(order: dict[str, Any]) -> int:', 'def totals(order) -> dict:']
  not: 'def totals(order: Order) -> dict[str, int]:'
  look: the code that reads the keys
  breach: every reader guesses which keys exist
  fine: the value only passes through

python/P3/type-ignore-without-code-and-reason:
  files: python
  when: '# type: ?ignore\s*$'
  match: 'x = f()  # type: ignore'
  not: 'x = f()  # type: ignore[arg-type]'
  look: the message of the type checker
  breach: the comment also hides the next mistake in this line
  fine: it names the code of the message

python/P5/asynciocreate_taskf-whose-result-nobody-keeps:
  files: python code
  when: '^\s*(asyncio\.(create_task|ensure_future)|loop\.create_task)\('
  match: asyncio.create_task(f())
  not: 't = asyncio.create_task(f())'
  look: who keeps a reference to the task
  breach: the task can disappear before it has finished
  fine: a set or a task group keeps it

python/P5/blocking-event-loop:
  files: python code
  when: '\b(requests\.(get|post|put|delete)|time\.sleep|subprocess\.run)\('
  inside: 'async def '
  unless: 'to_thread|run_in_executor'
  match: "async def f():\n    r = requests.get(u)"
  look: what else runs in this event loop
  breach: all other requests wait for this call
  fine: the call runs in a thread

python/P6/row-by-row-loop-over-data-frame:
  files: python
  when: '\.iterrows\(\)|\.itertuples\(\)|\.apply\(lambda.*axis=1'
  match: 'for i, r in df.iterrows():'
  look: the size of the data frame, and a column expression that does the same
  breach: the loop is a hundred times slower than the column expression
  fine: the frame has a few rows

python/P6/10000-single-insert-statements-in-loop:
  files: python code
  when: '\.objects\.(create|get_or_create|update_or_create)\(|\.save\(\)|session\.commit\(\)'
  inside: '^\s*(async )?(for|foreach) .*( in | of | range | : | as )|\.(each\w*|find_each|map) (do|\{) ?\||\.forEach\(|\.map\(async'
  unless: bulk_
  match: "for row in rows:\n    Order.objects.create(id=row)"
  look: the largest number of rows
  breach: each row costs a round trip
  fine: there are only a few
  same: [performance/P5/one-commit-per-imported-row]

python/P7/module-opens-connection-when-imported:
  files: python code
  when: '^\w+ = (redis\.\w+|create_(async_)?engine|MongoClient|boto3\.(client|resource)|(Async)?OpenAI|psycopg2?\.connect|sqlite3\.connect|requests\.Session|httpx\.(Async)?Client)\('
  match: 'db = create_engine(url)'
  look: what a test needs to import this module
  breach: a server, a key, or a network
  fine: the object connects later, and needs no settings

python/P8/image-built-with-pip-install-r:
  files: [image, workflow]
  when: 'pip3? install\b'
  except: '--require-hashes|==|--upgrade pip|-e \.'
  match: RUN pip install -r requirements.txt
  look: the versions that tomorrow's build installs
  breach: they can be others
  fine: a lockfile with hashes fixes them

python/P7/mutable-default-argument-such-as-def:
  files: python
  when: 'def .*=\s*(\[\]|\{\}|set\(\)|list\(\)|dict\(\))\s*[,)]'
  match: 'def add(x, items=[]):'
  look: whether the function changes the value
  breach: all calls share one object
  fine: the function only reads it

python/P1/except-keyerror-around-call-of-programs:
  files: python code
  when: 'except \(?(KeyError|AttributeError)'
  match: "try:\n    total = compute(order)\nexcept KeyError:\n    total = 0"
  look: the functions that the block calls
  breach: a mistake in one of them looks like the expected case
  fine: the block contains only the access that may fail

python/P1/exists-before-open-as-protection-against:
  files: python code
  when: 'if (not )?(os\.path\.exists|\w+\.exists)\('
  contains: 'open\(|mkdir\(|makedirs\(|write_'
  match: "if not os.path.exists(p):\n    os.makedirs(p)"
  look: what else can create the file between the two calls
  breach: another process creates it in between
  fine: only one process uses the folder

python/P3/function-returns-none-for-not-found:
  files: python code
  when: '^\s*except\b'
  contains: 'return (None|\[\]|\{\}|"")$'
  match: "except RequestException:\n    return None"
  not: "except ValueError:\n    raise"
  look: what callers do with the empty result
  breach: '"not found" and "not reachable" look the same to them'
  fine: the exception means exactly one of the two
  same: [errors/P8/substitute-answer-only-log-knows]

python/P2/session-fixture-returns-mutable-object:
  files: tests python
  when: 'scope=[''"](session|module|class|package)[''"]'
  match: '@pytest.fixture(scope="session")'
  look: the tests that change the returned object
  breach: one test changes what the next one sees
  fine: the object can't change, or is expensive and only read

python/P2/patchstart-with-no-registered-stop:
  files: tests python
  when: 'patch(\.object)?\(.*\)\.start\(\)|patcher\w*\.start\(\)'
  unless: 'addCleanup|\.stop'
  match: patch("a.b").start()
  look: what stops the patch if the test fails
  breach: the next test uses the mock, too
  fine: a cleanup is registered

python/P3/mock-without-spec-for-interface:
  files: tests python
  when: '\b(Magic|Async)?Mock\((\)|return_value|side_effect)|\bMagicMock\(\w+='
  except: '\b(auto)?spec'
  match: 'repo = MagicMock()'
  not: 'repo = Mock(spec=Repository)'
  look: the class that the mock stands for
  breach: a method that the class doesn't have any more still works in the test
  fine: the mock has a spec, or stands for a plain function

python/P1/pytestraisesexception-around-several-lines:
  files: tests python
  when: '(pytest\.raises|assertRaises)\((Exception|BaseException)\)'
  match: 'with pytest.raises(Exception):'
  not: 'with pytest.raises(ValueError):'
  look: every line in the block
  breach: another line, or a typo, can raise as well
  fine: the block has one line, and the test checks the message

python/P8/upper-bounds-to-be-safe:
  files: '**/{pyproject.toml,setup.py,setup.cfg}'
  when: '\w ?(>=?[\d.]+, ?)?<=? ?\d'
  except: '#|python_version'
  match: '"numpy>=1.26,<2",'
  look: the reason for the upper bound
  breach: no incompatibility is known, and users can't upgrade
  fine: a comment names the failure

python/P7/module-configures-logging-or-reads-env:
  files: python code
  when: '^(load_dotenv|logging\.basicConfig)\('
  unless: '__main__'
  match: load_dotenv()
  look: the modules that import this one
  breach: an import changes how the program behaves
  fine: this is the start of the program

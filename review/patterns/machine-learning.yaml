machine-learning/P2/registry-entry-names-branch-or-latest:
  files: python code
  when: 'from_pretrained\(\s*f?[''"]|load_dataset\(\s*[''"]|hf_hub_download\(|snapshot_download\('
  unless: revision
  match: 'm = AutoModel.from_pretrained("org/model")'
  look: the revision that is loaded
  breach: the name means other weights or rows tomorrow
  fine: a commit is given

machine-learning/P3/random-split:
  files: python
  when: 'train_test_split\(|random_split\(|\bKFold\('
  unless: '(?i)group|timeseries'
  match: 'a, b = train_test_split(x)'
  look: whether rows belong to the same person, group, or time
  breach: related rows are on both sides
  fine: the rows are independent, or the split respects the groups

machine-learning/P5/accuracy-only:
  files: python
  when: 'accuracy_score\('
  unless: '(?i)recall|precision|(\b|_)(f1|auc)(\b|_)'
  match: 'a = accuracy_score(y, p)'
  look: the share of the most frequent class
  breach: a model that always answers with this class looks good
  fine: the classes are balanced, or other measures are beside it

machine-learning/P3/scaler-encoder-or-column-selection-fitted:
  files: python
  when: '\.fit_transform\('
  unless: '(?i)pipeline|(\b|_)train'
  match: 'x = scaler.fit_transform(x)'
  look: the rows that the call sees
  breach: the test rows are among them
  fine: only training rows are

machine-learning/P5/threshold-of-05-nobody-chose:
  files: python code
  when: '(?i)(prob|score|confidence|pred)\w*\s*(>|>=|<)\s*0?\.5\b'
  match: 'if score > 0.5:'
  look: the cost of each of the two errors
  breach: nobody chose the threshold
  fine: the costs are equal, or the threshold follows from them
  same: [machine-learning/P6/two-thresholds-copied-from-example]

machine-learning/P9/untested-prompt:
  - files: code
    when: '(?i)^\s*(export )?(const |let |var )?\w*(system_?prompt|prompt_?template|_PROMPT)\w*\s*(:\s*\w+\s*)?[:=]\s*(f?"""|`|f?[''"(])|role[''"]?: [''"]system[''"]'
    match: 'SYSTEM_PROMPT = """You are'
    look: the results of the test set before and after
    breach: nobody sees the answers that got worse
    fine: the pull request shows both results
  - files: code
    without: tests
    when: '(?i)\bprompt\w* = (f?"""|`)|[''"`]You are an? '
    match: 'prompt = """'

machine-learning/P2/model-named-without-version:
  files: code
  when: '[''"](gpt-4o(-mini)?|gpt-4(\.1)?(-mini|-turbo)?|gpt-5(-mini)?|gpt-3\.5-turbo|claude-[\w-]*latest|gemini-[\d.]+-(pro|flash)|gemini-pro)[''"]'
  match: 'model: "gpt-4o"'
  not: 'model: "gpt-4o-2024-08-06"'
  look: the versions that the provider offers
  breach: the answers change without a commit
  fine: the name contains a date or a version
  same: [deployment/P7/model-name-without-version-or-prompt]

machine-learning/P7/json-from-model-used-after-check:
  files: code
  when: '(json\.loads|JSON\.parse|model_validate_json)\(.*(completion|choices\[0\]|message\.content|response\.text|llm|output_text)'
  match: 'data = json.loads(completion.choices[0].message.content)'
  look: the checks after the parser
  breach: the form is right, and the values are invented
  fine: values are compared with your data

accessibility/P1/heading-level-chosen-for-its-size:
  files: interface code
  when: '<h[456]\b'
  unless: '<h3'
  match: '<h5>Filters</h5>'
  not: "<h3>A</h3>\n<h4>B</h4>"
  look: the headings of the whole page
  breach: a level is missing between two of them
  fine: another component contains it

accessibility/P2/menu-opens-on-hover:
  - files: [style, interface]
    when: 'group-hover(/\w+)?:(block|flex|visible|opacity-100|inline)|on(MouseEnter|MouseOver)=\{.*[sS]et\w*(Open|Show|Visible|Hover)|@mouse(enter|over)="[^"]*([oO]pen|[sS]how)|open-on-hover'
    unless: focus
    match: '<ul class="hidden group-hover:block">'
    look: how the content appears with a keyboard or on a phone
    breach: it doesn't
    fine: a click or the focus shows it, too
  - files: style
    when: ':hover [^{]+\{'
    contains: 'display: (block|flex)|visibility: visible|opacity: 1'
    unless: focus
    match: "li:hover ul {\n  display: block;"

accessibility/P3/outline-none-with-nothing-in-its:
  files: [style, interface]
  when: 'outline:\s*(none|0)\b|\boutline-none\b'
  unless: 'focus-visible|focus:|box-shadow|focus-within|outline-offset|data-focus'
  common: true
  match: 'outline: none;'
  look: the element while it has the focus
  breach: people can't see where they are
  fine: another visible mark replaces the outline

accessibility/P4/grey-text-of-321-on-white:
  files: [interface code, style]
  when: '["'' ]text-(gray|slate|zinc|neutral|stone)-(300|400)\b|text-[\w-]+/[345]0\b|^\s*color: #(999|aaa|bbb|888|999999|9ca3af);'
  except: 'dark:|Icon|<svg|\b(size|w)-\d'
  unless: 'bg-(black|\w+-[789]00)'
  common: true
  match: '<p class="text-gray-400">'
  look: the color behind the text
  breach: 'the contrast is below 4.5:1'
  fine: the background is dark, or it is a decoration

accessibility/P5/text-container-with-fixed-height:
  - files: style
    when: '^\s*height: \d\d+px'
    then: '\A([^}].*\n)*(font-size|line-height)'
    match: "height: 24px;\nfont-size: 14px;"
    look: 'the element with text at 200 %'
    breach: the text is cut off or overlaps
    fine: the element contains no text
  - files: interface code
    when: 'class(Name)?="[^"]* h-\[\d\d+px\][^"]*(text-|overflow-hidden)'
    match: '<p class="p-2 h-[40px] text-sm">'

accessibility/P5/maximum-scale1-in-viewport-declaration:
  files: '**'
  when: 'maximum-scale=1|user-scalable=(no|0)|maximumScale: 1'
  match: 'content="width=device-width, maximum-scale=1"'
  look: the page on a phone
  breach: people can't zoom in
  fine: the declaration has no limit

accessibility/P9/paste-blocked-in-field-for-password:
  files: interface code
  when: 'onPaste=\{.*preventDefault|@paste\.prevent|<input[^>]*type="password"[^>]*auto[cC]omplete="off"|<input[^>]*auto[cC]omplete="off"[^>]*type="password"'
  match: '<input type="password" autocomplete="off">'
  look: whether a password manager can fill the field
  breach: it can't
  fine: the field isn't for a password or a code of the user

accessibility/P1/div-button:
  - files: interface code
    when: '<(div|span|li|tr|td|p|img|svg|i|section|Box|Row|Card|[\w-]*[iI]con)\s[^<>]*(onClick=|@click|\(click\)=|on:click|onclick=)'
    except: '(?i)role=|backdrop|background|overlay|stopPropagation|\.stop|onKey|keydown|\.self'
    match: '<div className="x" onClick={open}>'
    not: '<button onClick={open}>'
    look: how people without a mouse do the same
    breach: they can't
    fine: a button or a link inside does the same
    same: [accessibility/P1/clickable-div-or-span-without-role]
  - files: interface code
    when: '<(div|span|li|tr|td|p|img|svg|i|section|Box|Row|Card|[\w-]*[iI]con)$'
    except: 'role=|stopPropagation|onKey|keydown'
    then: '\A([^<>].*\n)*(onClick=|@click|\(click\)=|on:click|onclick=)'
    match: "<div\n  onClick={open}\n>"
    not: "<div\n>\n<button\n  onClick={open}"

accessibility/P1/rolebutton-added-keys:
  files: interface code
  when: 'role="button"'
  except: '<(Link|a|button|Button)\b'
  unless: '(?i)onKey|keydown|keyup|keypress'
  match: '<div role="button" onClick={open}>'
  look: what Enter and the space bar do
  breach: nothing
  fine: they do the same as a click

accessibility/P1/link-without-href-runs-script:
  files: interface code
  when: 'href="(#|javascript:[^"]*)"[^>]*(onClick|@click|onclick)|<a(\s[^>]*)?\s(onClick=|@click|\(click\)=|onclick=)[^>]*>|<a\s[^>]*href="(#|javascript:[^"]*)"'
  except: 'href=("[^"#]|\{|[''"]/)|:href'
  match: '<a href="#" onClick={open}>'
  not: ['<a href="/users">', '<a-button @click="open">']
  look: whether it leads to a page
  breach: it runs a script, so people can't open it in a new tab
  fine: it is a button, or has a real address

accessibility/P1/ten-buttons-of-list-all-named:
  - files: interface code
    when: '>(Delete|Remove|Edit)<|^\s*(Delete|Remove|Edit)$|(aria-label|title)=.{0,12}(?i:delete|remove|edit)[''")}]'
    inside: '\.map\(|v-for=|\{#each|\{% for |\.each do'
    match: "{items.map((i) => (\n  <button>Delete</button>"
    look: the list of buttons that a screen reader shows
    breach: all of them have the same name
    fine: each name contains the item
  - files: interface code
    when: '<(\w*[bB]utton|a)\b[^<]*>\s*(Clear|Delete|Remove|Edit|Open|View|More|Details|Copy|Download|Select|Add)\s*</'
    least: 2
    match: "<button>Clear</button>\n<button>Clear</button>"
    breach: several of them have the same name

accessibility/P4/file-name-read-aloud-because-alt:
  files: interface code
  when: '<img\b'
  except: '\balt\b|\{\.\.\.|aria-hidden'
  match: '<img src="a.png">'
  not: '<img src="a.png" alt="">'
  look: what the image tells
  breach: screen readers read the file name
  fine: alt has a text, or is empty for a decoration

accessibility/P5/font-size-in-vw-without-rem:
  files: style
  when: 'font-size:\s*[\d.]+vw'
  match: 'font-size: 2vw;'
  look: 'the text at a zoom of 200 %'
  breach: it doesn't grow
  fine: a rem part is added

accessibility/P8/live-region-created-at-moment:
  files: interface code
  when: 'role="(alert|status)"|aria-live'
  inside: '(&&|\?) \($|\{#if |v-if='
  match: "{saved && (\n  <p role=\"status\">Saved</p>"
  look: whether the region is there before the message
  breach: many screen readers skip it
  fine: the region stays, and only its text changes

accessibility/P7/error-text-near-field:
  files: interface code
  when: '\b(errors?(\.\w+)?|\w+Error|errorMessage) && [(<]|v-if="\w*[eE]rror|\{% if \S*errors|\{#if \w*[eE]rror|invalid-feedback|<(form|Form)\s.*[sS]ubmit'
  near: '<(?i:input|form|textarea|select|textfield)'
  unless: 'aria-describedby|FormMessage|role="search"|method="get"|auto-submit'
  match: "<input name=\"a\" />\n{errors.name && <p>Required</p>}"
  look: how the text about a refused value is tied to its field
  breach: screen readers don't read it with the field
  fine: aria-describedby or the form component connects them

accessibility/P2/positive-tabindex:
  files: interface
  when: '(?i)tabindex=[{"'']+[1-9]'
  match: '<div tabIndex={1}>'
  not: '<div tabIndex={0}>'
  look: the order in which Tab moves through the page
  breach: the focus jumps
  fine: the order is that of the page

accessibility/P7/placeholder-label:
  - files: interface code
    when: '<(input|Input|textarea|Textarea|TextField|TextInput)\b'
    contains: 'placeholder='
    except: 'aria-label|label=|type="(hidden|submit)"'
    unless: '(?i)<label|FormLabel|aria-label|<FormField'
    match: '<input type="text" placeholder="Name">'
    look: the field after somebody has typed a letter
    breach: its name is gone
    fine: a label stays
  - files: interface code
    when: '<(input|Input|textarea|select)\b'
    contains: '[vV]alue=|v-model'
    except: '(?i)\bid=|hidden|submit|\{\.\.\.|label|"file"'
    outside: '(?i)label|field|form-?(item|control|group)'
    unless: '(?i)<\w*label'
    match: '<input value={name} />'
    not: '<input aria-label="Name" value={name} />'
    look: the name that a screen reader announces for this field
    breach: the field has no label
    fine: a label or aria-label names it

accessibility/P2/reordering-by-drag:
  files: interface
  when: '\bdraggable=|onDragStart|@dragstart|Sortable\.create|new Sortable|<draggable|<Draggable\b|useSortable\(|cdkDrag\b|sortablejs'
  except: 'false'
  unless: 'KeyboardSensor|keydown|onKeyDown'
  match: '<li draggable="true">'
  look: another way to move an item
  breach: people who can't drag have none
  fine: there are buttons or keys

accessibility/P3/modal-built-from-div-background-reachable:
  files: interface code
  when: '<div[^>]*(id|class(Name)?)=\{?[''"`][^''"`]*(\bmodal[ "]|fixed inset-0|\bdialog[ "]|\bpopup[ "])'
  except: 'role=|pointer-events-none'
  unless: 'role="(alert)?dialog"|<dialog|aria-modal|<Dialog|<Modal'
  match: '<div className="fixed inset-0 bg-black/50">'
  look: where the Tab key leads while it is open
  breach: into the page behind it
  fine: the rest of the page is inert, or this isn't a dialog

accessibility/P2/two-buttons-of-16-px-four:
  files: interface code
  when: '<\w*[bB]utton\b[^>]*\b(w-[345] h-[345]|h-[345] w-[345]|size-[345])\b'
  match: '<button class="w-5 h-5 rounded">'
  look: the size of the button and the distance to the next one
  breach: it is smaller than 24 pixels, and another one is next to it
  fine: there is enough space around it

accessibility/P4/invalid-fields-shown-by-red-border:
  files: interface code
  when: '(?i)(error|invalid)\w* ?(\?|&&) ?[''"`][^''"`]*border-(red|danger|destructive)'
  unless: aria-invalid
  match: 'className={error ? ''border-red-500'' : ''''}'
  look: what people see who can't see red
  breach: they find nothing
  fine: a text or a symbol says the same

accessibility/P6/parallax-ignores-reduced-motion-setting:
  files: [style, interface code]
  when: '^\s*animation: [^n]|@keyframes|whileInView|\banimate=\{|\banimate-(bounce|ping|marquee)|behavior: [''"]?smooth|gsap\.|transition:(fly|slide)'
  unless: '(?i)reduced-?motion|motion-(safe|reduce)|spin'
  common: true
  match: 'animation: slide 1s infinite;'
  look: the page with reduced motion switched on
  breach: it still moves
  fine: the animation stops, or is replaced by a fade

accessibility/P9/code-field-split-into-six-boxes:
  files: interface code
  when: 'maxLength=\{?"?1"?\}?(\s|/|>)'
  unless: onPaste
  match: '<input maxLength={1}>'
  look: what happens if somebody pastes the code
  breach: only one digit arrives
  fine: the code fills all fields

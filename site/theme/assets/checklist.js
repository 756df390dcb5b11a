// The checklist page: choose domains, filter, mark principles, and copy the findings. Without this script, the page
// shows the whole list. It needs words.js and comments.js.
(() => {
  "use strict";
  const $ = (selector, from = document) => from.querySelector(selector);
  const all = (selector, from = document) => [...from.querySelectorAll(selector)];
  const count = (n, word) => `${n} ${word}${n === 1 ? "" : "s"}`;
  const main = $("main");
  const picker = $(".picker");
  const picks = all(".picker input");
  const field = $(".filter [type=search]");
  const unfold = $(".unfold");
  const notice = $(".earlier");

  // The page is read once, so that filtering stays fast with thousands of violations.
  const sections = all(".checks").map((element) => {
    const domain = element.dataset.domain;
    const title = $("h2", element).textContent;
    const link = all(".outline li").find((item) => item.dataset.domain === domain);
    return { element, domain, title, link, checks: [] };
  });
  for (const section of sections) section.checks = all(".check", section.element).map((e) => readCheck(e, section));
  const checks = sections.flatMap((section) => section.checks);
  const checkOf = new Map(checks.map((check) => [check.element, check]));
  // The stored findings and notes whose principle was reworded or removed since. They stay in the comment.
  let orphans = [];

  // A check is a principle, or the other mistakes of a domain. The reviewer sets its mark, its note, and the
  // violations that were found.
  function readCheck(element, section) {
    const id = element.dataset.id;
    const names = `${section.title} ${id ?? ""}`;
    const summary = all(":scope > :is(p, .text)", element);
    const violations = all(":scope > .breaks > li", element).map((row) => {
      const text = `${names} ${row.dataset.id} ${row.firstElementChild.textContent}`;
      return { row, id: row.dataset.id, text, box: addCheckbox(row) };
    });
    return {
      element,
      section,
      violations,
      isPrinciple: Boolean(id),
      key: id ?? `${section.domain}/other`,
      domain: section.domain,
      title: $(".check-head b", element).textContent,
      text: `${names} ${summary.map((part) => part.textContent).join(" ")}`,
      folder: $(".folder", element),
      mark: "",
      note: "",
      found: [],
      unfolded: false,
    };
  }

  function addCheckbox(row) {
    const box = document.createElement("input");
    box.type = "checkbox";
    box.ariaLabel = `Found: ${row.firstElementChild.textContent}`;
    const label = document.createElement("label");
    label.className = "found js-only";
    label.append(box);
    row.firstElementChild.after(label);
    return box;
  }

  // Choosing -----------------------------------------------------------------

  const chosenDomains = () => picks.filter((pick) => pick.checked).map((pick) => pick.value);
  const principlesOf = (list) => list.flatMap((section) => section.checks).filter((check) => check.isPrinciple);

  // Without a choice, the screen hides the list, but a printout has all of it.
  function chosenSections() {
    const domains = chosenDomains();
    return sections.filter((section) => !domains.length || domains.includes(section.domain));
  }

  function pick(domains) {
    for (const box of picks) box.checked = domains.includes(box.value);
  }

  // The URL has the choice, so that it can be shared. It never has marks or notes.
  function choose() {
    const url = new URL(location.href);
    url.search = new URLSearchParams(chosenDomains().map((domain) => ["domain", domain]));
    url.hash = "";
    history.replaceState(null, "", url);
    filter();
  }

  function showChoice() {
    const hasChosen = chosenDomains().length > 0;
    const chosen = hasChosen ? chosenSections() : [];
    const names = chosen.map((section) => section.title).join(", ");
    const total = count(principlesOf(chosen).length, "principle");
    main.parentElement.classList.toggle("chosen", hasChosen);
    $("summary span", picker).textContent = hasChosen ? names : "Which does the change touch?";
    $(".begin").textContent = hasChosen ? `Review ${total}` : "Start the review";
    $(".begin").disabled = !hasChosen;
    $(".choose-all").textContent = hasChosen ? "Clear the choice" : "Choose all";
  }

  function closePicker() {
    picker.open = false;
    $("summary", picker).focus(); // the button is gone
  }

  // Filtering ----------------------------------------------------------------

  const stemsOf = (text) => wordsOf(text).flatMap(partsOf).map(rootOf);

  function filterTerms() {
    const words = field.value.split(/\s+/).filter(Boolean);
    return words.map((word) => ({ letters: fold(word), stems: stemsOf(word) }));
  }

  // A term matches its letters anywhere, because it may be unfinished. It also matches other forms of its word.
  function contains(entry, term) {
    entry.letters ??= fold(entry.text);
    if (entry.letters.includes(term.letters)) return true;
    entry.stems ??= new Set(stemsOf(entry.text));
    return term.stems.length > 0 && term.stems.every((stem) => entry.stems.has(stem));
  }

  // The first letter of a word matches nearly everything, and the layout of all violations would delay the second.
  const maxUnfolded = 40;

  // A principle that matches keeps all its violations. Otherwise, it appears with those that match.
  function filter() {
    const chosen = chosenSections();
    const terms = filterTerms();
    const matches = (entry) => terms.every((term) => contains(entry, term));
    const candidates = chosen.flatMap((section) => section.checks);
    for (const check of candidates) {
      const matchesItself = matches(check);
      for (const violation of check.violations) violation.row.hidden = !matchesItself && !matches(violation);
      const shown = check.violations.filter((violation) => !violation.row.hidden).length;
      check.element.hidden = !matchesItself && !shown;
      if (check.folder) check.folder.textContent = folderLabel(check, shown);
    }
    const hits = terms.length ? candidates.filter((check) => check.violations.some(matches)) : [];
    const unfolded = hits.length <= maxUnfolded ? hits : [];
    for (const check of candidates) {
      const isOpen = unfold?.checked || check.unfolded || unfolded.includes(check);
      check.folder?.setAttribute("aria-expanded", isOpen);
    }
    for (const section of sections) {
      const isEmpty = section.checks.every((check) => check.element.hidden);
      section.element.hidden = !chosen.includes(section) || isEmpty;
      if (section.link) section.link.hidden = !chosen.includes(section);
    }
    $(".none").hidden = candidates.some((check) => !check.element.hidden);
    if (picker) showChoice();
    showProgress();
  }

  function folderLabel(check, shown) {
    const n = check.violations.length;
    const total = check.isPrinciple ? `${count(n, "way")} to break it` : `${count(n, "mistake")} to look for`;
    return shown < n ? `${shown} of ${total}` : total;
  }

  // Marks and notes ----------------------------------------------------------

  const hasNote = (check) => check.note.trim() !== "";
  const isFinding = (check) => check.mark === "breached" || check.found.length > 0;
  const isTouched = (check) => check.mark !== "" || isFinding(check) || hasNote(check);

  function setMark(check, mark) {
    check.mark = mark;
    if (mark !== "breached") check.found = [];
  }

  function setFound(check, id, isFound) {
    check.found = check.found.filter((other) => other !== id);
    if (!isFound) return;
    check.found.push(id);
    if (check.isPrinciple) check.mark = "breached";
  }

  function noteField(check) {
    if (check.noteField) return check.noteField;
    check.noteField = document.createElement("textarea");
    check.noteField.ariaLabel = `Note on ${check.title}`;
    check.noteField.placeholder = "Your note: where it is, and what to do";
    check.element.append(check.noteField);
    return check.noteField;
  }

  function showNote(check, isShown) {
    $(".add-note", check.element).hidden = isShown;
    if (!isShown && !check.noteField) return;
    noteField(check).hidden = !isShown;
    noteField(check).value = check.note;
  }

  function showCheck(check) {
    check.element.dataset.mark = isFinding(check) ? "breached" : check.mark;
    for (const button of all(".marks button", check.element)) button.ariaPressed = button.value === check.mark;
    for (const violation of check.violations) violation.box.checked = check.found.includes(violation.id);
    showNote(check, isFinding(check) || hasNote(check));
  }

  function showProgress() {
    const principles = principlesOf(chosenSections());
    const marked = principles.filter((check) => check.mark);
    const shown = principles.filter((check) => !check.element.hidden);
    const findings = checks.filter(isFinding);
    const parts = [`${marked.length} of ${principles.length} marked`];
    if (filterTerms().length) parts.unshift(`${shown.length} shown`);
    if (findings.length) parts.push(count(findings.length, "finding"));
    $(".progress output").textContent = parts.join(", ");
    $(".progress progress").max = principles.length || 1;
    $(".progress progress").value = marked.length;
    for (const section of sections.filter((section) => section.link)) {
      const own = principlesOf([section]);
      const done = own.filter((check) => check.mark);
      $("span", section.link).textContent = `${done.length}/${own.length}`;
    }
    if (picker) $(".to-findings span").textContent = findings.length;
    showComment();
  }

  // The comment also has the marks in domains that are no longer chosen, so that no note is lost.
  function showComment() {
    const touched = checks.filter(isTouched);
    const entry = (check) => {
      const found = check.violations.filter((violation) => check.found.includes(violation.id));
      return { element: check.element, rows: found.map((violation) => violation.row), note: check.note };
    };
    const comment = comments.forReview({
      domains: [...new Set(touched.map((check) => check.section.title))],
      marked: touched.filter((check) => check.mark).length,
      inapplicable: touched.filter((check) => check.mark === "inapplicable").length,
      findings: touched.filter(isFinding).map(entry),
      remarks: touched.filter((check) => hasNote(check) && !isFinding(check)).map(entry),
      orphans,
    });
    const isEmpty = !touched.length && !orphans.length;
    $(".review-result pre").textContent = comment;
    $(".review-result pre").hidden = isEmpty;
    $(".review-result .empty").hidden = !isEmpty;
    $(".review-result .reset").disabled = isEmpty;
    for (const button of all(".copy-findings")) {
      button.value = comment; // site.js copies it
      button.disabled = isEmpty;
    }
  }

  // Storage ------------------------------------------------------------------

  // Each tab has its own review, in sessionStorage. localStorage has the last review of any tab. That one may be
  // about another change, so a new tab starts empty and offers it.
  const storageKey = `atelier-review ${location.pathname}`;
  let offered = null;
  let syncedAt = Date.now(); // when this page last read or wrote the tab's review

  // toEntry returns what is stored of a check. It throws if the note or the violations are missing.
  function toEntry({ key, domain, title, mark, note, found, unfolded }) {
    return { key, domain, title: String(title), mark, note: note.toString(), found: [...found], unfolded };
  }

  // findCheck goes by the title, because a new version of the site may give the number to another principle.
  function findCheck(entry) {
    const namesakes = checks.filter((check) => check.domain === entry.domain && check.title === entry.title);
    return namesakes.length === 1 ? namesakes[0] : namesakes.find((check) => check.key === entry.key);
  }

  // read returns a review as { time, domains, entries }, or null.
  function read(storage) {
    try {
      const review = JSON.parse(window[storage].getItem(storageKey));
      const entries = review.entries.map(toEntry);
      return { time: review.time, domains: [...review.domains], entries };
    } catch {
      return null; // nothing is stored, or the browser forbids it
    }
  }

  function write(storage, review) {
    try {
      window[storage].setItem(storageKey, JSON.stringify(review));
    } catch {
      // The review lasts as long as the page.
    }
  }

  function currentReview() {
    const changed = checks.filter((check) => isTouched(check) || check.unfolded);
    const entries = [...changed.map(toEntry), ...orphans];
    return { time: Date.now(), domains: chosenDomains(), entries };
  }

  function save() {
    const review = currentReview();
    syncedAt = review.time;
    write("sessionStorage", review);
    if (review.entries.some(isTouched)) write("localStorage", review);
    showProgress();
  }

  // apply adds the entries of a review to the page. A mark that is already there stays, and notes are joined.
  function apply(review) {
    for (const entry of review.entries) {
      const check = findCheck(entry);
      if (!check) {
        if (isFinding(entry) || hasNote(entry)) orphans.push(entry);
        continue;
      }
      if (!check.mark && !isFinding(check)) {
        check.mark = entry.mark;
        check.found = entry.found;
      }
      check.note = [entry.note, check.note].filter(Boolean).join("\n\n");
      check.unfolded ||= entry.unfolded;
      showCheck(check);
    }
  }

  // tell shows a notice about a review, with the button "restore" or "reset".
  function tell(start, review, action) {
    const n = review.entries.filter(isTouched).length;
    const time = new Date(review.time).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });
    $("span", notice).textContent = `${start} ${count(n, "mark")} from ${time}.`;
    for (const button of all("button", notice)) button.hidden = !button.classList.contains(action);
    notice.hidden = n === 0;
  }

  function restore() {
    apply(offered);
    pick([...chosenDomains(), ...offered.domains]);
    if (picker) picker.open = !chosenDomains().length;
    choose();
    save();
    tell("Restored", offered, "reset");
    $(".reset", notice).focus();
  }

  function clear() {
    orphans = [];
    for (const check of checks) {
      setMark(check, "");
      check.note = "";
      check.unfolded = false;
      showCheck(check);
    }
  }

  // Back can show a page as it was left, although the review went on in another page of the tab.
  function catchUp() {
    const latest = read("sessionStorage");
    if (!latest || latest.time <= syncedAt) return;
    syncedAt = latest.time;
    clear();
    apply(latest);
    tell("This review has", latest, "reset");
  }

  function startOver() {
    offered = currentReview();
    clear();
    filter();
    save();
    tell("Cleared", offered, "restore");
    $(".restore").focus();
  }

  // Events -------------------------------------------------------------------

  function onCheckButton(check, button) {
    if (button.matches(".add-note")) {
      showNote(check, true);
      noteField(check).focus();
      return;
    }
    if (button.matches(".folder")) {
      check.unfolded = button.ariaExpanded === "false";
      button.ariaExpanded = check.unfolded;
      save();
      return;
    }
    if (button.matches("[data-copy]")) {
      // The comment says that the change breaks the principle, so it is also a mark.
      const item = button.closest("[data-id]");
      button.value = comments.forItem(item, check.note); // site.js copies it
      if (item === check.element) setMark(check, "breached");
      else setFound(check, item.dataset.id, true);
    } else {
      setMark(check, button.value === check.mark ? "" : button.value);
    }
    showCheck(check);
    save();
  }

  function onCheckInput(check, input) {
    if (input === check.noteField) {
      check.note = input.value;
    } else {
      setFound(check, input.closest("li").dataset.id, input.checked);
      showCheck(check);
    }
    save();
  }

  main.addEventListener("click", (event) => {
    const button = event.target.closest(".marks button, .check-tools button, .check > .breaks button");
    if (button) onCheckButton(checkOf.get(button.closest(".check")), button);
  });
  main.addEventListener("input", (event) => {
    const check = checkOf.get(event.target.closest(".check"));
    if (check && event.target.matches("textarea, .found input")) onCheckInput(check, event.target);
  });
  $(".filter").oninput = () => {
    filter();
    // A list that got shorter could end above the window.
    if ($(".checklist").getBoundingClientRect().top < 0) $(".checklist").scrollIntoView();
  };
  $(".restore").onclick = restore;
  for (const button of all(".reset")) button.onclick = startOver;
  if (picker) {
    picker.onchange = choose;
    $(".begin").onclick = closePicker;
    $(".choose-all").onclick = () => {
      pick(chosenDomains().length ? [] : picks.map((box) => box.value));
      choose();
    };
  }

  // Start --------------------------------------------------------------------

  // The site may have been built before an exception expired.
  for (const waiver of all(".waiver[data-until]")) {
    waiver.hidden = new Date(`${waiver.dataset.until}T23:59:59`) < new Date();
  }
  $(".local").hidden = !comments.linksAreLocal;
  for (const check of checks) showCheck(check);

  const asked = new URLSearchParams(location.search).getAll("domain");
  let ownReview = read("sessionStorage");
  offered = read("localStorage");
  // A link that names domains may be for another change, so it starts a new review. Reload and Back don't.
  if (ownReview && asked.length && performance.getEntriesByType("navigation")[0]?.type === "navigate") {
    if (ownReview.entries.some(isTouched)) offered = ownReview;
    ownReview = null;
    write("sessionStorage", null);
    write("localStorage", offered);
  }
  if (ownReview) apply(ownReview);
  const hasBegun = checks.some(isTouched) || orphans.length > 0;
  if (hasBegun) tell("This review has", ownReview, "reset");
  else if (offered) tell("Your last review has", offered, "restore");

  const target = sections.find((section) => location.hash === `#${section.element.id}`);
  if (target) asked.push(target.domain);
  // The link in the top bar names no domains, so it returns to a review that has begun.
  const isResumed = !asked.length && hasBegun;
  pick(isResumed ? ownReview.domains : asked);
  if (picker) picker.open = !chosenDomains().length;
  if (isResumed) choose();
  else filter();
  addEventListener("pageshow", (event) => {
    if (event.persisted) catchUp();
    filter(); // the browser may have filled in the fields
  });
})();

// The checklist page: choose domains, filter, check off principles, and copy review comments. Without this script,
// the page shows the whole list.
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

  // The texts are read once, so that filtering stays fast with thousands of violations.
  const searchText = (...parts) => parts.join(" ").toLowerCase();
  const checks = all(".check").map((element) => {
    const id = element.dataset.id;
    const section = element.closest(".checks");
    const names = searchText($("h2", section).textContent, id);
    const summary = all(":scope > :is(p, .text), .check-head b", element).map((part) => part.textContent);
    const violations = all(":scope > .breaks > li", element).map((row) => {
      return { row, text: searchText(names, row.dataset.id, row.firstChild.textContent) };
    });
    const text = searchText(names, ...summary);
    const box = $(".check-head input", element);
    return { element, id, section, text, violations, box, folder: $(".folder", element) };
  });
  const principles = checks.filter((check) => check.id);

  // Choosing and filtering ---------------------------------------------------

  const chosenDomains = () => picks.filter((pick) => pick.checked).map((pick) => pick.value);
  const filterWords = () => field.value.toLowerCase().split(/\s+/).filter(Boolean);
  const isChosen = (check, domains) => !domains.length || domains.includes(check.section.dataset.domain);

  // The first letter of a word matches nearly everything, and the layout of all violations would delay the second.
  const maxUnfolded = 40;

  // A principle that matches keeps all its violations. Otherwise, it appears with those that match.
  function filter() {
    const domains = chosenDomains();
    const words = filterWords();
    const matches = (entry) => words.every((word) => entry.text.includes(word));
    for (const check of checks) {
      const matchesItself = matches(check);
      const shown = matchesItself ? check.violations : check.violations.filter(matches);
      check.element.hidden = !isChosen(check, domains) || !(matchesItself || shown.length);
      for (const violation of check.violations) violation.row.hidden = !shown.includes(violation);
      if (!check.folder) continue;
      const total = count(check.violations.length, "violation");
      check.folder.textContent = shown.length < check.violations.length ? `${shown.length} of ${total}` : total;
    }
    const hits = checks.filter((check) => words.length && !check.element.hidden && check.violations.some(matches));
    const unfolded = hits.length <= maxUnfolded ? hits : [];
    for (const check of checks) check.folder?.setAttribute("aria-expanded", unfold.checked || unfolded.includes(check));
    for (const section of all(".checks")) section.hidden = !$(".check:not([hidden])", section);
    $(".none").hidden = !words.length || checks.some((check) => !check.element.hidden);
    if (picker) {
      $("summary span", picker).textContent = domains.length ? `${domains.length} of ${picks.length}` : "all";
      $("button", picker).hidden = !domains.length;
    }
    showProgress();
  }

  // The URL has the choice, so that it can be shared and doesn't outlast the review.
  function choose() {
    const url = new URL(location.href);
    url.search = new URLSearchParams(chosenDomains().map((domain) => ["domain", domain]));
    url.hash = "";
    history.replaceState(history.state, "", url);
    refilter();
  }

  // A list that got shorter could end above the window.
  function refilter() {
    filter();
    if ($(".checklist").getBoundingClientRect().top < 0) $(".checklist").scrollIntoView();
  }

  // Check marks --------------------------------------------------------------

  // The browser keeps the marks of the last review as { time, ids }. They may be about another change, so a new
  // visit starts empty and offers them. After a reload or the Back button, they return with a notice.
  const storageKey = `atelier-review ${location.pathname}`;
  const notice = $(".earlier");
  let checked = new Set();
  let earlier = load();

  function load() {
    try {
      const { time, ids } = JSON.parse(localStorage.getItem(storageKey));
      return { time, ids: ids.filter((id) => principles.some((check) => check.id === id)) };
    } catch {
      return { ids: [] }; // nothing is stored, or the browser forbids it
    }
  }

  function setChecked(ids, time = Date.now()) {
    checked = new Set(ids);
    history.replaceState({ reviewed: time }, "");
    try {
      localStorage.setItem(storageKey, JSON.stringify({ time, ids: [...checked] }));
    } catch {
      /* the marks last as long as the page */
    }
    showProgress();
  }

  function showProgress() {
    const domains = chosenDomains();
    const chosen = principles.filter((check) => isChosen(check, domains));
    const done = chosen.filter((check) => checked.has(check.id));
    const shown = chosen.filter((check) => !check.element.hidden);
    const prefix = filterWords().length ? `${shown.length} shown, ` : "";
    $(".filter output").textContent = `${prefix}${done.length} of ${chosen.length} checked`;
    for (const check of principles) check.box.checked = checked.has(check.id);
  }

  function tell(verb, { canRestore }) {
    const time = new Date(earlier.time).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });
    $("span", notice).textContent = `${verb} ${count(earlier.ids.length, "check mark")} from ${time}.`;
    $("button", notice).hidden = !canRestore;
    notice.hidden = !earlier.ids.length;
  }

  function restore() {
    setChecked([...checked, ...earlier.ids], earlier.time);
    tell("Restored", { canRestore: false });
  }

  function startOver() {
    if (checked.size) earlier = { time: history.state?.reviewed, ids: [...checked] };
    setChecked([]);
    tell("Cleared", { canRestore: true });
  }

  // Comments -----------------------------------------------------------------

  // A site that is opened from disk or in a preview has no address that the author of the change can open.
  // Its comments link to the published site or to the repository, if one of them is known.
  const published = $("link[rel=canonical]")?.href;
  const repository = main.dataset.repository?.replace(/\/$/, "");
  const isLocal = !published && /^(|localhost|127\.0\.0\.1|\[::1\])$/.test(location.hostname);

  function absoluteURL(item) {
    const relative = $("a.source", item).getAttribute("href");
    if (!isLocal || !repository) return new URL(relative, published || location.href).href;
    const [, path, line] = item.dataset.source.match(/^(.*):(\d+)$/s);
    return `${repository}/${path.split("/").map(encodeURIComponent).join("/")}?plain=1#L${line}`;
  }

  // fence returns more backticks than a text has in a row.
  function fence(text, shortest) {
    let marks = shortest;
    while (text.includes(marks)) marks += "`";
    return marks;
  }

  function codeSpan(text) {
    const marks = fence(text, "`");
    return text.includes("`") ? `${marks} ${text} ${marks}` : marks + text + marks;
  }

  // Mentions and issue numbers become code, so that a comment doesn't notify anyone.
  const escape = (text) =>
    text
      .replace(/\s+/g, " ")
      .replace(/[\\`*[\]<~$]|&(?=#?\w+;)|\b_|_\b/g, "\\$&")
      .replace(/(?<![\w&])(@[\w/-]+|#\d+)/g, (name) => codeSpan(name.replaceAll("\\", "")));

  // escapeStart keeps a text such as "> 5 retries" from becoming a quote, a heading, or a list.
  const escapeStart = (text) => text.replace(/^[#>+-]/, "\\$&").replace(/^(\d+)([.)] )/, "$1\\$2");

  // markdown converts the text, the lists, and the code of an element.
  function markdown(node) {
    if (node.nodeType === Node.TEXT_NODE) return escape(node.data);
    if (node.matches("code")) return codeSpan(node.textContent);
    if (node.matches("figure.code")) {
      const code = $("pre", node).textContent.trimEnd();
      const marks = fence(code, "```");
      return `\n${marks}\n${code}\n${marks}\n`;
    }
    const text = [...node.childNodes]
      .map(markdown)
      .join("")
      .replace(/ +(?=\n- )/g, "");
    return node.matches("li") ? `\n- ${text.trim().replaceAll("\n", "\n  ")}` : text;
  }

  function citation(item, label) {
    const url = absoluteURL(item).replaceAll("(", "%28").replaceAll(")", "%29");
    const place = isLocal && !repository ? `, ${codeSpan(item.dataset.source)}` : "";
    return `([${label}](${url})${place})`;
  }

  // rule returns a principle with its lead, in the shape that it has in every checklist.
  function rule(check) {
    const title = `**${markdown($(".check-head b", check))}** ${citation(check, escape(check.dataset.id))}`;
    const lead = all(":scope > :is(.check-lead, .text)", check).map((part) => markdown(part).trim());
    return lead.length ? `${title}: ${lead.join("\n")}` : title;
  }

  // comment returns the review comment for a principle or a violation, as Markdown.
  function comment(item) {
    const check = item.closest(".check");
    const paragraphs = [];
    if (item !== check) paragraphs.push(`${markdown(item.firstChild)} ${citation(item, codeSpan(item.dataset.id))}`);
    if (check.dataset.id) paragraphs.push(`This breaks ${rule(check)}`);
    return escapeStart(paragraphs.join("\n\n"));
  }

  // Start --------------------------------------------------------------------

  main.addEventListener("click", (event) => {
    const button = event.target.closest("button");
    if (button?.matches(".folder")) button.ariaExpanded = button.ariaExpanded === "false";
    if (button?.dataset.copy === "value") button.value = comment(button.closest("[data-id]")); // site.js copies it
  });
  for (const check of principles) {
    check.box.onchange = () => setChecked(principles.filter((other) => other.box.checked).map((other) => other.id));
  }
  $(".filter").oninput = refilter;
  $(".reset").onclick = startOver;
  $("button", notice).onclick = () => {
    restore();
    $(".reset").focus(); // the button is gone
  };
  if (picker) {
    picker.open = matchMedia("(width > 60rem)").matches;
    picker.onchange = choose;
    $("button", picker).onclick = () => {
      for (const pick of picks) pick.checked = false;
      choose();
      $("summary", picker).focus(); // the button is gone
    };
  }

  // The site may have been built before an exception expired.
  for (const waiver of all(".waiver[data-until]")) {
    waiver.hidden = new Date(`${waiver.dataset.until}T23:59:59`) < new Date();
  }
  $(".local").hidden = !isLocal || Boolean(repository);
  if (earlier.ids.length && earlier.time === history.state?.reviewed) restore();
  else if (earlier.ids.length) tell("Your last review has", { canRestore: true });

  function show() {
    const asked = new URLSearchParams(location.search).getAll("domain");
    for (const pick of picks) pick.checked = asked.includes(pick.value);
    filter();
  }
  show();
  addEventListener("pageshow", (event) => event.persisted || show()); // the browser may have filled in the fields
})();

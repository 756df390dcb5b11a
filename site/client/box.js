// The search interface. It shows results on the search page and in the search dialog.
(() => {
  "use strict";
  var api = window.atelierSearch;
  if (!document.querySelectorAll) return; // tests run without a page
  var kinds = { p: "rule", c: "", v: "breaks", a: "breaks", i: "", d: "keeps", s: "keeps" };
  var step = 10;

  function make(name, attributes, ...inside) {
    var element = document.createElement(name);
    for (var key in attributes) element.setAttribute(key, attributes[key]);
    element.append(...inside);
    return element;
  }

  // marked highlights the query words in a text.
  function marked(text, words) {
    var out = [], at = 0;
    for (var word of text.matchAll(/[\p{L}\p{M}\p{N}]+/gu)) {
      var folded = api.fold(word[0]);
      if (words.some((w) => folded === w || api.stem(folded) === api.stem(w) || w.length > 2 && folded.startsWith(w))) {
        out.push(text.slice(at, word.index), make("mark", {}, word[0]));
        at = word.index + word[0].length;
      }
    }
    return out.concat(text.slice(at));
  }

  // excerpt returns about 140 characters around the first match.
  function excerpt(text, words) {
    const length = 150;
    var parts = marked(text, words), start = 0, at = parts.length > 1 ? parts[0].length : 0;
    if (text.length <= length) return parts;
    if (at > 70) start = text.indexOf(" ", at - 60) + 1;
    var end = text.length - start > length ? text.lastIndexOf(" ", start + length) : text.length;
    var cut = marked(text.slice(start, end), words);
    if (start) cut.unshift("… ");
    if (end < text.length) cut.push(" …");
    return cut;
  }

  // titleOf returns the title to show for a result.
  function titleOf(r) {
    if (r.kind === "p" || r.kind === "c") return r.label.replace(/^\S+ /, "");
    if (r.kind !== "a") return r.label;
    var name = r.label.replace(/-/g, " "), domain = r.where.toLowerCase() + " ";
    if (name.startsWith(domain)) name = name.slice(domain.length);
    return name[0].toUpperCase() + name.slice(1);
  }

  function placeOf(r) {
    var place = r.page.place;
    if (r.kind === "p") return place + " " + r.label.split(" ")[0];
    if (r.kind === "c") return r.label.split(" ")[0];
    if (r.kind === "a") return "Anti-pattern" + (r.where ? ", in " + r.where : "");
    if (r.kind === "d") return place;
    return r.page.title + (place ? ", in " + place : "");
  }

  function entry(r, words, more) {
    var head = make("h2", {}, make("a", { href: api.root + r.url }, ...marked(titleOf(r), words)), make("span", { class: "where" }, placeOf(r)));
    if (r.strip) head.append(make("span", { class: "strip " + r.strip, role: "img", "aria-label": r.strip.replace(/[po]/g, "C") }));
    var li = make("li", {}, make("i", { class: "kind " + kinds[r.kind], "aria-hidden": "true" }), head);
    if (r.excerpt) li.append(make("p", {}, ...excerpt(r.excerpt, words)));
    if (more.length) li.append(make("p", { class: "also small" }, ...more.map((m) => make("a", { href: api.root + m.url }, titleOf(m)))));
    return li;
  }

  // said explains which query words were dropped or changed.
  function said(query, found) {
    var missing = found.missing.concat(found.similar, found.corrected.map((c) => c[0])), text = "";
    if (missing.length) text = "Nothing contains " + missing.map((w) => "“" + w + "”").join(" or ") + ".";
    if (!found.length) return text ? text + " Try another word, or the index from A to Z." : "Nothing found for “" + query + "”.";
    if (!missing.length) return "";
    var used = found.words.filter((w) => !found.missing.includes(w) && !found.similar.includes(w)).map((w) => (found.corrected.find((c) => c[0] === w) || [w, w])[1]);
    return text + " Results for " + used.concat(found.similar.length ? "similar words" : []).join(" ") + ".";
  }

  // grouped combines up to three results from the same page.
  function grouped(results) {
    var out = [], pages = new Map();
    results.forEach((r) => {
      var first = pages.get(r.page);
      if (!first || r.tier < 2) {
        out.push({ first: r, more: [] });
        if (!first) pages.set(r.page, out[out.length - 1]);
      } else if (first.more.length < 2 && r.kind !== "v") first.more.push(r);
    });
    return out;
  }

  function attach(form) {
    var input = form.querySelector("input"), inPlace = !form.closest("dialog");
    var status = inPlace && document.querySelector("main [role=status]") || make("p", { class: "said", role: "status" });
    var list = inPlace && document.querySelector("main .results") || make("ol", { class: "results" });
    if (!list.isConnected) form.after(status, list);
    status.hidden = true;
    var turn = 0;

    async function search() {
      var mine = ++turn, query = input.value.trim();
      if (inPlace && document.querySelector("main .results")) {
        try { history.replaceState(null, "", query ? "?q=" + encodeURIComponent(query) : location.pathname); } catch (_) { /* not from disk */ }
      }
      try {
        var found = await api.find(query), words = found.words.flatMap(api.partsOf).concat(found.corrected.map((c) => c[1]));
        var some = await api.describe(found.slice(0, 3 * step));
        if (mine !== turn) return;
        list.replaceChildren(...grouped(some).slice(0, inPlace ? 2 * step : step - 4).map((g) => entry(g.first, words, g.more)));
        status.textContent = query[1] ? said(query, found) : "";
      } catch (_) {
        if (mine === turn) status.textContent = "A part of the index can't be loaded. The index from A to Z lists everything by name.";
      }
      status.hidden = !status.textContent;
    }

    input.addEventListener("input", search);
    form.addEventListener("submit", (e) => {
      var first = list.querySelector("h2 a");
      e.preventDefault();
      if (first) first.click();
    });
    // Arrow keys move between the search box and the results.
    (inPlace ? document : form.closest("dialog")).addEventListener("keydown", (e) => {
      if (e.key !== "ArrowDown" && e.key !== "ArrowUp") return;
      var stops = [input, ...list.querySelectorAll("h2 a")], at = stops.indexOf(document.activeElement);
      if (at < 0) return;
      e.preventDefault();
      stops[Math.max(0, Math.min(stops.length - 1, at + (e.key === "ArrowDown" ? 1 : -1)))].focus();
    });
    api.directory().catch(() => {});
    if (inPlace) input.value = new URLSearchParams(location.search).get("q") || "";
    if (input.value) search();
  }

  document.querySelectorAll(".searchform").forEach((form) => {
    if (form.closest("dialog") || document.querySelector("main .results")) attach(form);
  });
})();

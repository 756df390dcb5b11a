// Search ranking. The interface is in box.js, and package site/search builds and documents the index. Go and
// JavaScript split words by the same rules, and share their test cases. Shards are loaded as script elements,
// so the search works from disk.
(() => {
  "use strict";
  var base = document.currentScript.src.replace(/[^\/]*$/, "search/");
  var root = base.replace(/assets\/search\/$/, "");
  var texts = {}, loads = {}, decoded = {};
  var api = window.atelierSearch = (name, text) => { texts[name] = text; };

  function load(name) {
    return loads[name] || (loads[name] = new Promise((done, failed) => {
      var s = document.createElement("script");
      s.src = base + name + ".js";
      s.onload = () => { done(texts[name]); };
      s.onerror = () => { delete loads[name]; failed(new Error(name)); };
      document.head.append(s);
    }));
  }

  // Words.

  function fold(text) {
    return Array.from(text.normalize("NFC"), (c) => String.fromCodePoint(c.toLowerCase().codePointAt(0))).join("");
  }
  function wordsOf(text) { return fold(text).match(/[\p{L}\p{M}\p{N}]+(?:[-_.:\/][\p{L}\p{M}\p{N}]+)*/gu) || []; }
  function unique(list) { return Array.from(new Set(list)); }
  function isCode(word) { return /^([pc]|\p{L}+-)[0-9]+$/u.test(word); }
  function size(word) { return Array.from(word).length; }

  // Letters of scripts that put no spaces between words.
  var unspaced = /([\u0e00-\u109f\u1780-\u17ff\u2e80-\u9fff\uf900-\ufaff\u{20000}-\u{3ffff}]+)/u;
  function partsOf(word) {
    return word.split(/[-_.:\/]/).flatMap((piece) => piece.split(unspaced)).filter(Boolean).flatMap((run) => {
      var letters = Array.from(run);
      return letters[1] && unspaced.test(run) ? letters.slice(1).map((c, i) => letters[i] + c) : run;
    });
  }

  // The first three patterns match evolve/evolution, compatible/compatibility, and idempotent/idempotency. Other
  // words lose a suffix only if a vowel and another letter remain, so "string" and "need" don't change.
  var ending = /^(?:([a-z]*ol)(?:ve[sd]?|ving|utions?)|([a-z]+[ai]b)(?:l(?:es?|y)|ility)|([a-z]{3,}[ae]n)(?:t(?:s|ed|ing|ly)?|c(?:y|e[sd]?|ing))|([a-z]*?[aeiouy][a-z]+?)(?:e[sd]?|s|e?ing|ion(?:s|ed|ing)?)?)$/;
  function stem(word) {
    var s = word.replace(/([a-z]{3})ie[sd]?$/, "$1y").replace(ending, "$1$2$3$4").replace(/(..)([bdgmnprst])\2$|(....l)l$/, "$1$2$3");
    return s.length < 3 || /[^a-z]/.test(word) ? word : s;
  }
  function rootOf(word) { return stem(word).replace(/(...)y$/, "$1"); }

  // Decoding.

  // reader reads numbers as bits.go writes them.
  function reader(text) {
    var at = 0, left = 0, c;
    function bits(n) {
      var value = 0;
      for (; n > 0; n--) {
        if (!left) {
          c = text.charCodeAt(at++);
          c -= c > 92 ? 36 : 35;
          left = 6;
        }
        value = value << 1 | c >> --left & 1;
      }
      return value;
    }
    function gamma() {
      var n = 0;
      while (!bits(1)) n++;
      return 1 << n | bits(n);
    }
    function below(n) {
      var size = 32 - Math.clz32(n - 1), short = (1 << size) - n;
      if (!size) return 0;
      var value = bits(size - 1);
      return value < short ? value : (value << 1 | bits(1)) - short;
    }
    function list(n, high, low = 0) {
      if (!n) return [];
      var middle = n >> 1, first = low + middle, last = high - (n - 1 - middle);
      var value = first + (last > first ? below(last - first + 1) : 0);
      return list(middle, value - 1, low).concat(value, list(n - middle - 1, high, value + 1));
    }
    return { bits: bits, gamma: gamma, below: below, list: list };
  }

  function split(text) {
    var cut = text.indexOf("~"), before = "";
    var terms = (text.slice(0, cut).match(/[A-Z][^A-Z]*/g) || []).map((t) => {
      return before = before.slice(0, t.charCodeAt(0) - 65) + t.slice(1);
    });
    return { terms: terms, bits: reader(text.slice(cut + 1)) };
  }

  var lengths = 8, classOf = [3, 3, 2, 1, 0];
  var dir;
  async function directory() {
    if (dir) return dir;
    var lines = (await load("index")).split("\n"), r = reader(lines[1]);
    var d = { firsts: lines[0] ? lines[0].split(" ") : [], impacts: [], limits: [0], units: [], pages: [], synonyms: new Map() };
    d.perShard = r.gamma();
    var n = r.gamma() - 1;
    d.rows = r.gamma() - 1;
    for (var i = 0; i < classOf.length * lengths; i++) d.impacts.push(r.bits(7));
    for (var heaviest = r.gamma() - 1; heaviest > 0; heaviest--) d.limits.push(r.gamma() - 1);
    lines[2].split(";").forEach((line) => {
      var [said, meant] = line.split(":");
      if (meant) d.synonyms.set(stem(said), meant.split(",").map((words) => words.split(" ")));
    });
    var place = "";
    lines.slice(3).forEach((line) => {
      var cells = line.split("\t");
      if (cells[0]) d.pages.push({ url: cells[0], title: cells[1], place: place });
      else place = cells[1];
    });
    for (var page = 0; d.units.length < n;) {
      page = (page + r.gamma() - 1) % d.pages.length;
      d.units.push({ page: page, length: r.bits(3), parts: r.gamma() - 1 });
    }
    return dir = d;
  }

  function shardOf(term) {
    var low = 0, high = dir.firsts.length;
    while (low < high) {
      var middle = low + high >> 1;
      if (dir.firsts[middle] <= term) low = middle + 1; else high = middle;
    }
    return low - 1;
  }

  // weightOf returns the weight of a term that occurs in n units.
  function weightOf(n) {
    var weight = 1;
    while (n <= dir.limits[weight + 1]) weight++;
    return weight;
  }

  // decode returns the posting lists of a shard, by term.
  function decode(text) {
    var s = split(text), r = s.bits;
    return new Map(s.terms.map((term) => {
      var n = r.gamma(), list = { units: r.list(n, dir.units.length - 1), grades: new Array(n).fill(0), weight: weightOf(n) };
      r.list(r.below(n + 1), n - 1).forEach((i) => {
        var g = 1;
        while (g < classOf.length - 1 && r.bits(1)) g++;
        list.grades[i] = g;
      });
      return [term, list];
    }));
  }

  // shards calls visit for each shard that can contain terms with a prefix.
  function shards(start, visit) {
    for (var i = Math.max(0, shardOf(start)); i <= shardOf(start + "\uffff"); i++) visit(i);
  }

  // need loads the shards for words. It loads exact matches first, to learn whether a short word exists, and
  // then completions and inflections.
  async function need(words, alone) {
    for (var all of [false, true]) {
      var wanted = [];
      words.forEach((word) => {
        if (!all) wanted.push(shardOf(word));
        else if (isPrefix(word, alone)) shards(rootOf(word), (i) => { wanted.push(i); });
      });
      await Promise.all(unique(wanted).map(async (i) => {
        if (i >= 0 && !decoded[i]) decoded[i] = decode(await load("t" + i));
      }));
    }
  }

  function listOf(word) { return (decoded[shardOf(word)] || new Map()).get(word); }

  // Ranking.

  var exactID = 0, exactTitle = 1, others = 2;

  function add(out, unit, fit, score) {
    var old = out.get(unit);
    out.set(unit, old ? { fit: Math.min(fit, old.fit), score: Math.max(score, old.score) } : { fit: fit, score: score });
  }

  // Matches are weighted in eighths: 8 for the exact word, 7 for an inflection, and 4 for a completion. The fit
  // is 0 for the title, 1 for headings, and 2 for the text.
  function addList(out, list, weight, eighths) {
    list.units.forEach((unit, i) => {
      var g = list.grades[i], c = classOf[g];
      add(out, unit, c < 2 && eighths > 4 ? 0 : c < 3 ? 1 : 2, weight * dir.impacts[g * lengths + dir.units[unit].length] * eighths >> 3);
    });
  }

  function isPrefix(word, alone) {
    var n = size(word);
    return !isCode(word) && (n > 2 || unspaced.test(word[0]) || n > 1 && (alone || !listOf(word)));
  }

  function matchTerm(word, alone) {
    var out = new Map(), own = listOf(word), from = rootOf(word);
    if (own) addList(out, own, own.weight, 8);
    if (isPrefix(word, alone)) shards(from, (i) => {
      (decoded[i] || []).forEach((list, term) => {
        if (term === word || !term.startsWith(from)) return;
        if (stem(term) === stem(word)) addList(out, list, own ? Math.min(own.weight, list.weight) : list.weight, 7);
        else if (term.startsWith(word)) addList(out, list, list.weight, 4);
      });
    });
    return out;
  }

  // together finds the units that contain all words, with the worst fit and the total score.
  function together(words) {
    return words.map((word) => matchTerm(word)).reduce((all, found) => {
      var both = new Map();
      all.forEach((a, unit) => {
        var b = found.get(unit);
        if (b) both.set(unit, { fit: Math.max(a.fit, b.fit), score: a.score + b.score });
      });
      return both;
    });
  }

  // otherWays returns the alternatives to a word, each as a list. These are synonyms, and the halves of an
  // unknown word, such as "time zones" for "timezones".
  function otherWays(word) {
    var ways = (dir.synonyms.get(stem(word)) || []).slice(), letters = Array.from(word);
    if (!isCode(word) && !listOf(word)) {
      for (var i = 4; i <= letters.length - 4; i++) ways.push([letters.slice(0, i).join(""), letters.slice(i).join("")]);
    }
    return ways;
  }

  // addOther adds the units that match an alternative, with a lower score.
  function addOther(out, words) {
    together(words).forEach((m, unit) => { add(out, unit, Math.max(m.fit, 1), Math.round(m.score * .6 / words.length)); });
  }

  function match(word, alone) {
    var out = matchTerm(word, alone), parts = unique(partsOf(word));
    if (isCode(word)) return out;
    if (parts[0] !== word) together(parts).forEach((m, unit) => { add(out, unit, m.fit, m.score); });
    otherWays(word).forEach((words) => {
      // The first half must be a whole word. Otherwise, a typo such as "backpresure" matches "backpre" and "sure".
      if (words.join("") !== word || listOf(words[0])) addOther(out, words);
    });
    return out;
  }

  // joined calls visit with each compound of up to four adjacent words, and their positions.
  function joined(words, visit) {
    words.forEach((_, i) => {
      for (var j = i + 2; j <= i + 4 && words[j - 1]; j++) visit(words.slice(i, j).join("-"), i, j);
    });
  }

  function idForms(words) {
    var out = [words.join("/")];
    if (words.length === 2 && isCode(words[0])) out.push(words[1] + "/" + words[0]);
    return out;
  }
  function firstOf(words, i) { return words[1 - i] + "/" + Array.from(words[i])[0] + "1"; }

  function absentCode(words) {
    return words.some((word, i) => {
      return isCode(word) && (!listOf(word) || words.length === 2 && listOf(firstOf(words, i)));
    });
  }

  // find ranks the units for a query. Each result has a tier, a score, and an index. The list also records which
  // words were searched, missing, matched only by similar words, or corrected.
  async function find(query) {
    var words = unique(wordsOf(query)), out = Object.assign([], { words: words, missing: [], similar: [], corrected: [] });
    if (!words.length) return out;
    await directory();
    var wanted = words.concat(idForms(words));
    joined(words, (term) => { wanted.push(term, ...(dir.synonyms.get(term) || []).flat()); });
    words.forEach((word, i) => {
      if (!isCode(word)) wanted = wanted.concat(partsOf(word));
      else if (words.length === 2) wanted.push(firstOf(words, i));
    });
    await need(wanted, !words[1]);
    await need(words.flatMap(otherWays).flat());
    var ids = new Set();
    idForms(words).forEach((id) => {
      var list = listOf(id);
      if (list) list.units.forEach((unit, i) => { if (!classOf[list.grades[i]]) ids.add(unit); });
    });
    if (!ids.size && absentCode(words)) return out;
    var found = words.map((word) => match(word, !words[1]));
    out.similar = words.filter((word, i) => found[i].size && !matchTerm(word, !words[1]).size && partsOf(word)[0] === word);
    joined(words, (term, i, j) => {
      var list = listOf(term);
      found.slice(i, j).forEach((m) => {
        if (list) addList(m, list, list.weight, 8);
        (dir.synonyms.get(term) || []).forEach((other) => { addOther(m, other); });
      });
    });
    await correctAll(out, found);
    rank(out, found, ids);
    return out;
  }

  // correctAll corrects unknown words and records the corrections. One wrong letter in a long word is probably a
  // typo, but a short word may just be missing from the corpus. Less certain corrections apply only if nothing
  // else matched.
  async function correctAll(out, found) {
    var none = !found.some((m) => m.size);
    for (var i = 0; i < found.length; i++) {
      if (found[i].size) continue;
      var word = out.words[i];
      var meant = await correct(word);
      if (meant && (none || size(word) >= 7 * meant.wrong)) {
        await need(partsOf(meant.word).concat(meant.word));
        found[i] = match(meant.word);
        out.corrected.push([word, meant.word]);
      } else if (!small.has(word)) out.missing.push(word);
    }
  }

  function compare(a, b) { return a.tier - b.tier || b.score - a.score || a.index - b.index; }

  // Stop words.
  var small = new Set(("a an the of in on at to for from by with and or vs versus as is are am be been was were do does did can could should would will may might must " +
    "how what why when where which who my our your their we i you it its he she they this that these those there not no too very any some all each every " +
    "get gets got getting use used uses using make makes made after before during than then into onto out off up down one also just still").split(" "));

  // rank appends the matches to out: ids first, then exact titles, then the rest by score. The score is the sum
  // of the word weights, reduced for missing words. A word elsewhere on the page gets partial credit. Table
  // rows, registers, and the roadmap count about half, because they mention topics without explaining them.
  function rank(out, found, ids) {
    var words = out.words, pages = new Map(), units = new Set(ids), all = 0;
    var parts = unique(words.filter((word) => !isCode(word)).flatMap(partsOf)).length;
    var asks = words.map((word, i) => found[i].size && !small.has(word));
    if (!asks.some(Boolean)) asks = found.map((m) => m.size);
    var most = found.map((matches, i) => {
      var best = 0;
      if (asks[i]) matches.forEach((m, unit) => {
        var page = dir.units[unit].page;
        if (!pages.has(page)) pages.set(page, []);
        best = Math.max(best, m.score);
        pages.get(page)[i] = Math.max(pages.get(page)[i] || 0, m.score);
        units.add(unit);
      });
      all += best;
      return best;
    });
    units.forEach((unit) => {
      var u = dir.units[unit], page = pages.get(u.page) || [], score = 0, covered = 0, whole = parts === u.parts;
      found.forEach((matches, i) => {
        var m = matches.get(unit);
        whole = whole && m && !m.fit;
        if (m && asks[i]) {
          score += m.score;
          covered += most[i];
        } else if (page[i]) {
          score += page[i] * .3;
          covered += most[i] / 2;
        }
      });
      if (words[1]) score *= Math.pow(covered / all, .7);
      score *= (unit < dir.rows ? 1 : .55) * (dir.pages[u.page].place ? 1 : .5);
      out.push({ index: unit, tier: ids.has(unit) ? exactID : whole ? exactTitle : others, score: Math.round(score) });
    });
    out.sort(compare);
  }

  // correct returns the likely correction for a misspelled word, and the number of wrong letters.
  async function correct(word) {
    var letters = Array.from(word), most = letters.length < 8 ? 1 : 2;
    if (letters.length < 5 || !/^\p{L}+$/u.test(word)) return null;
    var s = decoded.spelling;
    if (!s) {
      s = decoded.spelling = split(await load("spelling"));
      s.counts = s.terms.map(() => s.bits.gamma());
    }
    var best = "", order;
    s.terms.forEach((term, i) => {
      var other = Array.from(term), e = edits(letters, other, most), same = 0, weight = weightOf(s.counts[i]);
      if (e > most) return;
      while (same < letters.length && letters[same] === other[same]) same++;
      if (!order || (e - order[0] || order[1] - same || weight - order[2]) < 0) {
        best = term;
        order = [e, same, weight];
      }
    });
    return order ? { word: best, wrong: order[0] } : null;
  }

  function edits(a, b, most) {
    if (Math.abs(a.length - b.length) > most) return most + 1;
    var before, row = Array.from({ length: b.length + 1 }, (_, j) => j);
    for (var i = 0; i < a.length; i++) {
      var next = [i + 1];
      for (var j = 0; j < b.length; j++) {
        var n = row[j];
        if (a[i] !== b[j]) {
          n = 1 + Math.min(row[j], row[j + 1], next[j]);
          if (i && j && a[i] === b[j - 1] && a[i - 1] === b[j]) n = Math.min(n, before[j - 1] + 1);
        }
        next.push(n);
      }
      if (Math.min.apply(null, next) > most) return most + 1;
      before = row;
      row = next;
    }
    return Math.min(row[b.length], most + 1);
  }

  // The content of the results.

  async function describe(results) {
    await Promise.all(results.map(async (r) => {
      var d = dir.units[r.index], shard = Math.floor(r.index / dir.perShard);
      var line = (await load("u" + shard)).split("\n")[r.index % dir.perShard], cells = line.slice(1).split("\t");
      r.kind = line[0];
      r.label = cells[0];
      r.excerpt = cells[1] || "";
      r.strip = r.kind === "p" && cells[3];
      r.where = r.kind === "a" && cells[3] || "";
      r.page = dir.pages[d.page];
      r.url = address(r, cells[2]);
    }));
    return results;
  }

  function address(r, given) {
    var kind = r.kind, first = r.label.toLowerCase().split(" ")[0], page = r.page.url, a;
    if (kind === "v" && /^\d+$/.test(given)) a = "#a-violation-" + given;
    else if (given !== undefined && given !== ".") a = given;
    else if (kind === "d") a = "";
    else if (kind === "p" || kind === "c") a = first + ".html";
    else if (kind === "a" || kind === "i") a = "#" + first;
    else a = "#" + fold(r.label).replace(/[^\p{L}\p{M}\p{N} _-]/gu, "").replace(/ /g, "-");
    return a && a[0] !== "#" ? (page.replace(/[^\/]*$/, "") + a).replace(/[^\/]+\/\.\.\//g, "") : page + a;
  }

  Object.assign(api, { words: wordsOf, partsOf: partsOf, stem: stem, fold: fold, find: find, describe: describe, directory: directory, root: root });
})();

// Turns the items of the checklist page into review comments in Markdown, for checklist.js.
const comments = (() => {
  "use strict";
  const $ = (selector, from = document) => from.querySelector(selector);
  const all = (selector, from = document) => [...from.querySelectorAll(selector)];
  const count = (n, word) => `${n} ${word}${n === 1 ? "" : "s"}`;

  // A site that is opened from disk or in a preview has no address that the author of the change can open.
  // Its comments link to the published site or to the repository, if one of them is known.
  const published = $("link[rel=canonical]")?.href;
  const isLocal = !published && /^(|localhost|127\.0\.0\.1|\[::1\])$/.test(location.hostname);
  const linksAreLocal = isLocal && !$("[data-source-url]");

  function absoluteURL(item) {
    if (isLocal && item.dataset.sourceUrl) return item.dataset.sourceUrl;
    const relative = $("a.source", item).getAttribute("href");
    return new URL(relative, published || location.href).href;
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
    const place = linksAreLocal ? `, ${codeSpan(item.dataset.source)}` : "";
    return `([${label}](${url})${place})`;
  }

  // rule returns a principle with its lead, in the shape that it has in every checklist.
  function rule(check) {
    const title = `**${markdown($(".check-head b", check))}**`;
    if (!check.dataset.id) return `${title} in ${markdown($("h2", check.closest(".checks")))}`;
    const label = markdown($("a.source", check));
    const name = `${title} ${citation(check, label)}`;
    const lead = all(":scope > :is(.check-lead, .text)", check).map((part) => markdown(part).trim());
    return lead.length ? `${name}: ${lead.join("\n")}` : name;
  }

  function violation(row) {
    return `${markdown(row.firstElementChild)} ${citation(row, codeSpan(row.dataset.id))}`;
  }

  // forItem returns the comment for one principle or violation.
  function forItem(item, note) {
    const check = item.closest(".check");
    const paragraphs = [];
    if (item !== check) paragraphs.push(violation(item));
    if (check.dataset.id) paragraphs.push(`This breaks ${rule(check)}`);
    if (note.trim()) paragraphs.push(note.trim());
    return escapeStart(paragraphs.join("\n\n"));
  }

  // listItem returns a check with the violations that were found. The note is the reviewer's own Markdown.
  function listItem(marker, { element, rows, note }) {
    const paragraphs = [escapeStart(rule(element))];
    for (const row of rows) paragraphs.push(`Found: ${violation(row)}`);
    if (note.trim()) paragraphs.push(note.trim());
    return joinItem(marker, paragraphs);
  }

  function orphanItem({ title, mark, note }) {
    const name = `**${escape(title)}**${mark === "breached" ? " (breached)" : ""}`;
    return joinItem("- ", [name, note.trim()].filter(Boolean));
  }

  function joinItem(marker, paragraphs) {
    const indentation = " ".repeat(marker.length);
    return marker + paragraphs.join("\n\n").replace(/\n(?=.)/g, `\n${indentation}`);
  }

  // forReview returns the comment for a whole review. Remarks are the notes on checks that aren't findings.
  function forReview({ domains, marked, inapplicable, findings, remarks, orphans }) {
    const scope = `${count(marked, "principle")} (${escape(domains.join(", "))})`;
    const result = findings.length ? count(findings.length, "finding") : "no findings";
    const paragraphs = domains.length ? [`I checked this change against ${scope}, and have ${result}.`] : [];
    if (inapplicable) paragraphs[0] += ` Of these principles, ${inapplicable} did not apply.`;
    for (const [index, finding] of findings.entries()) paragraphs.push(listItem(`${index + 1}. `, finding));
    if (remarks.length) paragraphs.push("Other notes:");
    for (const remark of remarks) paragraphs.push(listItem("- ", remark));
    if (orphans.length) paragraphs.push("These principles were reworded or removed during the review:");
    paragraphs.push(...orphans.map(orphanItem));
    return paragraphs.join("\n\n");
  }

  return { forItem, forReview, linksAreLocal };
})();

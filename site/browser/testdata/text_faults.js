// Evaluates to a list of the faults that appear if text has too little room: split words, text outside of its
// cell, and sticky elements behind a bar.
(() => {
  const faults = new Set();
  const isShown = (el) => el.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const range = document.createRange();
  const lines = () => [...range.getClientRects()].filter((box) => box.width > 0.5);
  const isSplit = () => lines().some((box, _, [first]) => box.top > first.top + 1);

  // An ordinary word has at most 18 letters, and isn't part of a path or an identifier.
  const ordinaryWord = /(?<![\p{L}\d_/.])\p{Script=Latin}{2,18}(?![\p{L}\d_/]|\.\p{L})/gu;

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode;
    const el = text.parentElement;
    if (!text.data.trim() || !isShown(el) || el.closest(".hidden")) continue;
    range.selectNodeContents(text);
    const boxes = lines();

    const cell = el.closest("th, td")?.getBoundingClientRect();
    const isCutOff = getComputedStyle(el).overflowX !== "visible";
    if (cell && !isCutOff && boxes.some((box) => box.left < cell.left - 1 || box.right > cell.right + 1)) {
      faults.add(`text leaves its cell: ${text.data.slice(0, 40)}`);
    }

    if (boxes.length < 2 || el.closest("pre")) continue;
    // A table can scroll, so the words of its code stay whole too.
    if (el.closest("code") && !el.closest(".table")) continue;
    for (const word of text.data.matchAll(ordinaryWord)) {
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      if (isSplit()) faults.add(`split word: ${word[0]} in ${el.outerHTML.slice(0, 80)}`);
    }
  }

  const stickyTop = (el) => {
    const style = getComputedStyle(el);
    return style.position === "sticky" && el.offsetHeight > 0 ? parseFloat(style.top) : NaN;
  };
  for (const bar of document.querySelectorAll(".bar, .toc")) {
    const end = stickyTop(bar) + bar.clientHeight;
    for (const el of document.querySelectorAll("main *")) {
      if (stickyTop(el) < end) faults.add(`<${el.localName} class="${el.className}"> sticks behind .${bar.className}`);
    }
  }
  return [...faults].slice(0, 5);
})();

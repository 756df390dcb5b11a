// Evaluates to a list of the faults that a reader would see on the page, but axe doesn't.
(() => {
  const faults = [];
  const describe = (el) => el.outerHTML.slice(0, 100);
  const isShown = (el) => el.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  // Returns the part of a box that the element and its ancestors don't cut off, or null. Content that a reader can
  // scroll to counts as shown, but it is cut off for the comparison with its neighbors.
  function visiblePart(box, el) {
    let { left, right, top, bottom } = box;
    for (let outer = el; outer !== document.body; outer = outer.parentElement) {
      const style = getComputedStyle(outer);
      if (style.clipPath !== "none") return null;
      if (style.overflowX === "visible") continue;
      const limit = outer.getBoundingClientRect();
      left = Math.max(left, limit.left);
      right = Math.min(right, limit.right);
      top = Math.max(top, limit.top);
      bottom = Math.min(bottom, limit.bottom);
    }
    return right - left > 1 && bottom - top > 1 ? { left, right, top, bottom, el } : null;
  }

  // The marks of the page are its lines of text, its icons and images, and its fields.
  const marks = [];
  const marked = new Set(); // the elements that show a mark
  function addMark(box, el) {
    if (box.width < 1 || el.closest(".skip, .drawing") || !isShown(el)) return;
    const part = visiblePart(box, el);
    if (part) marks.push(part);
    const isScrolledAway = el.closest(".table, .side") && !el.closest(".hidden");
    if (!part && !isScrolledAway) return;
    for (let outer = el; outer; outer = outer.parentElement) marked.add(outer);
  }
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    if (!texts.currentNode.data.trim()) continue;
    range.selectNodeContents(texts.currentNode);
    for (const line of range.getClientRects()) {
      // The box of a line is higher than its letters, so those of a tight heading touch.
      const letters = new DOMRect(line.x, line.y + line.height / 4, line.width, line.height / 2);
      addMark(letters, texts.currentNode.parentElement);
    }
  }
  for (const el of document.querySelectorAll("svg, img, select, input")) {
    addMark(el.getBoundingClientRect(), el);
  }

  for (const control of document.querySelectorAll("a[href]:not(.skip), button, summary")) {
    const hasDrawnIcon = control.matches("summary:empty") && getComputedStyle(control, "::after").content !== "none";
    if (isShown(control) && !marked.has(control) && !hasDrawnIcon) faults.push(`blank control: ${describe(control)}`);
  }

  const root = document.documentElement;
  if (root.scrollWidth > root.clientWidth) faults.push(`${root.scrollWidth} px is wider than the page`);

  marks.sort((a, b) => a.top - b.top);
  for (const [i, a] of marks.entries()) {
    for (let j = i + 1; j < marks.length && marks[j].top < a.bottom - 1; j++) {
      const b = marks[j];
      const shared = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      if (shared > 2 && a.el !== b.el) faults.push(`${describe(a.el)} overlaps ${describe(b.el)}`);
    }
  }
  return faults.slice(0, 5);
})();

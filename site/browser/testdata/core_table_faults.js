// Evaluates to a list of the faults of the matrix and the coverage table.
(() => {
  const faults = new Set();
  const box = (el) => el.getBoundingClientRect();
  const middle = (el) => box(el).left + box(el).width / 2;
  const range = document.createRange();

  for (const table of document.querySelectorAll(".matrix, .heat")) {
    const heads = [...table.tHead.rows[0].cells].slice(-8);
    const end = Math.min(box(table.parentElement).right, document.documentElement.clientWidth);
    if (heads.some((head) => box(head).right > end + 1)) faults.add("a core principle is out of view");
    const names = [...table.tHead.querySelectorAll("span")];
    if (names.some((name) => name.scrollWidth > name.clientWidth + 1 || name.scrollHeight > name.clientHeight + 1)) {
      faults.add("the name of a core principle is cut off");
    }

    for (const title of table.querySelectorAll("[scope=row]")) {
      const cells = [...title.parentElement.cells].slice(-8);
      if (cells.some((cell, i) => Math.abs(middle(cell) - middle(heads[i])) > 1)) {
        faults.add("a cell isn't below its core principle");
      }
      if (!table.matches(".matrix")) continue;
      if (box(title).width < 0.4 * box(table).width) faults.add("the titles have less than 40% of the matrix");
      range.selectNodeContents(title);
      const hasOwnLine = box(title).bottom <= box(cells[0]).top + 1;
      if (!hasOwnLine && box(cells[0]).left - box(range).right < 16) faults.add("a title is too close to the marks");
    }
  }

  const matrix = document.querySelector(".matrix");
  if (matrix) {
    document.body.style.paddingBottom = "100vh"; // lets the matrix scroll to the top of any window
    scrollBy(0, box(matrix).top + 50);
    const barsEnd = Math.max(...[...document.querySelectorAll(".bar, .toc")].map((bar) => box(bar).bottom));
    const gap = box(matrix.querySelector("thead th:last-child")).top - barsEnd;
    if (Math.abs(gap) > 2) faults.add(`the head of the matrix is ${Math.round(gap)} px from the end of the bars`);
    document.body.style.paddingBottom = "";
    scrollTo(0, 0);
  }
  return [...faults];
})();

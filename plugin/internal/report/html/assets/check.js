(() => {
  "use strict";
  const table = document.getElementById("affected-table");
  const body = table.tBodies[0], heads = [...table.tHead.rows[0].cells];
  const collator = new Intl.Collator("en", { numeric: true });
  const sort = (head, column) => {
    const numeric = head.classList.contains("number"), current = head.getAttribute("aria-sort");
    const descending = current ? current === "ascending" : numeric;
    const rows = [...body.rows].map(row => [row.cells[column].dataset.value ?? row.cells[column].textContent, row]);
    rows.sort((a, b) => (descending ? -1 : 1) * collator.compare(a[0], b[0]));
    heads.forEach(h => h.removeAttribute("aria-sort"));
    head.setAttribute("aria-sort", descending ? "descending" : "ascending");
    body.replaceChildren();
    rows.forEach(pair => body.append(pair[1]));
  };
  // The buttons are made here, so that a page without scripts has none that do nothing.
  heads.forEach((head, column) => {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = head.textContent;
    button.addEventListener("click", () => sort(head, column));
    head.replaceChildren(button);
  });
})();

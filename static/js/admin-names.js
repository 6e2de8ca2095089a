/* Boxes that Django's own scripts draw are read out by the name of their field, also while nothing is chosen. */
"use strict";
(() => {
  const name = root => {
    for (const field of root.querySelectorAll("select.select2-hidden-accessible")) {
      const label = document.querySelector(`label[for="${CSS.escape(field.id)}"]`);
      const box = field.nextElementSibling?.querySelector("[role=combobox]");
      if (!label || !box) continue;
      label.id ||= `${field.id}_label`;
      const chosen = box.querySelector("[role=textbox]");
      box.setAttribute("aria-labelledby", chosen ? `${label.id} ${chosen.id}` : label.id);
      chosen?.setAttribute("aria-labelledby", label.id);
      box.querySelector("input[type=search]")?.setAttribute("aria-labelledby", label.id);
    }
    for (const sign of root.querySelectorAll(".help-tooltip[aria-label]")) sign.setAttribute("role", "img");
  };
  const later = root => setTimeout(name, 0, root);  // once Django's scripts have drawn them
  window.addEventListener("load", () => later(document));
  document.addEventListener("formset:added", ({target}) => later(target));
})();

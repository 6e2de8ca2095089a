/* The plan editor: adds rows without a reload, and regroups the review when a correction is sent to the council. */
"use strict";
(() => {
  for (const button of document.querySelectorAll("#plan-form button[name=add]")) {
    button.addEventListener("click", event => {
      event.preventDefault();
      const section = button.closest("section");
      const template = section.querySelector("template");
      const total = section.querySelector("[name$=TOTAL_FORMS]");
      template.parentElement.insertAdjacentHTML("beforeend", template.innerHTML.replaceAll("__prefix__", total.value));
      total.value = Number(total.value) + 1;
      for (const part of section.querySelectorAll("thead, .weight-sum")) part.hidden = false;
      const row = template.parentElement.lastElementChild;
      row.dispatchEvent(new CustomEvent("formset:added", {bubbles: true}));
      row.querySelector("input, select").focus();
    });
  }

  const routes = "[name=review-meaning], [name=review-paper], [name=review-earlier]";
  for (const box of document.querySelectorAll(`#review-form :is(${routes})`)) {
    box.addEventListener("change", () => box.form.submit());
  }
})();

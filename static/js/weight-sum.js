/* Sums of weights while they are typed: each line names its boxes. Without script they are right after every save. */
"use strict";
window.addEventListener("DOMContentLoaded", () => {
  const lines = [...document.querySelectorAll(".weight-sum[data-boxes]")];
  const persian = document.documentElement.lang === "fa";

  const latin = text => text
    .replace(/[۰-۹]/g, digit => digit.charCodeAt(0) - 0x6f0)
    .replace(/[٠-٩]/g, digit => digit.charCodeAt(0) - 0x660)
    .replace(/[٫/]|[,،](?=\d\d?$)/, ".").replace(/[٬%٪\s]/g, "");
  const shown = hundredths => {
    if (Number.isNaN(hundredths)) return "—";
    const text = (hundredths / 100).toFixed(2);
    return persian ? text.replace(".", "٫").replace(/\d/g, digit => "۰۱۲۳۴۵۶۷۸۹"[digit]) : text;
  };
  const hundredths = text => Math.round(Number(latin(text)) * 100);
  const isRemoved = box => ["DELETE", "remove"].some(word =>
    document.querySelector(`[name="${box.name.replace(/weight$/, word)}"]:checked`));
  const counts = box => !box.name.includes("__prefix__") && !isRemoved(box);
  const planCount = () => document.querySelectorAll("tbody .weight").length;
  const add = weights => weights.reduce((all, weight) => all + weight, 0);
  const isBlank = box => box.placeholder && !box.value.trim();

  /* In hundredths, by the rule of fitted() in actionplans/domain/shares.py. count includes the fixed rows. */
  const fitted = (boxes, fixed, count) => {
    const typed = add(boxes.map(box => hundredths(box.value)));
    const blanks = boxes.filter(isBlank).length;
    const left = 10000 - fixed - typed;
    const share = left >= blanks ? left / (blanks || 1) : 10000 / count;
    const excess = share * blanks - left;
    const scale = blanks && excess > 0 && excess < typed ? 1 - excess / typed : 1;
    return boxes.map(box => isBlank(box) ? share : hundredths(box.value) * scale);
  };

  /* The planning page: what each plan would be adopted with. The saved figures are exact, so they stay until an edit. */
  const showAdopted = () => {
    const figures = [...document.querySelectorAll("[data-adopted]")];
    if (!figures.length) return;
    const boxes = figures.map(figure => figure.closest("td").querySelector("[name$=-weight]"));
    const isEdited = boxes.some(box => box.value !== box.defaultValue);
    const weights = fitted(boxes, hundredths(boxes[0].form.dataset.fixed), planCount());
    figures.forEach((figure, place) => {
      figure.dataset.saved ??= figure.textContent;
      figure.textContent = isEdited ? shown(Number.isNaN(add(weights)) ? NaN : weights[place]) : figure.dataset.saved;
    });
  };

  const sum = () => {
    showAdopted();
    for (const line of lines) {
      const boxes = [...document.querySelectorAll(line.dataset.boxes)];
      if (!boxes.length) continue;
      const counted = boxes.filter(counts);
      const fixed = hundredths(line.dataset.fixed);
      const total = Math.round(fixed + add(fitted(counted, fixed, planCount() || counted.length)));
      line.querySelector("output").textContent = shown(total);
      line.classList.toggle("off", total !== 10000);
      line.querySelector("span").textContent = total === 10000 ? line.dataset.right : line.dataset.off;
    }
  };

  document.addEventListener("input", sum);
  document.addEventListener("change", sum);
  document.addEventListener("formset:added", sum);
  document.addEventListener("formset:removed", sum);
  sum();
});

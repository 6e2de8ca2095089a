/* The desks work as plain forms; this only makes them faster. Keys are read by event.code, so they work in the Persian layout. */
"use strict";
(() => {
  const form = document.querySelector("#desk, #one-file")?.closest("form");
  if (!form) return;
  const ROW = ".report[id]";
  const persian = document.documentElement.lang === "fa";
  const digits = text => persian ? String(text).replace(/\d/g, digit => "۰۱۲۳۴۵۶۷۸۹"[digit]) : String(text);
  const figure = text => {
    const latin = text.replace(/[۰-۹]/g, c => c.charCodeAt(0) - 0x6f0).replace(/[٠-٩]/g, c => c.charCodeAt(0) - 0x660);
    const value = latin.replace(/[٫/]|[,،](?=\d\d?$)/, ".").replace(/[%٪\s]/g, "");
    return value === "" || isNaN(value) ? null : Number(value);
  };
  const typing = target => target.matches("textarea, select, input:not([type=radio], [type=checkbox])");

  document.getElementById("errors")?.focus();

  form.addEventListener("submit", () => {
    for (const box of form.querySelectorAll("input[type=file]")) box.disabled = box.files.length === 0;
  });
  window.addEventListener("pageshow", () => {
    for (const box of form.querySelectorAll("input[type=file]")) box.disabled = false;
  });

  if (form.dataset.desk === "progress") progress();

  function progress() {
    const boxes = [...form.querySelectorAll("input.num")];
    const tally = document.getElementById("tally");
    if (!tally) return;  /* no row fits the choice */

    /* plan-progress.js opens what a figure asks for. */
    const look = box => box.closest(ROW).dispatchEvent(new CustomEvent("figure", {bubbles: true, detail: figure(box.value)}));
    const count = () => {
      const rows = boxes.filter(box => box.value.trim() || box.closest(ROW).querySelector("[name$=-same]:checked")).length;
      tally.textContent = rows ? tally.dataset.typed.replace("{n}", digits(rows)) : tally.dataset.none;
    };
    const go = (box, step) => {
      const shown = boxes.filter(one => one.offsetParent && !one.closest("details:not([open])"));
      const next = shown[shown.indexOf(box) + step];
      next?.focus();
      next?.select();
    };

    form.addEventListener("keydown", event => {
      const box = event.target;
      if ((event.ctrlKey || event.metaKey) && event.code === "KeyS") {
        event.preventDefault();
        form.querySelector(".btn[value=save]").click();
        return;
      }
      if (!boxes.includes(box) || event.ctrlKey || event.altKey || event.metaKey || event.isComposing) return;
      const same = box.closest(ROW).querySelector("[name$=-same]");
      if (["Enter", "NumpadEnter", "ArrowDown"].includes(event.code)) go(box, 1);
      else if (event.code === "ArrowUp") go(box, -1);
      else if (same && (event.key === "=" || event.code === "Equal")) {
        box.value = "";
        same.checked = !same.checked;
        look(box);
        count();
        if (same.checked) go(box, 1);
      } else return;
      event.preventDefault();
    });
    /* From a row on to the next figure; from anywhere else to the first activity that is open. */
    document.addEventListener("keydown", event => {
      if (!(event.ctrlKey || event.metaKey) || !["Enter", "NumpadEnter"].includes(event.code)) return;
      event.preventDefault();
      const row = event.target.closest?.(ROW);
      if (row) go(row.querySelector("input.num"), 1);
      else boxes[0]?.focus();
    });
    form.addEventListener("input", event => {
      const box = event.target;
      if (boxes.includes(box)) {
        const same = box.closest(ROW).querySelector("[name$=-same]");
        if (same && box.value.trim()) same.checked = false;
        look(box);
      } else if (box.matches("[name$=-same]")) {
        const value = box.closest(ROW).querySelector("input.num");
        if (box.checked) value.value = "";
        look(value);
      }
      count();
    });
    boxes.forEach(box => look(box));
    count();
  }
})();

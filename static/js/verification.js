/* The verification page: counts, selecting without a reload, and keys. event.code also works in the Persian layout. */
(() => {
  const CHOICES = { Digit1: "v", Digit2: "o", Digit3: "r", Numpad1: "v", Numpad2: "o", Numpad3: "r" };
  const form = document.getElementById("desk");
  const tally = document.getElementById("tally");
  const selectAll = document.getElementById("unflagged");
  const reports = [...form.querySelectorAll(".report")];
  const shown = (number) => number.toLocaleString(document.documentElement.lang);
  const isDecided = (report) => Boolean(report.querySelector(":checked")?.value);
  const unflagged = () => reports.filter((report) => report.querySelector("[name=listed]") && !isDecided(report));

  function count() {
    tally.textContent = tally.dataset.text.replace("{n}", shown(reports.filter(isDecided).length));
    if (selectAll) selectAll.querySelector(".count").textContent = shown(unflagged().length);
  }

  function choose(report, choice) {
    const radio = report.querySelector(`[type=radio][value=${choice}]`);
    if (!radio) return;
    radio.checked = true;
    radio.dispatchEvent(new Event("change", { bubbles: true }));
    if (choice !== "v") report.querySelector(choice === "o" ? "[name$=-figure]" : "[name$=-reason]").focus();
  }

  selectAll?.addEventListener("click", (event) => {
    event.preventDefault();
    for (const report of unflagged()) choose(report, "v");
  });
  form.addEventListener("change", count);
  window.addEventListener("pageshow", count);
  document.addEventListener("keydown", (event) => {
    if ((event.ctrlKey || event.metaKey) && event.code === "KeyS") {
      event.preventDefault();
      form.querySelector(".send .primary").click();
      return;
    }
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.target.matches("select, input:not([type=radio])")) return;
    const report = event.target.closest(".report");
    const step = { KeyJ: 1, KeyK: -1 }[event.code];
    if (step) reports[Math.max(0, reports.indexOf(report) + step)]?.focus();
    else if (report && event.code in CHOICES) choose(report, CHOICES[event.code]);
    else if (report && event.code === "KeyO") report.querySelector("[data-evidence]")?.click();
    else return;
    event.preventDefault();
  });
})();

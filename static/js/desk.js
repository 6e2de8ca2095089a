/* The desks work as plain forms; this only makes them faster. */
"use strict";
(() => {
  const form = document.querySelector("#desk, #one-file")?.closest("form");
  if (!form) return;

  document.getElementById("errors")?.focus();

  form.addEventListener("submit", () => {
    for (const box of form.querySelectorAll("input[type=file]")) box.disabled = box.files.length === 0;
  });
  window.addEventListener("pageshow", () => {
    for (const box of form.querySelectorAll("input[type=file]")) box.disabled = false;
  });
})();

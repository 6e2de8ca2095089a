/* A link to a part of the page opens whatever hides it: a .panel, a .pane (one at a time), a fold or a dialog. */
"use strict";
(() => {
  const CONTROLS = "input:not([type=hidden]), textarea, select, button:not(:disabled)";
  const close = dialog => dialog.close ? dialog.close() : dialog.removeAttribute("open");
  const reveal = target => {
    for (let part = target; part; part = part.parentElement) {
      if (part.matches(".panel")) part.classList.add("shown");
      else if (part.matches("details")) part.open = true;
      else if (part.matches("dialog:not([open])")) part.showModal ? part.showModal() : part.setAttribute("open", "");
      else if (part.matches(".pane")) {
        for (const pane of document.querySelectorAll(".pane")) pane.classList.toggle("shown", pane === part);
        for (const tab of document.querySelectorAll("[data-tab]")) tab.setAttribute("aria-current", tab.hash === `#${part.id}`);
        part.dispatchEvent(new Event("pane", {bubbles: true}));
      }
    }
  };
  /* Reveals and focuses. A whole section takes the focus itself, so that no keyboard pops up on a phone. */
  const go = target => {
    if (!target) return;
    for (const dialog of document.querySelectorAll("dialog[open]")) if (!dialog.contains(target)) close(dialog);
    reveal(target);
    const first = target.matches(".panel, dialog, fieldset") && [...target.querySelectorAll(CONTROLS)].find(one => one.offsetParent);
    if (!first && !target.matches(CONTROLS)) target.tabIndex = -1;
    (first || target).focus();
    if (target.matches(".pane")) target.scrollIntoView();
  };
  const named = hash => hash.length > 1 ? document.getElementById(hash.slice(1)) : null;

  document.addEventListener("click", event => {
    const link = event.target.closest("main a[href^='#']"), target = link && named(link.hash);
    if (event.target.closest("[data-close]")) close(event.target.closest("dialog"));
    if (!target) return;
    event.preventDefault();
    const menu = link.closest("details.menu");
    if (menu) { menu.open = false; menu.querySelector("summary").focus(); } /* where a closed dialog returns to */
    go(target);
  });
  window.addEventListener("hashchange", () => go(named(location.hash)));
  for (const panel of document.querySelectorAll(".panel")) {
    if (panel.querySelector(".err, .conflict, details.card[open]")) panel.classList.add("shown");
  }
  reveal(document.querySelector("dialog :is(.err, .conflict, #errors)") ?? named(location.hash));
  /* With the fragment gone, the browser leaves the focus in the dialog, and reloading does not open it again. */
  if (named(location.hash)?.matches("dialog")) history.replaceState(null, "", location.pathname + location.search);
  window.panels = {reveal, go, named};
})();

/* Opens the folds around the place that an address names, and on paper all but those of single lines. New browsers do it
   by themselves. */
"use strict";
(() => {
  const MOVED = /^#(entr|reading|evidence|visit|baseline|payment|story|findings|s?curve|months|years|as_?of|badge)/;
  const show = () => {
    const place = document.getElementById(location.hash.slice(1));
    const other = document.querySelector("a[data-other-anchors]"); // older links name parts that have moved there
    if (!place && other && MOVED.test(location.hash)) location.replace(other.href + location.hash);
    const closed = [];
    for (let at = place; at; at = at.parentElement) if (at.matches("details:not([open])")) closed.push(at);
    for (const fold of closed) fold.open = true;
    if (closed.length) place.scrollIntoView();
  };
  let opened = [];
  window.addEventListener("hashchange", show);
  window.addEventListener("beforeprint", () => {
    opened = [...document.querySelectorAll("main details:not([open])")].filter(fold => !fold.matches("li details"));
    for (const fold of opened) fold.open = true;
  });
  window.addEventListener("afterprint", () => { for (const fold of opened) fold.open = false; });
  show();
})();

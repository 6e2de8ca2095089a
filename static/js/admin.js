/* The admin frame: menus that close, and the sidebar's badges. Pages work without it. */
"use strict";
(() => {
  const BADGES = "admin-badges";
  const BADGE_SECONDS = 60;

  const closeMenus = except => {
    for (const menu of document.querySelectorAll("details.menu[open]")) {
      if (!menu.contains(except)) menu.open = false;
    }
  };
  // A date field in a menu opens its calendar outside it.
  const isInPicker = event => event.composedPath().some(node => node.matches?.("dialog.picker"));
  document.addEventListener("click", event => {
    if (!isInPicker(event)) closeMenus(event.target);
  });
  document.addEventListener("keydown", event => {
    const {key, target} = event;
    if (key !== "Escape" || isInPicker(event)) return;
    target.closest?.("details.menu[open]")?.querySelector("summary").focus();
    closeMenus(null);
  });

  // On a phone the selected tab may lie beyond the edge.
  for (const tab of document.querySelectorAll(".tabs > [aria-current]")) {
    const [own, row] = [tab, tab.parentElement].map(element => element.getBoundingClientRect());
    tab.parentElement.scrollLeft += Math.max(own.right - row.right, 0) + Math.min(own.left - row.left, 0);
  }

  const sidebar = document.querySelector("#nav-sidebar");
  if (!sidebar) return;

  // On a narrow screen the sidebar is a drawer. Its two links become buttons, so the address does not change.
  const [opener, closer] = ["#toggle-nav-sidebar", "#close-nav-sidebar"].map(id => document.querySelector(id));
  const isOpen = () => sidebar.classList.contains("open");
  const setOpen = open => opener.setAttribute("aria-expanded", sidebar.classList.toggle("open", open));
  for (const control of [opener, closer]) {
    const press = event => {
      event.preventDefault();
      if (sidebar.matches(":target")) location.replace(closer.hash);
      setOpen(control === opener);
      (isOpen() ? closer : opener).focus();
    };
    control.setAttribute("role", "button");
    control.addEventListener("click", press);
    control.addEventListener("keydown", event => event.key === " " && press(event));
  }
  opener.setAttribute("aria-controls", sidebar.id);
  setOpen(false);
  for (const type of ["click", "focusin"]) {
    document.addEventListener(type, ({target}) => {
      if (!sidebar.contains(target) && !opener.contains(target)) setOpen(false);
    });
  }
  document.addEventListener("keydown", ({key}) => key === "Escape" && isOpen() && closer.click());

  // Counting what is pending takes dozens of queries, so pages do not wait for it and the tab remembers the result.
  const owner = `${sidebar.dataset.user} ${document.documentElement.lang}`;
  const badges = [...sidebar.querySelectorAll("[data-badge]")];
  const show = counts => {
    for (const badge of badges) {
      badge.textContent = counts[badge.dataset.badge] ?? "";
      badge.hidden = !badge.textContent;
    }
  };
  const remember = counts => sessionStorage.setItem(BADGES, JSON.stringify({owner, counts, at: Date.now()}));
  document.addEventListener("submit", ({target}) => {
    if (target.getAttribute("method") === "post") sessionStorage.removeItem(BADGES);
  });
  if (!sidebar.dataset.badges) {
    remember(Object.fromEntries(badges.map(badge => [badge.dataset.badge, badge.textContent])));
    return;
  }
  const stored = JSON.parse(sessionStorage.getItem(BADGES));
  if (stored?.owner === owner && Date.now() - stored.at < BADGE_SECONDS * 1000) {
    show(stored.counts);
    return;
  }
  fetch(sidebar.dataset.badges, {redirect: "error"})
    .then(response => response.json())
    .then(counts => {
      remember(counts);
      show(counts);
    })
    .catch(() => show({}));
})();

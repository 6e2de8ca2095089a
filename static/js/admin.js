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
  document.addEventListener("click", ({target}) => closeMenus(target));
  document.addEventListener("keydown", ({key, target}) => {
    if (key !== "Escape") return;
    target.closest?.("details.menu[open]")?.querySelector("summary").focus();
    closeMenus(null);
  });

  // On a phone the selected tab may lie beyond the edge.
  for (const tab of document.querySelectorAll(".tabs > [aria-current]")) {
    const [own, row] = [tab, tab.parentElement].map(element => element.getBoundingClientRect());
    tab.parentElement.scrollLeft += Math.max(own.right - row.right, 0) + Math.min(own.left - row.left, 0);
  }

  // Counting what is pending takes dozens of queries, so pages do not wait for it and the tab remembers the result.
  const sidebar = document.querySelector("#nav-sidebar");
  if (!sidebar) return;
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

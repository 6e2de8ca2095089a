// Fetch a dashboard's “Coming up” and “Recent activity” once it is shown. If that fails, show the links to their pages.
for (const place of document.querySelectorAll("[data-cards]")) {
  const links = place.querySelector("noscript").textContent;
  fetch(place.dataset.cards, { redirect: "error" })
    .then((response) => (response.ok ? response.text() : links))
    .catch(() => links)
    .then((html) => {
      place.innerHTML = html;
      place.hidden = !html;
    });
}

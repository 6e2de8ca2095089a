// Replace the link to the admin in a council member's “Awaiting you” with the tasks there. If that fails, it stays.
for (const placeholder of document.querySelectorAll("[data-tasks]")) {
  fetch(placeholder.dataset.tasks, { redirect: "error" })
    .then((response) => (response.ok ? response.text() : Promise.reject(response.status)))
    .then((html) => {
      const fetched = new DOMParser().parseFromString(html, "text/html");
      const list = placeholder.parentElement;
      document.getElementById("h-ballots").replaceChildren(...fetched.getElementById("h-ballots").childNodes);
      placeholder.replaceWith(...fetched.querySelectorAll("li"));
      if (!list.children.length) {
        list.remove();
      }
    })
    .catch(() => {});
}

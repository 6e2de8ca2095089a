/* A course's admin pages: preview the dates of a weekly pattern. */

for (const pattern of document.querySelectorAll("[data-pattern]")) {
  const preview = pattern.querySelector(".remark");
  const group = pattern.closest(".form-lines");
  const names = [...group.querySelectorAll("[name]")].map((field) => field.name);
  let latest, timer;
  const refresh = async () => {
    const values = [...new FormData(pattern.closest("form"))].filter(([name]) => names.includes(name));
    const query = String(new URLSearchParams(values));
    if (query === latest) return;
    latest = query;
    const isComplete = values.every(([, value]) => value);
    const response =
      isComplete && (await fetch(`${pattern.dataset.pattern}?${query}`, { redirect: "manual" }).catch(() => null));
    const html = response?.ok ? await response.text() : "";
    if (query === latest) preview.innerHTML = html;
  };
  for (const type of ["input", "change"]) {
    group.addEventListener(type, () => {
      clearTimeout(timer);
      timer = setTimeout(refresh, 250);
    });
  }
  refresh();
}

/* Shows a field only for the answers that need it, or when it has an error. Without this script every field shows.
   data-switch on a container selects its controlling inputs; data-only on a part lists the values that show it.
   A part with data-shows-input also stays visible while it holds text or a file.
   Containers can be nested. An empty data-only means "while nothing is chosen". */
(() => {
  const update = (container) => {
    const controls = [...container.querySelectorAll(container.dataset.switch)];
    const value = controls.find((control) => control.checked ?? true)?.value ?? "";
    for (const part of container.querySelectorAll("[data-only]")) {
      if (part.parentElement.closest("[data-switch]") !== container) continue;
      const hasError = part.querySelector("[aria-invalid=true], .err:not(:empty)");
      const inputs = "showsInput" in part.dataset ? [...part.querySelectorAll("input, textarea")] : [];
      const hasInput = inputs.some((input) => input.value);
      part.hidden = !hasError && !hasInput && !part.dataset.only.split(" ").includes(value);
    }
  };
  const updateAround = ({ target }) => {
    const container = target.closest("[data-switch]");
    if (container) update(container);
  };
  const updateAll = () => document.querySelectorAll("[data-switch]").forEach(update);

  document.addEventListener("change", updateAround);
  document.addEventListener("formset:added", updateAround);
  // The browser restores the answers after Back or a reload without a change event.
  window.addEventListener("pageshow", updateAll);
  updateAll();
})();

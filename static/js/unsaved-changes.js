/* Asks before leaving an admin page whose forms hold unsaved changes.
   data-unsent on a form: it starts with such changes. data-discard on a link in a form: it leaves without asking. */
(() => {
  // A list's form only selects rows. The meeting editor and the attendance sheet save themselves.
  const GUARDED = "main form[method=post]:not(#changelist-form, #meeting, #roll)";
  const SENT_CHANGES = "admin-sent-changes";
  const SUBMIT_MILLISECONDS = 1000;

  const forms = [...document.querySelectorAll(GUARDED)];
  const hasSentChanges = sessionStorage.getItem(SENT_CHANGES);
  sessionStorage.removeItem(SENT_CHANGES);
  if (!forms.length) return;

  // Saving ends with a redirect. Any other answer to a POST, such as errors or a review, still holds what was sent.
  function returnedForms() {
    if (!document.querySelector("main[data-posted]")) return [];
    const refused = forms.filter((form) => form.querySelector("[aria-invalid=true], #errors"));
    return refused.length || !hasSentChanges ? refused : forms;
  }

  function values(fields) {
    const chosen = (field) => [...(field.selectedOptions ?? [])].map((option) => option.value);
    return JSON.stringify(fields.map((field) => [field.value, field.checked, chosen(field)]));
  }

  function isEdited(form) {
    const fields = [...form.querySelectorAll(":is(input, select, textarea)[name]:not([type=password])")];
    const original = document.createElement("form");
    original.append(...fields.map((field) => field.cloneNode(true)));
    original.reset();
    return values(fields) !== values([...original.children]);
  }

  const returned = returnedForms();
  const isUnsaved = (form) => returned.includes(form) || form.matches("[data-unsent]") || isEdited(form);

  // form.submit() fires "formdata" but not "submit". Scripts that only read a form fire it too, so it holds briefly.
  let submitted, timer;
  function allowLeaving(form) {
    submitted = form;
    clearTimeout(timer);
    timer = setTimeout(() => {
      submitted = null;
    }, SUBMIT_MILLISECONDS);
  }
  for (const form of document.querySelectorAll("main form[method=post]")) {
    form.addEventListener("formdata", () => allowLeaving(form));
    form.querySelector("[data-discard]")?.addEventListener("click", () => allowLeaving(form));
  }

  window.addEventListener("beforeunload", (event) => {
    const others = forms.filter((form) => form !== submitted && !form.closest("dialog:not([open])"));
    if (others.some(submitted ? isEdited : isUnsaved)) event.preventDefault();
    if (forms.includes(submitted) && isUnsaved(submitted)) sessionStorage.setItem(SENT_CHANGES, "1");
  });
})();

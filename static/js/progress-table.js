/* The progress table works as a plain form. This opens what a figure calls for, adds keys and lists chosen files. */
(() => {
  const BEHIND = 10; // points, as in actionplans/forms/desks/forms.py
  const ROW = ".progress-row";
  // What Tab stops at. Shift+Tab also reaches the ticks, the folds and the links in between.
  const STOPS = ".num, .words textarea, .more[open] > summary, .fall input, .notice button, .send .btn";
  const form = document.getElementById("desk");
  const figures = [...form.querySelectorAll("input.num")];
  const tally = document.getElementById("tally");
  const showButton = form.querySelector("[value=show]");

  const localise = (value) => value.toLocaleString(document.documentElement.lang, { maximumFractionDigits: 2 });
  const findTick = (row) => row.querySelector("[name$=-same]");
  const isFilled = (box) => Boolean(box.value.trim() || findTick(box.closest(ROW))?.checked);

  function isVisible(control) {
    const owner = control.matches("summary") ? control.parentElement : control;
    return control.offsetParent && !owner.parentElement.closest("details:not([open])");
  }

  function readFigure(text) {
    const latin = text.replace(/[۰-۹٠-٩]/g, (digit) => digit.charCodeAt(0) % 16);
    const value = latin.replace(/[٫/]|[,،](?=\d\d?$)/, ".").replace(/[%٪\s]/g, "");
    return value === "" || Number.isNaN(Number(value)) ? null : Number(value);
  }

  // What only the first digit of a figure opened is closed again, unless somebody has used it.
  function unfold(more, isNeeded) {
    if (isNeeded && !more.open) more.classList.add("asked");
    if (!more.matches(".asked")) return;
    const isEdited = [...more.querySelectorAll("textarea")].some((box) => box.value !== box.defaultValue);
    more.open = isNeeded || isEdited || Boolean(more.querySelector(".file"));
    more.classList.toggle("asked", more.open);
  }

  function updateActivity(row, box) {
    const reported = Number(row.dataset.reported);
    const isSame = findTick(row)?.checked;
    const value = isSame ? reported : readFigure(box.value);
    box.placeholder = isSame ? localise(reported) : " ";

    const behind = value === null ? 0 : Number(row.dataset.planned) - value;
    const badge = row.querySelector("[data-behind]");
    badge.hidden = behind <= BEHIND;
    badge.textContent = badge.dataset.behind.replace("{n}", localise(Math.round(behind * 10) / 10));

    const falls = value !== null && value < Number(row.dataset.floor);
    const fall = row.querySelector("[data-fall]");
    const isFallAsked = fall.querySelector("textarea").value || row.querySelector(".fall, [data-fall] .err");
    fall.classList.toggle("shown", falls || Boolean(isFallAsked));

    const republishes = isFilled(box) && Boolean(row.querySelector(".carried"));
    unfold(row.querySelector(".more"), falls || behind > BEHIND || republishes);
  }

  function update(box) {
    const row = box.closest(ROW);
    row.classList.toggle("filled", isFilled(box));
    if (row.dataset.planned) updateActivity(row, box);
  }

  function count() {
    const rows = figures.filter(isFilled).length;
    tally.textContent = rows ? tally.dataset.typed.replace("{n}", localise(rows)) : tally.dataset.none;
  }

  function move(from, step, controls = figures) {
    const visible = controls.filter(isVisible);
    const next = visible[visible.indexOf(from) + step];
    next?.focus();
    if (figures.includes(next)) next.select();
  }

  form.addEventListener("input", ({ target }) => {
    const row = target.closest(ROW);
    if (!row) return;
    if (target.matches(".more textarea")) row.querySelector(".carried")?.remove(); // the boxes now say what holds
    const box = row.querySelector(".num");
    const tick = findTick(row);
    if (target === tick && tick.checked) box.value = "";
    else if (target === box && tick && box.value.trim()) tick.checked = false;
    else if (target !== box && target !== tick) return row.classList.add("typed");
    update(box);
    count();
  });

  // Keys are read by their code, so that they work in the Persian layout. Returns whether the key was used.
  function handleKey({ target, code, key, ctrlKey, metaKey, shiftKey }) {
    const row = target.closest(ROW);
    const isEnter = code === "Enter" || code === "NumpadEnter" || key === "Enter";
    if (ctrlKey || metaKey) {
      if (code === "KeyS") form.querySelector(".send .btn").click();
      else if (isEnter) move(row?.querySelector(".num"), 1);
      return code === "KeyS" || isEnter;
    }
    if (target.name === "as_of" && isEnter) {
      showButton.click();
    } else if (key === "Tab" && !shiftKey && row && target.matches(".num, .words textarea")) {
      move(target, 1, [...form.querySelectorAll(STOPS)]);
    } else if (!figures.includes(target)) {
      return false;
    } else if (isEnter || code === "ArrowDown" || code === "ArrowUp") {
      move(target, code === "ArrowUp" ? -1 : 1);
    } else if ((key === "=" || code === "Equal") && findTick(row)) {
      findTick(row).click();
      if (findTick(row).checked) move(target, 1);
    } else {
      return false;
    }
    return true;
  }

  document.addEventListener("keydown", (event) => {
    if (!event.altKey && !event.isComposing && handleKey(event)) event.preventDefault();
  });

  const chosen = new Map();

  function listFiles(input, files) {
    const transfer = new DataTransfer();
    const label = input.closest(".attach");
    for (const old of label.parentElement.querySelectorAll("button.file, .no-room")) old.remove();
    for (const file of files) {
      const chip = Object.assign(document.createElement("button"), { type: "button", className: "file" });
      chip.textContent = file.name;
      chip.setAttribute("aria-label", `${form.dataset.remove}: ${file.name}`);
      chip.addEventListener("click", () => {
        const others = files.filter((one) => one !== file);
        listFiles(input, others);
        input.focus();
      });
      label.before(chip);
      transfer.items.add(file);
    }
    chosen.set(input, files);
    input.files = transfer.files;
  }

  // Choosing again adds to the files, because a phone's camera gives one at a time.
  // The web server refuses too large a request before the portal sees it, and all the typing would go with it.
  function addFiles(input) {
    const files = [...(chosen.get(input) ?? [])];
    const refused = [];
    let room = [...chosen.values()].flat().reduce((left, file) => left - file.size, Number(form.dataset.room));
    for (const file of input.files) {
      if (file.size > room) {
        refused.push(file);
      } else {
        files.push(file);
        room -= file.size;
      }
    }
    listFiles(input, files);
    for (const file of refused) {
      const error = Object.assign(document.createElement("p"), { className: "err no-room" });
      error.setAttribute("role", "alert");
      error.textContent = form.dataset.noRoom.replace("{name}", () => `\u2068${file.name}\u2069`);
      input.closest(".row").append(error);
    }
  }

  form.addEventListener("change", ({ target }) => {
    if (target.type === "file") addFiles(target);
    if (target.name === "as_of") showButton.classList.add("shown");
  });

  for (const box of figures) update(box);
  count();
})();

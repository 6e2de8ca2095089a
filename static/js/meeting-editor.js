/* The editor of a meeting works as a plain form; this keeps drafts, counts the quorum live and shortens the way.
   Keys are read by event.code, so they work in the Persian layout. */
"use strict";
(() => {
  const form = document.getElementById("meeting");
  if (!form) return;
  const isClosed = "closed" in form.dataset;
  const persian = document.documentElement.lang === "fa";
  const digits = text => persian ? String(text).replace(/\d/g, digit => "۰۱۲۳۴۵۶۷۸۹"[digit]) : String(text);
  const line = document.getElementById("c-text"), saved = document.getElementById("saved");
  const offline = document.getElementById("offline"), key = form.dataset.key;
  const typing = target => target.matches("textarea, select, input:not([type=radio], [type=checkbox])");
  const press = (value, root = form) => {
    const button = root.querySelector(`button[name=act][value^="${value}"]`);
    button?.click();
    return Boolean(button);
  };
  const address = new URL(location);
  const receipt = address.searchParams.get("saved");
  if (receipt) { address.searchParams.delete("saved"); history.replaceState(null, "", address); }

  /* Where the eye was, it is again. Going to an anchor takes the focus away, so this comes after it. */
  const errors = document.getElementById("errors");
  const settle = () => {
    if (document.activeElement && document.activeElement !== document.body) return; /* somebody was faster */
    if (errors && !errors.hidden) errors.focus();
    else if (location.hash === "#composer") line?.focus({preventScroll: true});
    else panels.go(panels.named(location.hash));
  };
  window.addEventListener("load", () => requestAnimationFrame(settle));
  const follow = ({target}) => {
    const part = target.closest("[id^=item-], [id^=dec-], #attendance, #composer");
    form.elements.at.value = part && !part.id.match(/-(dec|act-\w+|act|why)$/) ? part.id : "";
    const item = target.closest(".item"), choice = document.getElementById("c-item");
    if (item && choice) choice.value = item.id.slice(5);
  };
  form.addEventListener("focusin", follow);
  form.addEventListener("pane", follow);
  if (form.querySelectorAll(".item.shown").length === 1) follow({target: form.querySelector(".item.shown")});

  /* Drafts: on the server two seconds after the last key, in this browser when the server is out of reach. What is sent
     stays in this browser under a name until a page comes back that says that it arrived. */
  let timer = 0, sending = false, changed = false, lost = false;
  const waiting = document.getElementById("c-waiting"); /* lines on their way, and those that were refused */
  const fields = (isAll = false) => {
    const body = new URLSearchParams([...new FormData(form)].filter(([, value]) => typeof value === "string"));
    const left = [...waiting?.children ?? []].filter(row => isAll || !row.matches(".going")).map(row => row.title);
    if (left.length) body.set("c-text", [...left, line.value].filter(Boolean).join("\n"));
    return body;
  };
  const tell = (name, isOffered = false) => {
    offline.firstElementChild.textContent = offline.dataset[name];
    offline.lastElementChild.hidden = !isOffered;
    offline.hidden = false;
  };
  const keepHere = () => { try { localStorage.setItem(key, fields(true).toString()); } catch { /* a full or closed store */ } };
  const forget = () => { try { localStorage.removeItem(key); } catch { /* as above */ } };
  const keep = async (body = fields()) => {
    clearTimeout(timer);
    let answer;
    try {
      const response = await fetch(form.dataset.draft, {method: "POST", body, redirect: "manual"});
      lost = response.type === "opaqueredirect" || response.status === 403;
      if (lost) { keepHere(); tell("lost"); return false; }
      if (!response.ok) throw new Error(response.status);
      answer = await response.json();
    } catch { keepHere(); tell("offline"); timer = setTimeout(keep, 5000); return false; }
    if (!answer.kept) { keepHere(); tell("long"); return false; }
    forget();
    changed = false;
    if (answer.closed) { tell("closed"); return true; }
    offline.hidden = true;
    saved.textContent = saved.dataset.kept;
    return true;
  };
  /* Signing in again, in another tab, gives new keys: this page takes them, if it is the same person. */
  const renew = async () => {
    try {
      const response = await fetch(form.action, {redirect: "manual"});
      if (!response.ok) return false;
      const page = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("meeting");
      if (page?.elements.who.value !== form.elements.who.value) return false;
      form.elements.csrfmiddlewaretoken.value = page.elements.csrfmiddlewaretoken.value;
    } catch { return false; }
    lost = false;
    return true;
  };
  const comeBack = async () => { if (lost && !document.hidden && await renew()) keep(); };
  window.addEventListener("focus", comeBack);
  document.addEventListener("visibilitychange", comeBack);
  form.addEventListener("input", event => {
    if (event.target.name === "c-kind") { understand(); return; }
    if (event.target.name === "c-item") { panels.reveal(chosenItem()); return; }
    if (event.target.closest(".vote")) showVote(event.target.closest(".vote"));
    if (event.target.matches(".seats [value=alternate]")) panels.reveal(event.target.closest("li").querySelector(".panel"));
    changed = true;
    saved.textContent = saved.dataset.typed;
    clearTimeout(timer);
    timer = setTimeout(keep, 2000);
    const conflict = event.target.closest(".conflict") ? null : form.querySelector(`[name="mine-${CSS.escape(event.target.name)}"]`);
    if (conflict) conflict.checked = true; /* who goes on writing in a box has seen the other text under it */
    if (event.target === line) understand();
    else if (event.target.closest(".seats")) { count(); offerSteps(); }
  });
  const bringIn = () => {
    const kept = localStorage.getItem(key), body = new URLSearchParams(kept ?? "");
    if (kept && ("refused" in form.dataset || (receipt && receipt === body.get("sent")))) { forget(); return; } /* the page has it all */
    if (!kept) return;
    body.set("csrfmiddlewaretoken", form.querySelector("[name=csrfmiddlewaretoken]").value);
    const isOffered = document.getElementById("restore") || document.getElementById("leftovers");
    keep(body).then(done => { if (done && !isOffered) isClosed ? location.reload() : tell("found", true); });
  };
  try { bringIn(); } catch { /* no store, nothing kept */ }
  if (isClosed) return; /* nothing is written there: only what came too late is brought in */
  let pressed; /* Safari names no submitter before 15.4 */
  document.addEventListener("click", event => { pressed = event.target.closest("button"); });
  form.addEventListener("submit", event => {
    const button = event.submitter ?? pressed;
    if (button?.value === "capture" && form.dataset.line) { event.preventDefault(); add(); return; }
    if (queue.length) { event.preventDefault(); after = () => again(button); return; } /* first the lines */
    if (lost) { /* once more with new keys; whoever is still signed out comes to the sign-in page, and the form with them */
      event.preventDefault();
      keepHere();
      renew().then(() => { lost = false; button.click(); });
      return;
    }
    if (waiting?.children.length) { /* refused lines go along in the box of the quick line */
      line.value = fields().get("c-text");
      waiting.replaceChildren();
    }
    if (button?.matches("[data-close]")) form.elements.at.value = "";
    sending = true;
    clearTimeout(timer);
    form.elements.sent.value = Math.random().toString(36).slice(2, 14);
    keepHere();
  });
  window.addEventListener("pageshow", () => { sending = false; });
  window.addEventListener("beforeunload", () => {
    if (!changed || sending) return;
    keepHere();
    navigator.sendBeacon(form.dataset.draft, fields());
  });
  /* The quorum as it would be: a person with two seats counts once, an alternate too. */
  const count = () => {
    const quorum = document.getElementById("quorum"), shown = quorum.querySelector("[data-present]");
    if (!shown) return;
    const people = new Set(), names = new Set(), seated = [...form.querySelectorAll(".seats [data-person]")];
    const is = (seat, value) => Boolean(seat.querySelector(`input[value=${value}]:checked`));
    for (const seat of seated.filter(seat => is(seat, "present"))) { people.add(seat.dataset.person); names.add(seat.dataset.name); }
    for (const seat of seated.filter(seat => is(seat, "alternate") && !people.has(seat.dataset.person))) {
      const name = seat.querySelector("[name$='-alt']").value.trim();
      const isAnother = name === seat.dataset.alternate; /* registered as this seat's alternate, and as nobody else */
      if (name && names.has(name) && !isAnother) continue; /* nobody sits in for two, or for one while being there as a member */
      people.add(seat.dataset.person);
      names.add(name);
    }
    const met = people.size > 0 && people.size >= Number(quorum.dataset.needed), mark = quorum.querySelector(".mark");
    for (const figure of form.querySelectorAll("[data-present]")) figure.textContent = digits(people.size);
    quorum.querySelectorAll(".seat-bar i").forEach((seat, place) => seat.classList.toggle("taken", place < people.size));
    mark.className = met ? "mark done" : "mark late";
    mark.textContent = met ? quorum.dataset.met : quorum.dataset.unmet;
  };

  /* The minutes can be finalised as soon as the last person's attendance is marked. */
  const offerSteps = () => {
    const button = form.querySelector("button[data-needs=attendance]");
    if (!button || ![...form.querySelectorAll(".seats > li")].every(seat => seat.querySelector("[type=radio]:checked"))) return;
    button.disabled = false;
    form.querySelector("[data-reason]")?.remove();
  };

  /* Only the fields of the chosen voting method are shown and sent. The chair's vote is asked for at a tie. */
  const showVote = vote => {
    const mode = vote.querySelector("[name$=-mode]:checked")?.value, counts = vote.querySelector(".votes");
    if (!counts) return;
    const boxes = [...counts.querySelectorAll("input")], tie = vote.querySelector("[data-tie]"), tally = vote.querySelector("[data-tally]");
    const [yes, no, none] = boxes.map(box => Number(box.value.replace(/[۰-۹٠-٩]/g, digit => digit.charCodeAt(0) % 16)));
    counts.hidden = mode !== "v";
    for (const box of boxes) box.disabled = counts.hidden;
    vote.querySelector("[data-names]")?.classList.toggle("shown", mode === "n");
    if (tie) tie.hidden = counts.hidden || !yes || yes !== no;
    const cast = {v: yes + no + none, n: vote.querySelectorAll("[data-names] :checked").length}[mode];
    if (tally) tally.textContent = cast ? tally.dataset.tally.replace("{n}", digits(cast)) : "";
  };
  form.querySelectorAll(".vote").forEach(showVote);

  /* What the quick line means, before it is added. */
  let asking = 0;
  const understand = () => {
    clearTimeout(asking);
    const read = document.getElementById("c-read");
    if (!line?.value.trim()) { read.textContent = ""; return; }
    asking = setTimeout(async () => {
      try {
        const {csrfmiddlewaretoken, "c-kind": kind} = form.elements;
        const body = new URLSearchParams({"csrfmiddlewaretoken": csrfmiddlewaretoken.value, "c-kind": kind.value, "c-text": line.value});
        const response = await fetch(form.dataset.understand, {method: "POST", body, redirect: "manual"});
        if (response.ok) read.textContent = (await response.json()).words;
      } catch { read.textContent = ""; }
    }, 250);
  };

  /* The quick line goes beside the page, one after the other, while the next is typed; where the page has to say more
     than a sentence, the form is sent in the plain way. */
  const queue = [];
  let after = null; /* what was pressed while lines were on their way */
  const again = button => { /* its part of the page may have been drawn anew */
    const same = form.querySelector(`button[name=act][value="${CSS.escape(button.value)}"]`);
    (document.contains(button) ? button : same)?.click();
  };
  const add = () => {
    const text = line.value.trim(), kind = form.elements["c-kind"], row = document.createElement("li");
    line.focus();
    if (!text) return;
    row.className = "going";
    row.title = text;
    row.append(text, " · ", waiting.dataset.going);
    waiting.append(row);
    queue.push({row, text, kind: kind.value, item: form.elements["c-item"].value, sent: Math.random().toString(36).slice(2, 14)});
    line.value = "";
    kind.value = "auto";
    understand();
    if (queue.length === 1) send();
  };
  const send = async () => {
    const {row, text, kind, item, sent} = queue[0], body = fields();
    const was = form.querySelector(".item[data-current]")?.id.slice(5) ?? "";
    for (const [name, value] of Object.entries({"c-text": text, "c-kind": kind, "c-item": item, sent, was})) body.set(name, value);
    clearTimeout(timer);
    keepHere();
    changed = false;
    let response, answer;
    try {
      response = await fetch(form.dataset.line, {method: "POST", body, redirect: "manual"});
      answer = response.ok || response.status === 422 ? await response.json() : {};
    } catch { changed = true; tell("offline"); setTimeout(send, 5000); return; }
    queue.shift();
    if (!answer.parts && !answer.refusals) { /* signed out, or a box needs to be seen */
      queue.length = 0;
      after = null;
      for (const one of waiting.children) one.className = "";
      press("save", document);
      return;
    }
    offline.hidden = true;
    if (answer.refusals) refuse(row, text, answer.refusals);
    else { row.remove(); merge(answer, body); }
    if (queue.length) { send(); return; }
    if (changed || waiting.children.length) { keepHere(); timer = setTimeout(keep, 2000); }
    else { forget(); saved.textContent = ""; }
    const next = after;
    after = null;
    next?.();
  };
  const refuse = (row, text, refusals) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "btn quiet";
    button.textContent = waiting.dataset.correct;
    button.addEventListener("click", () => {
      line.value = [text, line.value].filter(Boolean).join("\n");
      row.remove();
      line.focus();
      understand();
    });
    row.className = "";
    row.replaceChildren(text, " · ", refusals.join(" "), " ", button);
    changed = true;
  };
  /* What was changed takes its place in the page; what was typed since stays in its box, with the mark of the text that
     stood there before, so that nobody's words are written over. */
  const merge = ({parts, base, current}, sent) => {
    const now = fields(), known = JSON.parse(form.elements.base.value), at = document.activeElement;
    const page = new DOMParser().parseFromString(parts, "text/html").body, shell = document.createElement("form");
    shell.append(...page.childNodes);
    const stands = new FormData(shell), same = (one, other, name) => String(one.getAll(name)) === String(other.getAll(name));
    const mark = fold => fold.querySelector("[name]")?.name;
    for (const fresh of shell.querySelectorAll("[data-part]")) {
      const old = document.getElementById(fresh.id);
      for (const box of fresh.querySelectorAll("[name]")) {
        const {name} = box, typed = now.getAll(name), isTyped = !same(now, sent, name);
        if (name in base && (!isTyped || same(stands, sent, name))) known[name] = base[name];
        if ("asShown" in box.dataset && typed.length) box.value = typed[0]; /* an adoption may be waiting in the queue */
        if (!isTyped) continue;
        if (box.matches("[type=radio], [type=checkbox]")) box.checked = typed.includes(box.value);
        else if (box.type !== "hidden") box.value = typed[0];
      }
      const open = new Set([...old?.querySelectorAll(".panel.shown") ?? []].map(mark));
      for (const panel of fresh.querySelectorAll(".panel")) if (open.has(mark(panel))) panel.classList.add("shown");
      const menu = [...old?.querySelectorAll(".menu") ?? []].findIndex(one => one.open);
      fresh.querySelectorAll(".menu")[menu]?.setAttribute("open", "");
      if (old) old.replaceWith(fresh);
      else document.getElementById(fresh.matches(".item") ? "newitem" : "paper-foot").before(fresh);
    }
    form.elements.base.value = JSON.stringify(known);
    document.getElementById("no-items")?.remove();
    form.querySelectorAll(".vote").forEach(showVote);
    offerSteps();
    const choice = form.elements["c-item"], chosen = choice.value;
    for (const option of shell.querySelectorAll(":scope > select > option")) {
      const old = [...choice.options].find(one => one.value === option.value);
      if (old) old.replaceWith(option);
      else choice.append(option);
    }
    const moved = item => (item === sent.get("c-item") && current ? String(current) : item);
    choice.value = moved(chosen);
    for (const next of queue) next.item = moved(next.item); /* the work went on while they were typed */
    panels.reveal(document.getElementById(at.closest(".pane")?.id) ?? chosenItem());
    if (document.contains(at)) return;
    const box = at.id ? document.getElementById(at.id) : [...form.querySelectorAll(`[name="${CSS.escape(at.name)}"]`)].find(one => one.value === at.value);
    box?.focus();
    if (box && typing(box) && at.selectionStart !== null) box.setSelectionRange?.(at.selectionStart, at.selectionEnd);
  };

  /* Keys. */
  const items = () => [...form.querySelectorAll(".item")];
  const chosenItem = () => document.getElementById(`item-${form.elements["c-item"].value}`);
  const current = () => document.activeElement?.closest(".item") ?? chosenItem();
  const open = item => panels.go(item && document.getElementById(`${item.id}-text`));
  const seatKeys = {Digit1: "present", Digit2: "alternate", Digit3: "apology", Digit4: "absent", Numpad1: "present", Numpad2: "alternate", Numpad3: "apology", Numpad4: "absent"};
  const go = seat => { (seat?.querySelector("input:checked") ?? seat?.querySelector("input[type=radio]"))?.focus(); };
  const keyed = event => {
    const seats = [...form.querySelectorAll(".seats > li")];
    const {code, target} = event, index = seats.indexOf(target.closest(".seats > li"));
    if (event.isComposing) return;
    if (queue.length && (event.ctrlKey || event.metaKey || event.altKey) && /^(Enter|Key[SAPNT])$/.test(code)) {
      event.preventDefault();
      after = () => keyed(event);
      return;
    }
    if ((event.ctrlKey || event.metaKey) && code === "KeyS") press("save", document);
    else if ((event.ctrlKey || event.metaKey) && code === "Enter") { if (!press("done-", current() ?? form)) return; }
    else if (event.altKey && code === "KeyA") { if (!press("adopt-", current() ?? form)) return; }
    else if (event.altKey && code === "KeyP") { if (!press("rest")) return; }
    else if (event.altKey && code === "KeyN") { if (!press("move-", form.querySelector(".stages"))) panels.go(document.getElementById("today")); }
    else if (event.altKey && code === "KeyT") { const tie = current()?.querySelector("a.tie"); if (!tie) return; tie.click(); }
    else if (event.altKey && (code === "ArrowUp" || code === "ArrowDown")) {
      const up = code === "ArrowUp", item = current();
      if (event.shiftKey) { if (!item || !press(up ? "up-" : "down-", item)) return; }
      else open(items()[Math.max(0, Math.min(items().length - 1, items().indexOf(item) + (up ? -1 : 1)))]);
    }
    else if (code === "Escape") { if (target.closest(".menu")) return; panels.go(line); }
    else if (code === "F9") panels.go(form.querySelector("#keys:not([open])") ?? line);
    else if (target === line && code === "Enter" && !event.shiftKey && !event.ctrlKey) press("capture");
    else if (index >= 0 && !typing(target) && seatKeys[code]) {
      const radio = seats[index].querySelector(`input[value=${seatKeys[code]}]`);
      radio.checked = true;
      radio.dispatchEvent(new Event("input", {bubbles: true}));
      if (seatKeys[code] === "alternate") panels.go(seats[index].querySelector(".panel"));
      else go(seats[index + 1] ?? seats[index]);
    }
    else if (index >= 0 && !typing(target) && (code === "ArrowDown" || code === "ArrowUp")) go(seats[index + (code === "ArrowDown" ? 1 : -1)]);
    else return;
    event.preventDefault();
  };
  document.addEventListener("keydown", keyed);
})();

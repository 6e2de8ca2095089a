// Buttons that copy their data-copy text to the clipboard.
for (const button of document.querySelectorAll("[data-copy]")) {
  button.hidden = !navigator.clipboard;
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(button.dataset.copy);
    button.textContent = button.dataset.copied;
  });
}

// The same text to copy by hand. Browsers offer no clipboard over plain HTTP.
for (const fallback of document.querySelectorAll("[data-without-clipboard]")) {
  fallback.hidden = Boolean(navigator.clipboard);
}

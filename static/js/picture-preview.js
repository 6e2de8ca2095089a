/* Shows a picture as soon as it is chosen. The security policy allows data: images, but not blob: ones. */
document.addEventListener("change", ({ target }) => {
  if (!target.matches(".picture [type=file]")) return;
  const box = target.closest(".picture");
  box.querySelector(".chosen")?.remove();
  const [file] = target.files;
  if (!file?.type.startsWith("image/")) return;
  const image = Object.assign(new Image(), { alt: "", className: "chosen" });
  const reader = new FileReader();
  reader.addEventListener("load", () => image.setAttribute("src", reader.result));
  reader.readAsDataURL(file);
  box.prepend(image);
});

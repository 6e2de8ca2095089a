// The cluster's colours and logo (brand.py). Without them a template keeps its own colours and its bytes.

#let brand = json(bytes(sys.inputs.at("brand", default: "{}")))
#let brand-colour(name, default) = rgb(brand.at(name, default: default))
// It takes no room, so the text stands where it does without a logo.
#let brand-logo(size, dy: 0pt) = if "logo" in brand {
  place(top + end, dy: dy, pdf.artifact(image(bytes(brand.logo), format: "svg", height: size)))
}

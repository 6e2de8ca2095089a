// The picture of a year or a plan that messengers show beside its address. Everything written here comes in as data
// (reports/documents/pictures.py); the bar fills in the direction of reading.

#let data = json(bytes(sys.inputs.data))
#let headline = data.headline
#let is-persian = data.language == "fa"
#let ink = rgb("#16262b")
#let muted = rgb("#4a5c63")
#let karun = rgb("#0b6e75")
#let sun = rgb("#8f5b00")
#let slate = rgb("#eceff0")

#set page(width: 600pt, height: 315pt, margin: (x: 36pt, y: 28pt), fill: rgb("#f5f7f6"))
#set text(
  font: "Vazirmatn",
  size: 15pt,
  fill: ink,
  lang: data.language,
  region: if is-persian { "IR" } else { "GB" },
  dir: if is-persian { rtl } else { ltr },
)
#set par(leading: 0.6em, spacing: 0.6em)
#let start = if is-persian { right } else { left }

#place(top + start, dx: if is-persian { 36pt } else { -36pt }, dy: -28pt, rect(width: 10pt, height: 315pt, fill: karun))
#grid(columns: (1fr, auto), align: (start + horizon, horizon),
  text(size: 13pt, fill: muted, data.cluster),
  if data.sample != "" {
    box(stroke: 1.2pt + sun, radius: 4pt, inset: (x: 10pt, y: 5pt), text(size: 14pt, weight: "bold", fill: sun, "◆ " + data.sample))
  },
)
#v(if data.name == "" { 18pt } else { 8pt })
#text(size: if data.name == "" { 34pt } else { 22pt }, weight: "bold", data.title)
#if data.name != "" {
  block(above: 10pt, text(
    size: 17pt,
    lang: if data.name_is_persian { "fa" } else { data.language },
    dir: if data.name_is_persian or is-persian { rtl } else { ltr },
    data.name,
  ))
}
#if headline != none {
  let colour = rgb(headline.colour)
  place(bottom, dy: -24pt, block(width: 100%, {
    block(below: 13pt, text(size: 32pt, weight: "bold", fill: colour, headline.title))
    block(below: 12pt, text(size: 18pt, headline.figures))
    if headline.done != none {
      block(width: 100%, height: 14pt, {
        place(start + horizon, rect(width: 100%, height: 14pt, radius: 3pt, fill: slate))
        place(start + horizon, rect(width: float(headline.done) * 1%, height: 14pt, radius: 3pt, fill: rgb(headline.fill)))
        if headline.expected != none {
          let mark = align(end, rect(width: 3pt, height: 22pt, fill: ink))
          place(start + horizon, block(width: float(headline.expected) * 1%, height: 22pt, mark))
        }
      })
    }
    if headline.note != "" { block(above: 10pt, text(size: 11pt, headline.note)) }
  }))
} else {
  place(bottom + start, dy: -40pt, text(size: 20pt, fill: muted, data.nothing))
}
#place(bottom, grid(columns: (1fr, auto), align: (start, horizon),
  text(size: 12pt, fill: muted, if headline != none { headline.date_line } else { "" }),
  text(size: 12pt, fill: muted, dir: ltr, data.site),
))

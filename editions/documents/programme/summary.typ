// The programme on one page (summary.py).

#import "blocks.typ": *

#set document(
  title: data.title,
  author: data.author,
  date: datetime(year: data.date.at(0), month: data.date.at(1), day: data.date.at(2), hour: 0, minute: 0, second: 0),
)
#show: in-our-letters
#show heading.where(level: 2): set text(size: 12pt)
#show heading.where(level: 2): set block(above: 1.3em, below: 0.6em)
#set page(
  paper: "a4",
  margin: (x: 1.5cm, top: 1.2cm, bottom: 1.5cm),
  footer: text(size: 7.5pt, fill: muted)[#data.prepared #h(1fr) #code(data.address)],
)

#let gutter = 14pt
#let finding-card(it, width) = block(width: width, stroke: (top: hairline), inset: (top: 6pt), {
  set par(leading: 0.6em)
  set block(spacing: 0.65em)
  if it.chart == none { block(text(size: 7.5pt, fill: muted, it.topic)) }
  block(strong(it.heading))
  if it.steps != "" { block(text(size: 8.5pt, it.steps)) }
  if it.chart != none { trend-chart(it.chart, width: width) }
  if it.note != "" { block(text(size: 7.5pt, fill: muted, it.note)) }
})

#let body(width) = block(width: width, breakable: false, {
  set align(start)
  block(fill: deep, width: 100%, inset: 0.5cm, radius: 4pt, {
    brand-logo(1.3cm)
    set text(fill: white)
    show heading: set text(fill: white, size: 18pt)
    block(width: 100% - 1.8cm, heading(level: 1, data.author))
    text(size: 11pt, data.title)
  })
  if data.sample != none {
    block[#sample(data.sample.first()) #h(4pt) #text(fill: sun, size: 8.5pt, data.sample.last())]
  }
  if data.lead != "" { block(above: 1.2em, text(size: 11.5pt, weight: "bold", data.lead)) }
  heading(level: 2, data.years_heading)
  data-table(data.years)
  if data.findings != () {
    let half = (width - gutter) / 2
    heading(level: 2, data.findings_heading)
    grid(columns: (half, half), column-gutter: gutter, row-gutter: 10pt, ..data.findings.map(it => finding-card(it, half)))
  }
  block(above: 1.2em, text(size: 7.5pt, fill: muted, data.notes.join([ ])))
})

// It stays one page: a long programme is set wider, and then reduced to the width of the paper.
#layout(area => {
  let factor = 1
  while factor > 0.2 and measure(body(area.width / factor)).height * factor > area.height { factor -= 0.04 }
  place(top + left, scale(factor * 100%, reflow: true, body(area.width / factor)))
})

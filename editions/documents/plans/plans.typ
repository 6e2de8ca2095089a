// The action-plan document (content.py). All of its text comes in as data.

#import "blocks.typ": *

#set document(
  title: data.title,
  author: data.author,
  date: datetime(year: data.date.at(0), month: data.date.at(1), day: data.date.at(2), hour: 0, minute: 0, second: 0),
)
#show: in-our-letters
#set page(
  paper: "a4",
  margin: (x: 1.8cm, top: 2cm, bottom: 2cm),
  header: text(size: 8pt, fill: muted)[
    #data.title #h(1fr) #data.marks.map(mark => sample(mark.first())).join([ ])
  ],
  footer: context {
    set text(size: 7.5pt, fill: muted)
    line(length: 100%, stroke: hairline)
    grid(
      columns: (1fr, auto, auto),
      column-gutter: 18pt,
      data.author,
      data.footer,
      [#data.page #digits(counter(page).get().first()) / #digits(counter(page).final().first())],
    )
  },
)
#show heading.where(level: 2): set block(above: 1.5em)
#show heading.where(level: 3): set block(above: 1.3em, below: 0.5em)

#block(fill: deep, width: 100%, inset: 0.7cm, radius: 4pt)[
  #brand-logo(1.6cm)
  #set text(fill: white)
  #show heading: set text(fill: white, size: 21pt)
  #block(width: 100% - 1.9cm)[
    #text(size: 12pt, data.author)
    #heading(level: 1, data.title)
  ]
  #v(0.1cm)
  #data.subtitle
]
#for (mark, note) in data.marks {
  block(fill: rgb("#fdf3df"), inset: 6pt, radius: 3pt, width: 100%)[#sample(mark) #h(4pt) #text(fill: sun, note)]
}
#for it in data.opening { set-block(it) }
// A chapter that does not start a page is short, and is not split.
#for blocks in data.chapters {
  show grid: set text(size: 8.5pt)
  if blocks.first().new_page { set-chapters(blocks) } else { block(breakable: false, above: 2.6em, set-chapters(blocks)) }
}

// The closing report (files.py). Everything that is written here comes in as data, ready to be set.

#import "blocks.typ": *

#set document(
  title: data.title,
  author: data.author,
  date: datetime(year: data.date.at(0), month: data.date.at(1), day: data.date.at(2), hour: 0, minute: 0, second: 0),
)
#show: in-our-letters
#set page(
  paper: "a4",
  margin: (x: 2cm, top: 2.3cm, bottom: 2.3cm),
  header: text(size: 8pt, fill: muted)[
    #data.title #h(1fr) #data.marks.map(mark => sample(mark.first())).join([ ])
  ],
  footer: context {
    set text(size: 7.5pt, fill: muted)
    line(length: 100%, stroke: hairline)
    grid(
      columns: (1fr, auto),
      data.author, [#data.page #digits(counter(page).get().first()) / #digits(counter(page).final().first())],
    )
  },
)

#block(fill: deep, width: 100%, inset: (x: 0.8cm, y: 0.8cm), radius: 4pt)[
  #brand-logo(1.6cm)
  #set text(fill: white)
  #text(size: 12pt, data.author)
  #show heading: set text(fill: white, size: 26pt)
  #heading(level: 1, data.title)
  #v(0.2cm)
  #text(size: 11pt, data.subtitle)
]
#for (mark, note) in data.marks {
  block(fill: rgb("#fdf3df"), inset: 8pt, radius: 3pt, width: 100%)[#sample(mark) #h(4pt) #text(fill: sun, note)]
}
#set-chapters(data.blocks)

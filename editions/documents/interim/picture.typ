// The status report as one picture for a messenger (picture.py). It is forwarded alone, so it carries its dates.

#import "rows.typ": *

#show: in-our-letters
#set text(size: 10pt)
#set par(leading: 0.6em, spacing: 0.9em)
#set page(width: 360pt, height: auto, margin: 16pt, fill: white)

#grid(
  columns: (1fr, auto), column-gutter: 8pt,
  text(fill: muted, data.author), text(size: 0.8em, data.marks.map(mark).join([ ])),
)
#text(size: 12pt, weight: "bold", fill: karun, data.title)
#lead(data.lead, 36pt)
#if data.rows != () { row-list(data.rows, is-narrow: true) }
#text(size: 0.85em, fill: muted, data.notes.join([ ]))

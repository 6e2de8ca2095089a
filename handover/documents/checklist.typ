// The checklist of the hand-over. Everything that is written here comes in as data (handover/documents/checklist.py), ready to
// be set; the date of the file is the day of the list, so that the same rows give the same bytes.

#import "brand.typ": *

#let data = json(bytes(sys.inputs.data))
#let labels = data.labels
#let is-persian = data.language == "fa"
#let ink = rgb("#16262b")
#let muted = rgb("#4d5f66")
#let karun = brand-colour("karun", "#0b5a66")
#let sun = rgb("#8a5300")
#let hairline = 0.5pt + rgb("#c9d3d6")

#set document(
  title: data.title,
  author: data.cluster,
  date: datetime(year: data.date.at(0), month: data.date.at(1), day: data.date.at(2), hour: 0, minute: 0, second: 0),
)
#set text(
  font: "Vazirmatn",
  size: 10pt,
  fill: ink,
  lang: data.language,
  region: if is-persian { "IR" } else { "GB" },
  dir: if is-persian { rtl } else { ltr },
)
#set par(leading: 0.8em, spacing: 1em)
#let digits(number) = if is-persian {
  str(number).clusters().map(one => "۰۱۲۳۴۵۶۷۸۹".clusters().at(int(one))).join()
} else { str(number) }
// A name keeps its own order, whatever stands around it.
#let name(body) = [#"\u{2068}"#body#"\u{2069}"]
#let mark(body, colour) = box(
  stroke: 0.6pt + colour, radius: 2pt, inset: (x: 5pt, y: 1pt), outset: (y: 2pt), text(fill: colour, size: 8pt, weight: "bold", body),
)
// A box to tick by hand, ticked where the portal knows that it is so.
#let tick(done) = box(width: 9pt, height: 9pt, stroke: 0.8pt + ink, baseline: 1pt, if done { align(center + horizon, text(size: 8pt, weight: "bold", "×")) })
#let small(body) = text(size: 8.5pt, fill: muted, body)

#set page(
  paper: "a4",
  margin: (x: 2cm, top: 2.2cm, bottom: 2.2cm),
  header: text(size: 8.5pt, fill: muted)[#data.title #h(1fr) #if data.sample != "" { mark(data.sample, sun) }],
  footer: context {
    set text(size: 8pt, fill: muted)
    line(length: 100%, stroke: hairline)
    [#text(dir: ltr, lang: "en", data.address) #h(1fr) #labels.page #digits(counter(page).get().first()) / #digits(counter(page).final().first())]
  },
)
#show heading: set text(fill: karun)
#show heading.where(level: 1): set text(size: 17pt)
#show heading.where(level: 2): set text(size: 12pt)
#show heading.where(level: 2): set block(above: 1.5em, below: 0.8em)
#set table(stroke: (x, y) => (bottom: hairline), inset: (x: 4pt, y: 5pt), align: start + top)
#show table.cell.where(y: 0): set text(weight: "bold", size: 8.5pt, fill: muted)

#brand-logo(1.2cm, dy: -0.3cm)
= #data.heading
#text(fill: muted)[#name(data.cluster) · #data.day]

#if data.sample != "" [#mark(data.sample, sun) #text(fill: sun, data.sample_note)]

#data.standing
#if data.closing != "" [ #strong(data.closing)]

== #labels.missing
#if data.missing.len() == 0 [#labels.nothing] else { list(..data.missing.map(name)) }

== #labels.criteria
#if data.criteria.len() == 0 [#labels.none] else {
  table(
    columns: (auto, 3fr, auto, 1.1fr, 1.2fr, 1fr),
    table.header([], labels.criterion, labels.weight, labels.threshold, labels.score, labels.standing),
    ..data
      .criteria
      .map(row => (
        tick(row.is_met),
        [#name(row.text)#if row.must_have != "" [ #mark(row.must_have, karun)]#linebreak()#small(name(row.confirmed))],
        [#row.weight],
        [#row.threshold],
        [#row.score#if row.day != "" [#linebreak()#small(row.day)]],
        [#row.standing],
      ))
      .flatten(),
  )
}

== #labels.duties
#if data.duties.len() == 0 [#labels.none] else {
  table(
    columns: (auto, 2.4fr, 1.6fr, 1.6fr, 1.2fr, 1.4fr),
    table.header([], labels.duty, labels.giver, labels.receiver, labels.due, labels.state),
    ..data
      .duties
      .map(row => (
        tick(row.is_accepted),
        [#row.number. #name(row.title)],
        name(row.giver),
        name(row.receiver),
        [#row.due],
        [#row.state#if row.day != "" [#linebreak()#small(row.day)]],
      ))
      .flatten(),
  )
}

== #labels.accounts
#if data.accounts.len() == 0 [#labels.none] else {
  table(
    columns: (auto, 1.6fr, 2fr, 1.2fr, auto),
    table.header([], labels.person, labels.roles, labels.last, labels.factor),
    ..data.accounts.map(row => (tick(false), name(row.person), [#row.roles], [#row.last], [#row.factor])).flatten(),
  )
}

== #labels.signatures
#block(breakable: false, grid(
  columns: (1fr, 1fr),
  gutter: 16pt,
  ..(labels.gives, labels.takes).map(who => block(stroke: hairline, inset: 8pt, width: 100%, height: 3.2cm)[#strong(who)#linebreak()#small(labels.signature)]),
))

// The list to sign at the door. Everything that is written here comes in as data (trainings/documents/signature.py), ready to
// be set; the date of the file is the day of the session, so that the same list gives the same bytes.

#import "brand.typ": *

#let data = json(bytes(sys.inputs.data))
#let labels = data.labels
#let is-persian = data.language == "fa"
#let ink = rgb("#16262b")
#let muted = rgb("#4d5f66")
#let karun = brand-colour("karun", "#0b5a66")
#let sun = rgb("#8a5300")
#let hairline = 0.5pt + rgb("#8fa0a5")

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
#set par(leading: 0.7em)
#let digits(number) = if is-persian {
  str(number).clusters().map(one => "۰۱۲۳۴۵۶۷۸۹".clusters().at(int(one))).join()
} else { str(number) }
// A name keeps its own order, whatever stands around it.
#let name(body) = [#"\u{2068}"#body#"\u{2069}"]
#let mark(body, colour) = box(
  stroke: 0.6pt + colour, radius: 2pt, inset: (x: 5pt, y: 1pt), outset: (y: 2pt), text(fill: colour, size: 8.5pt, weight: "bold", body),
)

#set page(
  paper: "a4",
  margin: (x: 1.6cm, top: 2cm, bottom: 2cm),
  header: text(size: 8pt, fill: muted)[#name(data.course) #h(1fr) #data.cluster #if data.sample != "" [#mark(data.sample, sun)]],
  footer: context {
    set text(size: 8pt, fill: muted)
    [#labels.page #digits(counter(page).get().first()) / #digits(counter(page).final().first())]
  },
)
#show heading: set text(fill: karun)
#show heading.where(level: 1): set text(size: 15pt)

#brand-logo(1cm, dy: -0.4cm)
#heading(level: 1)[#data.title]
#block(above: 0.9em, below: 1.2em, for fact in data.facts [#text(fill: muted)[#fact.at(0):] #name(fact.at(1)) #h(1.5em)])

#if data.people.len() == 0 [#labels.empty] else {
  table(
    columns: (auto, 1.7fr, ..data.sessions.map(_ => 1fr)),
    stroke: hairline,
    inset: (x: 5pt, y: 5pt),
    align: (column, row) => if row == 0 { center + horizon } else if column == 0 { center + horizon } else { start + horizon },
    table.header(
      labels.number,
      [#labels.name],
      ..data.sessions.map(row => [#row.day \ #text(size: 8pt, fill: muted, row.time)]),
    ),
    ..data
      .people
      .map(row => (
        box(height: 2.2em, align(horizon)[#row.number]), // a row is never lower than that, to be signed in
        [#name(row.name)#if row.firm != "" [ \ #text(size: 8pt, fill: muted, name(row.firm))]],
        ..data.sessions.map(_ => []),
      ))
      .flatten(),
    [], strong(labels.teacher), ..data.sessions.map(_ => box(height: 2.2em, [])),
  )
}

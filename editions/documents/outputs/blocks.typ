// How our printed reports set each kind of cell and block (documents/cells.py). Everything that is written here
// comes in as data, ready to be set.

#import "brand.typ": *

#let data = json(bytes(sys.inputs.data))
#let is-persian = data.language == "fa"
#let ink = rgb("#16262b")
#let muted = rgb("#4a5c63")
#let karun = brand-colour("karun", "#0b6e75")
#let deep = brand-colour("karun-ink", "#074a50")
#let wash = brand-colour("karun-wash", "#e2f1f1")
#let palm = rgb("#2a7548")
#let sun = rgb("#8f5b00")
#let amber = rgb("#e8a93a")
#let brick = rgb("#b3372b")
#let slate = rgb("#5e6e76")
#let faint = rgb("#dce3e2")
#let hairline = 0.5pt + rgb("#c9d3d6")

#let digits(number) = if is-persian {
  str(number).clusters().map(one => "۰۱۲۳۴۵۶۷۸۹".clusters().at(int(one))).join()
} else { str(number) }
#let lines(body) = body.split("\n").map(line => [#line]).join(linebreak())
// On an English page Persian is isolated, so that its full stop and its quotation marks stand where they belong.
// A paragraph that is all Persian starts on the right, unless the document asks otherwise.
#let persian-dir = if data.at("aligns_persian_left", default: false) { ltr } else { rtl }
#let persian(body) = if is-persian { lines(body) } else { text(lang: "fa", dir: persian-dir)[#"\u{2067}"#lines(body)#"\u{2069}"] }
// A code or a number keeps its own order, whatever stands around it, and still may break at the end of a line.
#let ltr-run(body) = [#"\u{2066}"#body#"\u{2069}"]
#let code(body) = text(lang: "en", size: 0.9em, ltr-run(body))
#let sample(body) = box(
  stroke: 0.6pt + sun, radius: 2pt, inset: (x: 4pt, y: 1pt), outset: (y: 1.5pt), text(fill: sun, size: 7.5pt, weight: "bold", body),
)

// A status is a colour, a shape and a word.
#let shape-of(status) = {
  let side = 6.5pt
  if status == "done" { circle(radius: side / 2, fill: palm) } else if status == "on_track" {
    circle(radius: side / 2, stroke: 1.6pt + palm)
  } else if status == "at_risk" {
    polygon(fill: amber, stroke: 0.6pt + sun, (0pt, side), (side, side), (side / 2, 0pt))
  } else if status == "behind" { rect(width: side, height: side, fill: brick) } else if status == "stopped" {
    rect(width: side, height: side, stroke: 1.4pt + slate)
  } else if status in ("almost_complete", "mostly_done", "partly_done") {
    circle(radius: side / 2, fill: faint, stroke: 0.8pt + slate)
  } else { circle(radius: side / 2, stroke: 0.8pt + slate) }
}
#let status-colour = (done: palm, on_track: palm, at_risk: sun, behind: brick, update_overdue: brick, stopped: slate, not_started: slate)
#let status(key, word) = box[#box(baseline: 0.5pt, shape-of(key)) #h(1pt) #text(size: 0.92em, weight: "bold", fill: status-colour.at(key, default: slate), word)]

// Planned as a tick (none if negative), reported as an outline, verified as what is filled.
#let bar(planned, reported, verified, width: 62pt) = box(width: width, height: 9pt, {
  let at(share, body) = place(top + left, dx: if is-persian { 100% - share * 1% } else { share * 1% }, body)
  let from-start(share, height, dy, ..style) = place(
    top + (if is-persian { right } else { left }), dy: dy, rect(width: share * 1%, height: height, ..style),
  )
  from-start(100, 7pt, 1pt, fill: rgb("#eceff0"))
  if reported > 0 { from-start(reported, 7pt, 1pt, stroke: 0.8pt + amber, fill: rgb("#fdf3df")) }
  from-start(verified, 7pt, 1pt, fill: karun)
  if planned >= 0 { at(planned, rect(width: 1.2pt, height: 9pt, fill: ink)) }
})

#let cell(it) = if type(it) == str { lines(it) } else {
  let (kind, ..rest) = it
  if kind == "p" { persian(rest.first()) } else if kind == "c" { code(rest.first()) } else if kind == "n" {
    ltr-run(rest.first())
  } else if kind == "m" { text(fill: muted, size: 0.9em, lines(rest.first())) } else if kind == "b" {
    strong(rest.first())
  } else if kind == "k" { sample(rest.first()) } else if kind == "s" { status(..rest) } else if kind == "bar" {
    bar(..rest)
  } else if kind == "j" { rest.first().map(cell).join([ ]) } else if kind == "+" {
    rest.first().map(cell).join(linebreak())
  }
}
#let length-of(it) = if type(it) == str { it.len() } else if type(it) == array { it.map(length-of).sum(default: 0) } else { 0 }
#let longest-unbroken = 2000
#let table-cell(it) = table.cell(breakable: length-of(it) > longest-unbroken, cell(it))
#let is-figure(it) = type(it) == array and it.first() == "n"

#let data-table(block) = {
  // Digits run from left to right in Persian too, so numbers line up on the right in both languages.
  let number-column(place) = block.rows.len() > 0 and block.rows.any(row => is-figure(row.at(place)))
  set text(size: 8.5pt)
  set par(leading: 0.6em)
  table(
    columns: block.widths.map(width => if width == 0 { auto } else { width * 1fr }),
    align: block.widths.enumerate().map(((place, _)) => if number-column(place) { right + top } else { start + top }),
    stroke: (x, y) => (bottom: hairline),
    inset: (x, y) => {
      let follows-number = not is-persian and x > 0 and number-column(x - 1) and not number-column(x)
      (left: if follows-number { 9pt } else { 4pt }, right: 4pt, y: 4.5pt)
    },
    table.header(..block.head.map(word => text(weight: "bold", size: 8pt, fill: muted, lines(word)))),
    ..block.rows.join(default: ()).map(table-cell),
    ..if block.foot != none { block.foot.map(it => table.cell(breakable: false, strong(cell(it)))) },
  )
}

// A name and a mark for every period. A marked cell is also shaded, but a photocopier may lose the shade.
#let schedule(it) = block(breakable: it.rows.len() > 12, context {
  set text(size: 8.5pt)
  set par(leading: 0.6em)
  let label(word) = text(weight: "bold", size: 7pt, fill: muted, lines(word))
  let period(mark) = if mark == "" { [] } else { table.cell(fill: karun.lighten(70%), text(size: 11pt, weight: "bold", top-edge: 0.55em, mark)) }
  let periods = it.head.slice(1)
  table(
    columns: (1fr, ..periods.map(word => calc.max(0.85cm, measure(label(word)).width + 3pt))),
    align: (x, y) => horizon + if x == 0 { start } else { center },
    stroke: hairline,
    inset: (x, y) => (x: if x == 0 { 4pt } else { 0pt }, y: 4.5pt),
    table.header(..it.head.map(label)),
    ..it.rows.map(((name, ..marks)) => (table-cell(name), ..marks.map(period))).join(),
  )
})

#let facts(block) = {
  set par(leading: 0.65em)
  grid(
    columns: (3.6cm, 1fr), column-gutter: 6pt, row-gutter: 7pt,
    ..block.rows.map(((name, it)) => (text(fill: muted, name), cell(it))).join(),
  )
}

#let chart(alt, body) = figure(alt: alt, kind: "chart", supplement: none, numbering: none, body)

#let curve-chart(it) = chart(it.alt, {
  let colours = (planned: slate, reported: amber, verified: karun)
  let strokes = (
    planned: (paint: slate, thickness: 1.4pt, dash: "dashed"),
    reported: (paint: amber, thickness: 1.8pt),
    verified: (paint: karun, thickness: 2.4pt),
  )
  block(width: 100%, height: 200pt, inset: (top: 10pt), layout(size => {
    let tall = size.height - 16pt
    let x(share) = share / 100 * size.width
    let y(share) = share / 100 * tall
    for level in it.grid {
      place(top + left, dy: y(100 - level.at), line(length: 100%, stroke: hairline))
      place(top + left, dy: y(100 - level.at) - 9pt, text(size: 7pt, fill: muted, level.word))
    }
    for month in it.months {
      place(top + left, dx: x(month.at) - 25pt, dy: tall + 5pt, box(width: 50pt, align(center, text(size: 7pt, fill: muted, month.name))))
    }
    for one in it.lines {
      let (first, ..rest) = one.points.map(((across, down)) => (x(across), y(down)))
      place(top + left, curve(stroke: strokes.at(one.name), curve.move(first), ..rest.map(point => curve.line(point))))
      for point in if one.points.first().first() == it.start { rest } else { (first, ..rest) } {
        place(top + left, dx: point.first() - 2pt, dy: point.last() - 2pt, circle(radius: 2pt, fill: colours.at(one.name)))
      }
    }
  }))
  v(2pt)
  align(center, it.lines.map(one => box[#box(width: 16pt, height: 5pt, line(start: (0pt, 2.5pt), length: 16pt, stroke: strokes.at(one.name))) #h(3pt) #text(size: 8pt, one.word)]).join(h(16pt)))
})

#let reported-style = (fill: amber.lighten(55%), stroke: 0.8pt + amber)
#let bars-chart(it) = chart(it.alt, {
  let row-height = 24pt
  let label = 0pt
  let result = 34pt
  let at-start = if is-persian { right } else { left }
  let at-end = if is-persian { left } else { right }
  block(width: 100%, height: row-height * it.rows.len() + 16pt, {
    for (place-of, row) in it.rows.enumerate() {
      let top-of = 14pt + place-of * row-height
      place(top + at-start, dy: top-of + 3pt, text(size: 7.5pt, cell(row.name)))
      place(top + at-end, dy: top-of + 14pt, text(size: 8pt, ltr-run(row.word)))
    }
    place(top + left, dx: if is-persian { result } else { label }, block(width: 100% - label - result, height: 100%, layout(size => {
      let x(share) = share / 100 * size.width
      for month in it.months {
        place(top + left, dx: x(month.end), line(start: (0pt, 11pt), end: (0pt, size.height), stroke: 0.4pt + faint))
        place(top + left, dx: x(month.at) - 25pt, box(width: 50pt, align(center, text(size: 6.5pt, fill: muted, month.name))))
      }
      for (place-of, row) in it.rows.enumerate() {
        let middle = 14pt + place-of * row-height + 17pt
        place(top + left, dx: x(row.x), dy: middle - 4pt, rect(width: x(row.width), height: 8pt, radius: 2pt, fill: rgb("#d5dcdf")))
        let is-reported = row.at("is_reported", default: false)
        let style = if is-reported { reported-style } else { (fill: karun) }
        let finished = if is-reported { amber } else { palm }
        if row.done_width > 0 { place(top + left, dx: x(row.done_x), dy: middle - 4pt, rect(width: x(row.done_width), height: 8pt, radius: 2pt, ..style)) }
        for one in row.milestones {
          let paint = if one.is_done { finished } else { white }
          place(top + left, dx: x(one.at) - 4pt, dy: middle - 4pt, polygon(fill: paint, stroke: 1pt + (if one.is_done { finished } else { brick }), (4pt, 0pt), (8pt, 4pt), (4pt, 8pt), (0pt, 4pt)))
        }
      }
    })))
  })
  let (time, share, mile) = it.legend
  set text(size: 8pt)
  let reported = it.at("reported_legend", default: "")
  let verified-key = if share != "" [#box(width: 14pt, height: 6pt, fill: karun) #share #h(14pt) ]
  let reported-key = if reported != "" [#box(width: 14pt, height: 6pt, ..reported-style) #reported #h(14pt) ]
  align(center)[#box(width: 14pt, height: 6pt, fill: rgb("#d5dcdf")) #time #h(14pt) #verified-key#reported-key#box(polygon(fill: if share == "" { amber } else { palm }, (3.5pt, 0pt), (7pt, 3.5pt), (3.5pt, 7pt), (0pt, 3.5pt))) #mile]
})

// A few years from left to right, with every value labelled. A second line is dashed; a gap interrupts a line.
#let trend-chart(it, width: 250pt) = chart(it.alt, block(width: width, height: 104pt, {
  set text(size: 7pt, fill: muted)
  let (floor, step) = (82pt, width / it.periods.len())
  let x(at) = (at + 0.5) * step
  let y(height) = floor - height * 56pt
  let label(at, dy, body) = place(top + left, dx: at * step, dy: dy, box(width: step, align(center, body)))
  let column(at, height, fill) = place(
    top + left, dx: x(at) - 14pt, dy: y(height), rect(width: 28pt, height: floor - y(height), fill: fill),
  )
  let strokes = (1.8pt + karun, stroke(paint: slate, thickness: 1pt, dash: "dashed"))
  place(top + start, it.title)
  if it.lines.len() > 1 {
    let key((one, paint)) = box[#box(baseline: -2pt, line(length: 12pt, stroke: paint)) #one.name]
    place(top + end, it.lines.zip(strokes).map(key).join(h(8pt)))
  }
  place(top + left, dy: floor, line(length: 100%, stroke: hairline))
  for (at, (name, note)) in it.periods.enumerate() {
    label(at, floor + 4pt, text(fill: ink, name))
    label(at, floor + 14pt, note)
  }
  for (at, height) in it.wholes.enumerate() { column(at, height, faint) }
  for (number, one) in it.lines.enumerate().rev() {
    let (paint, other) = (strokes.at(number).paint, it.lines.rev().at(number).heights)
    for (at, height) in one.heights.enumerate() {
      if height == none {
        if number == 0 and other.at(at) == none { label(at, floor - 10pt, one.labels.at(at)) }
        continue
      }
      if it.has_columns { column(at, height, karun) } else {
        let next = one.heights.at(at + 1, default: none)
        if next != none {
          place(top + left, line(start: (x(at), y(height)), end: (x(at + 1), y(next)), stroke: strokes.at(number)))
        }
        place(top + left, dx: x(at) - 2pt, dy: y(height) - 2pt, circle(radius: 2pt, fill: paint))
      }
      if number == 0 or height != other.at(at) {
        let is-below = other.at(at) != none and height < other.at(at) and height > 0.2
        let value = if number == 0 { text(size: 8pt, weight: "bold", fill: ink, one.labels.at(at)) } else { one.labels.at(at) }
        label(at, y(calc.max(height, it.wholes.at(at, default: 0))) + if is-below { 5pt } else { -11pt }, value)
      }
    }
  }
}))

#let finding(it) = block(
  breakable: false, above: 8pt, below: 6pt, stroke: (top: hairline), inset: (top: 6pt),
  grid(columns: (1fr, 250pt), column-gutter: 16pt, cell(it.text), trend-chart(it.chart)),
)

#let signature(it) = block(breakable: false, above: 2em, grid(
  columns: (1fr,) * it.head.len(), rows: (auto, 2.2cm), inset: 7pt, stroke: hairline,
  ..it.head.map(word => text(fill: muted, word)), ..it.row.map(cell),
))

#let set-block(it) = {
  if it.kind == "heading" { heading(level: 2, it.text) } else if it.kind == "plan" {
    heading(level: 3)[#it.number. #cell(it.text)]
  } else if it.kind == "words" { block(sticky: it.at("with_next", default: type(it.text) == array and it.text.first() == "b"), cell(it.text)) } else if it.kind == "table" { data-table(it) } else if it.kind == "facts" {
    facts(it)
  } else if it.kind == "rule" {
    grid(columns: (3.6cm, 1fr), column-gutter: 6pt, strong(cell(it.name)), it.text)
  } else if it.kind == "curve" { curve-chart(it) } else if it.kind == "bars" { bars-chart(it) } else if it.kind == "trend" {
    trend-chart(it)
  } else if it.kind == "finding" { finding(it) } else if it.kind == "signature" { signature(it) } else if it.kind == "schedule" {
    schedule(it)
  }
}

// A report with chapters. A short table or list of facts stays on one page.
#let set-chapters(blocks) = for it in blocks {
  if it.kind == "chapter" {
    if it.new_page { pagebreak(weak: true) }
    heading(level: 2, cell(it.text))
  } else if it.kind == "heading" { heading(level: 3, cell(it.text)) } else if (
    (it.kind == "facts" or it.kind == "table" and it.rows.len() <= 6) and length-of(it.rows) < longest-unbroken
  ) { block(breakable: false, set-block(it)) } else { set-block(it) }
}

// Headline figures: what, how much, and what belongs to it. A tile that would be alone joins the row before it.
#let tiles(rows) = {
  let groups = if rows.len() > 3 and calc.rem(rows.len(), 3) == 1 {
    (..rows.slice(0, -4).chunks(3), rows.slice(-4))
  } else { rows.chunks(3) }
  let tile((name, value, note)) = block(fill: wash, radius: 4pt, inset: 10pt, width: 100%, height: 2.75cm)[
    #text(size: 8.5pt, fill: muted, name) \
    #text(size: if value.len() > 14 { 12.5pt } else { 19pt }, weight: "bold", fill: deep, value) \
    #text(size: 8pt, fill: muted, note)
  ]
  for group in groups { grid(columns: (1fr,) * group.len(), gutter: 9pt, ..group.map(tile)) }
}

#let in-our-letters(body) = {
  set text(
    font: "Vazirmatn",
    size: 9.5pt,
    fill: ink,
    lang: data.language,
    region: if is-persian { "IR" } else { "GB" },
    dir: if is-persian { rtl } else { ltr },
  )
  set par(leading: 0.8em, spacing: 1em)
  show heading: set text(fill: karun)
  show heading.where(level: 2): set text(size: 14pt)
  show heading.where(level: 2): set block(above: 2em, below: 0.9em)
  show heading.where(level: 3): set text(size: 11pt, fill: ink)
  show heading.where(level: 3): set block(above: 1.8em, below: 0.8em)
  body
}

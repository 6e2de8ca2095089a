// The year's figure and lists of rows (overview.py), for the slides and the picture. Sizes follow the text's.

#import "blocks.typ": *

// What blocks.typ draws for text of 8.5 pt.
#let enlarged(body) = context scale(text.size / 8.5pt * 100%, reflow: true, body)
#let long-bar(it, width) = context enlarged(bar(..it.slice(1), width: width.to-absolute() / (text.size / 8.5pt)))
#let shown(it) = if type(it) == str { lines(it) } else if it.first() == "s" {
  let (_, key, word) = it
  box[#box(enlarged(shape-of(key))) #text(size: 0.9em, weight: "bold", fill: status-colour.at(key, default: slate), word)]
} else if it.first() == "j" { it.last().map(shown).join([ ]) } else if it.first() == "m" {
  text(weight: "regular", cell(it))
} else { cell(it) }
#let mark(word) = box(stroke: 0.06em + sun, radius: 0.2em, inset: (x: 0.4em), outset: (y: 0.25em), text(fill: sun, weight: "bold", word))

#let lead(it, size) = {
  if it.figure != "" {
    block(fill: wash, radius: 0.4em, inset: 0.9em, width: 100%, grid(
      columns: (auto, 1fr), column-gutter: 1.1em, align: start + horizon,
      text(size: size, weight: "bold", fill: deep, it.figure),
      stack(
        spacing: 0.75em,
        text(size: 1.15em, weight: "bold", it.name),
        shown(it.status),
        layout(room => box(fill: white, outset: 0.15em, radius: 0.15em, long-bar(it.bar, room.width))),
      ),
    ))
  }
  for sentence in it.sentences { par(sentence) }
}

// The figure comes first, so that it is beside its title however short that is. A narrow list has the bar below it.
#let row-list(rows, is-narrow: false) = {
  let has-figures = rows.any(row => row.figure != "")
  let has-bar-column = not is-narrow and rows.any(row => row.bar != "")
  let parts(row) = {
    let value = text(size: 1.25em, weight: "bold", fill: deep, row.figure)
    let title = text(weight: if row.is_bold { "bold" } else { "regular" }, shown(row.title))
    (
      if is-narrow and row.bar != "" { stack(spacing: 0.5em, value, long-bar(row.bar, 3.8em)) } else { value },
      (title, ..row.lines.map(shown)).join(linebreak()),
      if has-bar-column and row.bar != "" { long-bar(row.bar, 7em) },
    )
  }
  table(
    columns: (auto, 1fr, auto),
    align: (right + horizon, start + horizon, horizon),
    stroke: (x, y) => (bottom: 0.04em + rgb("#c9d3d6")),
    inset: (x, y) => (x: if (has-figures, true, has-bar-column).at(x) { 0.4em } else { 0em }, y: 0.55em),
    ..rows.map(parts).join(default: ()).map(part => table.cell(breakable: false, part)),
  )
}

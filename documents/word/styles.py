"""Word styles, under Word's built-in names where possible, so that a letterhead template restyles them."""

from docx.document import Document
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.oxml.xmlchemy import BaseOxmlElement
from docx.shared import Pt, RGBColor
from docx.styles.style import CharacterStyle

from core.palette import light_palette

PERSIAN_FONT = "B Nazanin"  # of official letters; where it is missing, Word takes another one
PERSIAN_LINE_SPACING = 0.85  # that font has very tall lines
LATIN_FONT = "Calibri"
SPACES = {"Heading 1": 14, "Heading 2": 10, "Heading 3": 8}  # points above
SIZES = {  # points of Latin letters and of Persian ones, which are smaller in the same size
    "Normal": (11, 13),
    "Title": (20, 24),
    "Heading 1": (15, 18),
    "Heading 2": (13, 15),
    "Heading 3": (11, 13),
    "Header": (9, 10),
    "Footer": (8, 9),
}
INK, MUTED, KARUN, SUN = (RGBColor.from_string(colour) for colour in ("16262B", "4D5F66", "0B5A66", "8A5300"))
HAIRLINE = "B5C2C6"
TINT = 0.3  # how much of the accent a shaded cell has
COLOURS = {"Title": KARUN, "Heading 1": KARUN, "Heading 2": INK, "Heading 3": INK, "Header": MUTED, "Footer": MUTED}


def set_styles(document: Document, accent: str = "") -> None:
    """``accent``: the cluster's colour, for the title and the main headings."""
    defaults = document.styles.element.find(qn("w:docDefaults")).find(f".//{qn('w:rPr')}")
    set_fonts(defaults)
    language = defaults.find(qn("w:lang"))
    language.set(qn("w:val"), "en-GB")
    language.set(qn("w:bidi"), "fa-IR")
    for name, (latin, persian) in SIZES.items():
        style = document.styles[name]
        set_size(style, latin, persian)
        if name in COLOURS:
            style.font.color.rgb = COLOURS[name]
            set_fonts(style.element.get_or_add_rPr())
    for name in ("Title", "Heading 1") if accent else ():
        document.styles[name].font.color.rgb = RGBColor.from_string(light_palette(accent)["head"][1:])
    for name, space in SPACES.items():
        document.styles[name].paragraph_format.space_before = Pt(space)
    for spread in document.styles["Title"].element.rPr.findall(qn("w:spacing")):
        spread.getparent().remove(spread)  # it would tear Persian letters apart
    document.styles["Normal"].paragraph_format.space_after = Pt(6)
    for name, sizes, space in (("Table Text", (9, 10), 2), ("Table Head", (8, 9), 3), ("Decision", (11, 13), 4)):
        style = document.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH)
        style.base_style = document.styles["Normal"]
        set_size(style, *sizes)
        style.paragraph_format.space_before = style.paragraph_format.space_after = Pt(space)
    for name in ("Table Text", "Table Head"):
        document.styles[name].paragraph_format.line_spacing = 1
    for border in document.styles["Table Grid"].element.xpath("w:tblPr/w:tblBorders/*"):
        border.set(qn("w:color"), HAIRLINE)
    opening = document.styles.add_style("Opening", WD_STYLE_TYPE.PARAGRAPH)
    opening.base_style = document.styles["Normal"]
    opening.paragraph_format.alignment = WD_ALIGN_PARAGRAPH.CENTER
    document.styles["Decision"].paragraph_format.left_indent = Pt(14)  # of the side where lines begin
    set_bold(document.styles["Table Head"])
    for name, colour in (("Quiet", MUTED), ("Mark", SUN)):
        document.styles.add_style(name, WD_STYLE_TYPE.CHARACTER).font.color.rgb = colour
    set_bold(document.styles["Mark"])


def tighten_styles(document: Document, *, is_rtl: bool) -> None:
    document.styles["Normal"].paragraph_format.line_spacing = 1
    for name in (*SPACES, "Table Text", "Table Head"):
        document.styles[name].paragraph_format.line_spacing = PERSIAN_LINE_SPACING if is_rtl else 1
    for name in (*SPACES, "Title"):
        document.styles[name].paragraph_format.space_after = Pt(3)
    for name in ("Table Text", "Table Head"):
        spacing = document.styles[name].paragraph_format
        spacing.space_before = spacing.space_after = Pt(1)


def shade_of(accent: str) -> str:
    """A tint of the cluster's colour on which a mark stays legible, as ``RRGGBB``."""
    colour = RGBColor.from_string(light_palette(accent)["karun"][1:]) if accent else KARUN
    return str(RGBColor(*(round(255 - (255 - channel) * TINT) for channel in colour)))


def set_fonts(properties: BaseOxmlElement) -> None:
    """Both fonts by name, in place of those of a theme."""
    found = properties.find(qn("w:rFonts"))
    if found is not None:
        properties.remove(found)
    fonts = OxmlElement("w:rFonts")
    for place, name in (("ascii", LATIN_FONT), ("hAnsi", LATIN_FONT), ("cs", PERSIAN_FONT)):
        fonts.set(qn(f"w:{place}"), name)
    properties.insert(0, fonts)


def set_size(style: CharacterStyle, latin: int, persian: int) -> None:
    style.font.size = Pt(latin)
    properties = style.element.get_or_add_rPr()
    for old in properties.findall(qn("w:szCs")):
        properties.remove(old)
    size = OxmlElement("w:szCs")
    size.set(qn("w:val"), str(persian * 2))
    properties.find(qn("w:sz")).addnext(size)


def set_bold(style: CharacterStyle) -> None:
    """Word has a separate bold flag for Persian text."""
    style.font.bold = style.font.cs_bold = True

"""What a word processor finds in a Word file: its texts in reading order, and how they are set."""

import re
from io import BytesIO

from docx import Document
from docx.oxml.ns import qn

INVISIBLE = re.compile("[\u200e\u200f]")


class Word:
    def __init__(self, content):
        self.document = Document(BytesIO(content))
        section = self.document.sections[0]
        self.parts = [section.header.part.element, self.document.element.body, section.footer.part.element]

    def text(self):
        """A line for each paragraph: the head of the pages, what stands on them, their foot."""
        return "\n".join(text for part in self.parts for text in texts(part))

    def rows(self, place):
        """The cells of a table, the lines of each as one text."""
        return [["\n".join(texts(cell._tc)) for cell in row.cells] for row in self.document.tables[place].rows]

    def headings(self):
        return [
            (paragraph.style.name, texts(paragraph._p)[0])
            for paragraph in self.document.paragraphs
            if paragraph.style.name.startswith(("Title", "Heading"))
        ]

    def each(self, name):
        return [found for part in self.parts for found in part.iter(qn(name))]

    def runs(self):
        """Each run's text, and whether it is right to left."""
        return [(INVISIBLE.sub("", run.text), bool(run.xpath("w:rPr/w:rtl"))) for run in self.each("w:r")]

    def latin_in_rtl_runs(self):
        return [text for text, is_rtl in self.runs() if is_rtl and re.search("[A-Za-z]", text)]

    def wrong_directions(self):
        """Persian that is not set as such, by paragraph, run and table; only of a Persian file."""
        runs = [run for run in self.each("w:r") if re.search("[\u0621-\u064a\u0671-\u06cc]", "".join(run.itertext()))]
        return (
            [
                f"paragraph: {texts(one)}"
                for one in self.each("w:p")
                if one.find(f"{qn('w:pPr')}/{qn('w:bidi')}") is None
            ]
            + [f"run: {one.text}" for one in runs if one.find(f"{qn('w:rPr')}/{qn('w:rtl')}") is None]
            + ["table" for one in self.each("w:tbl") if one.tblPr.find(qn("w:bidiVisual")) is None]
        )


def texts(element):
    return [
        INVISIBLE.sub("", "".join(text.text or "" for text in paragraph.iter(qn("w:t"))))
        for paragraph in element.iter(qn("w:p"))
    ]

"""The mark of an edition in a file: its key and hashes, looked for as bytes. Nothing is parsed or unpacked whole.

A file comes from a stranger. So a text is read in pieces, a PDF at its two ends, and of a spreadsheet only the small
parts with its properties, each up to a limit. There is no XML or PDF parser that an entity or a bomb could meet.
"""

import re
from dataclasses import dataclass, field

from core.containers import BAD_ZIP, open_zip

KEY = re.compile(rb"(?<![0-9])(1[345][0-9]{2})/edition/([1-9][0-9]{0,3})(?![0-9])")
# The key of the document itself. Inside a text of JSON the quotation marks would stand behind a backslash.
OWN_KEY = re.compile(rb'"key"\s{0,8}:\s{0,8}"(1[345][0-9]{2})/edition/([1-9][0-9]{0,3})"')
HASH = re.compile(rb"(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])")
PIECE = 1024 * 1024
OVERLAP = 128  # bytes of the piece before, so that a mark on the border is seen
END = 256 * 1024  # bytes of each end of a PDF; its properties stand in one of them
MOST_MARKS = 50
PROPERTIES = ("docProps/core.xml", "docProps/custom.xml", "docProps/app.xml", "meta.xml")
MOST_PROPERTIES = 64 * 1024


@dataclass
class Marks:
    """Pairs (year, number) and hashes, each once, in the order in which the file has them.

    ``own`` are the keys that stand where the document names itself; a text may speak of other editions.
    """

    own: list = field(default_factory=list)
    mentioned: list = field(default_factory=list)
    hashes: list = field(default_factory=list)
    is_broken: bool = False
    is_word: bool = False

    @property
    def keys(self):
        return list(dict.fromkeys([*self.own, *self.mentioned]))

    def look_in(self, content):
        """Add what stands in some bytes; every other byte of a text in UTF-16 is NUL."""
        content = content.replace(b"\0", b"")
        self.add(self.own, (tuple(map(int, found.groups())) for found in OWN_KEY.finditer(content)))
        self.add(self.mentioned, (tuple(map(int, found.groups())) for found in KEY.finditer(content)))
        self.add(self.hashes, (found.group().decode() for found in HASH.finditer(content)))

    @staticmethod
    def add(known, found):
        for mark in found:
            if len(known) >= MOST_MARKS:
                return
            if mark not in known:
                known.append(mark)


def marks_of(file):
    """The marks in an open file, which is read from its beginning."""
    file.seek(0)
    head = file.read(8)
    marks = Marks()
    if head.startswith(b"%PDF-"):
        look_at_ends(file, marks)
    elif head.startswith(b"PK\x03\x04"):
        look_in_properties(file, marks)
    else:
        look_in_pieces(file, marks)
    return marks


def look_at_ends(file, marks):
    file.seek(0)
    marks.look_in(file.read(END))
    size = file.seek(0, 2)
    file.seek(max(END, size - END))
    marks.look_in(file.read(END))


def look_in_pieces(file, marks):
    file.seek(0)
    before = b""
    while piece := file.read(PIECE):
        marks.look_in(before + piece)
        before = piece[-OVERLAP:]


def look_in_properties(file, marks):
    """The properties of an office file, as bytes. What is no sound zip, or a monstrous one, has no marks."""
    try:
        with open_zip(file) as archive:
            names = set(archive.namelist())
            marks.is_word = "word/document.xml" in names
            for name in PROPERTIES:
                if name in names:
                    with archive.open(name) as part:
                        marks.look_in(part.read(MOST_PROPERTIES))
    except BAD_ZIP:
        marks.is_broken = True

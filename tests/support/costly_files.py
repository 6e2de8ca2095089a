"""Small files that are built to cost their reader much time or memory, and damage for sound ones."""

import io
import random
import struct
import zipfile

from PIL import Image

from tests.filing.office_files import old_office

MARK = "1403/edition/1"
MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
LINKS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
SHEET = "xl/worksheets/sheet1.xml"
START_OF_SCAN = b"\xff\xda"


def noise(length):
    return random.Random(0).randbytes(length)  # noqa: S311  (the same bytes in every run)


def zipped(parts, method=zipfile.ZIP_DEFLATED):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", method) as archive:
        for name, content in parts.items():
            archive.writestr(zipfile.ZipInfo(name), content, method)
    return out.getvalue()


def unzipped(content):
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def workbook(rows, *, prefix="", sheets=1, parts=None):
    """A marked XLSX whose sheets all have the same ``rows`` of XML. Noise keeps it within the ratio of compression."""
    namespace = f"xmlns:{prefix[:-1]}" if prefix else "xmlns"
    sheet = f'<{prefix}worksheet {namespace}="{MAIN}"><{prefix}sheetData>{rows}</{prefix}sheetData></{prefix}worksheet>'
    listed = "".join(f'<sheet name="S{number}" sheetId="{number}" r:id="a"/>' for number in range(1, sheets + 1))
    link = f'<Relationship Id="a" Type="{LINKS}/worksheet" Target="worksheets/sheet1.xml"/>'
    root = f'<Relationship Id="a" Type="{LINKS}/officeDocument" Target="xl/workbook.xml"/>'
    parts = {
        "[Content_Types].xml": "<Types/>",
        "_rels/.rels": f"<Relationships>{root}</Relationships>",
        "docProps/core.xml": f"<keywords>{MARK}</keywords>",
        "xl/workbook.xml": f'<workbook xmlns="{MAIN}" xmlns:r="{LINKS}"><sheets>{listed}</sheets></workbook>',
        "xl/_rels/workbook.xml.rels": f"<Relationships>{link}</Relationships>",
        SHEET: sheet,
    } | (parts or {})
    return zipped(parts | {"xl/media/noise.bin": noise(sum(map(len, parts.values())) // 90)})


def number_rows(count):
    return "".join(f'<row r="{row}"><c r="A{row}"><v>{row}</v></c></row>' for row in range(1, count + 1))


def far_cell(reference, prefix="x:"):
    row = reference.lstrip("ABCDEFGHIJKLMNOPQRSTUVWXYZ")
    rows = '<@row r="1"><@c r="A1"><@v>1</@v></@c></@row>'
    rows += f'<@row r="{row}"><@c r="{reference}"><@v>1</@v></@c></@row>'
    return workbook(rows.replace("@", prefix), prefix=prefix)


def with_number_format(code):
    """One cell, 5, in this format."""
    styles = f'<numFmts><numFmt numFmtId="164" formatCode="{code}"/></numFmts><cellXfs><xf numFmtId="164"/></cellXfs>'
    parts = {"xl/styles.xml": f'<styleSheet xmlns="{MAIN}">{styles}</styleSheet>'}
    return workbook('<row r="1"><c r="A1" s="0"><v>5</v></c></row>', parts=parts)


def slow_workbook():
    """Within every size limit, but its one sheet is listed thousands of times."""
    return workbook("<row/>" * 100_000, sheets=8000)


def repeated_text(length, times):
    """The reader copies one shared text into every cell."""
    rows = '<row><c t="s"><v>0</v></c></row>' * times
    return workbook(rows, parts={"xl/sharedStrings.xml": f'<sst xmlns="{MAIN}"><si><t>{"a" * length}</t></si></sst>'})


def circular_tables(sectors):
    """An OLE file that claims this many sectors of allocation table, listed by a sector that leads to itself."""
    content = bytearray(old_office("Workbook"))
    lists = -(-(sectors - 109) // 127)
    struct.pack_into("<I", content, 44, sectors)
    struct.pack_into("<2I", content, 68, 2, lists)
    return bytes(content) + struct.pack("<128I", *[0] * 127, 2)


def progressive_jpeg(side=64, *, scans=None, mode="L"):
    """A blank picture; ``scans`` is reached by repeating the last one."""
    out = io.BytesIO()
    Image.new(mode, (side, side)).save(out, "JPEG", progressive=True)
    body, end = out.getvalue()[:-2], out.getvalue()[-2:]
    repeats = scans - body.count(START_OF_SCAN) if scans else 0
    return body + body[body.rfind(START_OF_SCAN) :] * repeats + end


def damage(content, chance):
    """One of the ways in which a copy goes wrong. Half of them hit the first bytes, where formats have their header."""
    reach = len(content) if chance.random() < 0.5 else min(len(content), 128)
    place = chance.randrange(reach)
    length = chance.choice([1, 1, 2, 4, 32])
    before, after = content[:place], content[place + length :]
    return chance.choice(
        [
            before + chance.randbytes(length) + after,
            before + bytes(length) + after,
            before + b"\xff" * length + after,
            before + bytes([content[place] ^ 1 << chance.randrange(8)]) + content[place + 1 :],
            before + after,
            before + content[place : place + length] + content[place:],
            before,
        ]
    )


def damaged_copies(content, seed, count):
    """Every other copy of a ZIP is damaged inside a part, where no checksum gives it away."""
    chance = random.Random(seed)  # noqa: S311  (repeatable damage)
    parts = unzipped(content) if content.startswith(b"PK") else {}
    for number in range(count):
        if parts and number % 2:
            name = chance.choice(sorted(parts))
            yield zipped(parts | {name: damage(parts[name], chance)})
        else:
            yield damage(content, chance)

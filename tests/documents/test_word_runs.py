"""Every run of a Word file has one direction."""

import datetime as dt
import time
from random import Random

import pytest
from docx.oxml.ns import qn

from documents.cells import beside, code, strong
from documents.word.file import WordFile
from documents.word.phrases import LEFT_TO_RIGHT, RIGHT_TO_LEFT
from tests.support.word_text import Word, texts

MIXED = "دوره Microsoft Excel پیشرفته"


def word_file(language="fa", title="Title", foot=()):
    return WordFile(language=language, title=title, author="", day=dt.date(2025, 1, 1), marks=[], foot=foot)


def paragraph(cell, language="fa"):
    return word_file(language).paragraphs(cell, "Normal")[0]


def runs(element):
    return [(run.text.strip("\u200e\u200f"), bool(run.xpath("w:rPr/w:rtl"))) for run in element.iter(qn("w:r"))]


@pytest.mark.parametrize(
    "phrase",
    [
        *("C#", "C++", ".NET", "ASP.NET Core", "Microsoft Excel 2019", "ISO 9001:2015", "R&D", "3D", "2.5GHz", "A+"),
        *("https://a.example/b_(c)?d=1&e=%20#f", "https://a.example/", "a.b+c@d.example", "0912.ali@d.example"),
        *("@cluster", "Café", "CO₂", "m²", "Excel (2019)", 'The "Best" Firm', "C#, C++ & F#"),
        *("۱۴۰۳/۰۵/۱۲", "1403/5/12"),
    ],
)
@pytest.mark.parametrize(("before", "after"), [("دوره ", " است"), ("دوره (", ")."), ("دوره «", "»"), ("با ", "، و")])
def test_phrase_stays_whole(phrase, before, after):
    assert runs(paragraph(before + phrase + after)) == [(before, True), (phrase, False), (after, True)]


@pytest.mark.parametrize(("before", "after"), [("است.", "."), ("با ", "/اکسل"), ("۱. با ", " (نسخه ۲)")])
def test_persian_punctuation_stays_outside(before, after):
    assert runs(paragraph(f"{before}Excel{after}")) == [(before, True), ("Excel", False), (after, True)]


def test_outer_signs_get_direction_marks():
    assert paragraph("با .NET و C# و Go").text == "با \u200e.NET و C#\u200e و Go"


def test_latin_keeps_its_font_beside_persian_digits():
    element = paragraph("گواهی ISO ۹۰۰۱")

    assert runs(element) == [("گواهی ", True), ("ISO ", False), ("۹۰۰۱", False)]
    assert element.xpath("w:r[w:rPr/w:cs]/w:t/text()") == ["۹۰۰۱"]


def test_parts_keep_their_style():
    assert paragraph(strong(MIXED)).xpath("w:r/w:rPr/w:rStyle/@w:val") == ["Strong"] * 3


@pytest.mark.parametrize("language", ["fa", "en"])
def test_every_writer_splits_runs(language):
    file = word_file(language, MIXED, [MIXED])
    file.title(MIXED)
    file.heading(MIXED, 1)
    file.words(MIXED)
    file.facts([[MIXED, MIXED]])
    file.table([MIXED], [1], [[MIXED]], [MIXED])
    file.schedule([MIXED, "1"], [[MIXED, "x"]])
    file.boxes([MIXED], columns=1, height=10)

    word = Word(file.content())

    assert word.latin_in_rtl_runs() == []
    assert word.runs().count(("Microsoft Excel", False)) == 13
    assert word.text().count(MIXED) == 13


@pytest.mark.parametrize("cell", [MIXED, ["p", "ICT در خوشه"]])
def test_persian_paragraph_turns_in_english(cell):
    element = paragraph(cell, "en")

    assert element.xpath("w:pPr/w:bidi")
    assert not element.xpath("w:dir")


def test_english_line_of_persian_text_stays():
    assert not paragraph(["p", "Excel 2019."], "en").xpath("w:pPr/w:bidi")


def test_persian_title_is_embedded_in_english():
    (embedding,) = paragraph(beside("Plan", ["p", MIXED]), "en").xpath("w:dir[@w:val='rtl']")

    assert runs(embedding) == [("دوره ", True), ("Microsoft Excel", False), (" پیشرفته", True)]


def test_english_sentence_splits_off_persian():
    assert runs(paragraph("Plan “بازار تازه” is late.", "en")) == [
        ("Plan “", False),
        ("بازار تازه", True),
        ("” is late.", False),
    ]


def test_quoted_persian_title_keeps_its_latin_words():
    (embedding,) = paragraph(f"Plan “{MIXED}” is late.", "en").xpath("w:dir[@w:val='rtl']")

    assert runs(embedding) == [("دوره ", True), ("Microsoft Excel", False), (" پیشرفته", True)]


def test_quoted_english_title_stays_left_to_right():
    assert not paragraph("Plan “A fair in اهواز today” is late.", "en").xpath("w:dir")


def test_embedded_paragraph_is_no_spacer():
    file = word_file()
    file.write([file.document.add_table(1, 1)._tbl])
    file.words(code("گزارش.pdf"))
    file.words("پایان")

    file.tighten()

    assert "گزارش.pdf" in Word(file.content()).text()


def test_symbol_bullets_are_replaced():
    assert texts(paragraph("\uf0fc یک \uf0fb دو")) == ["✓ یک ✗ دو"]


@pytest.mark.parametrize("language", ["fa", "en"])
def test_random_text_is_unchanged(language):
    random = Random(1)  # noqa: S311 (repeatable test data)
    file = word_file(language)
    lines = ["".join(random.choices('aZéبی۱1 ./#+@()«»"،\u200c', k=20)) for _line in range(300)]
    for line in lines:
        file.words(random.choice([line, ["p", line], code(line)]))

    word = Word(file.content())

    assert texts(word.document.element.body) == lines
    assert word.latin_in_rtl_runs() == []


@pytest.mark.parametrize("unit", ["1", "1.", "1-", "1+a.", "1a،", "a (", " ", "a ب", '"', "(", "+", "1/", "ب [", "“ب"])
@pytest.mark.parametrize("pattern", [LEFT_TO_RIGHT, RIGHT_TO_LEFT], ids=["Latin", "Persian"])
def test_long_text_is_split_quickly(unit, pattern):
    started = time.process_time()

    for start in ("", "a", "ب"):
        pattern.split(start + unit * 100_000)

    assert time.process_time() - started < 3

"""No text costs much more than letters do. The inputs of ``hangs`` would take many minutes in quadratic time."""

import sys
import unicodedata

import pytest
from django.core.exceptions import ValidationError

from persian import amounts
from persian.amounts import head_factor, read_percent, read_rials, read_whole
from persian.text import MAX_MARKS, normalise, plain, search_key
from spreadsheets.importing.money import factors_in

hangs = pytest.mark.timeout(60)
SHADDA = "\u0651"
FATHA = "\u064e"


@pytest.mark.parametrize("text", ["مُحَمَّد", "مُحَمَّدٌ" + "." * 100, "❤\ufe0f" * 100, "مُحَمَّد " * 100 + "…" * 40])
def test_ordinary_marks_stay(text):
    assert normalise(text) == unicodedata.normalize("NFC", text)


@pytest.mark.parametrize("between", ["", "\u200b", "\u0640"])
def test_surplus_marks_go_before_sorting(between):
    text = "م" + (SHADDA + between) * MAX_MARKS + FATHA * 5 + "د"

    assert normalise(text) == "م" + SHADDA * MAX_MARKS + "د"


def test_every_mark_is_limited():
    signs = map(chr, range(sys.maxunicode + 1))
    marks = [sign for sign in signs if unicodedata.combining(unicodedata.normalize("NFD", sign)[0])]

    assert marks
    assert [mark for mark in marks if len(normalise("1" + mark * 100)) > 1 + MAX_MARKS] == []


def test_limited_text_is_normal():
    once = normalise("م" + "\u0344" * MAX_MARKS)  # each is two marks

    assert normalise(once) == once


@hangs
@pytest.mark.parametrize("read", [normalise, search_key])
def test_million_marks_are_cut(read):
    assert len(read("م" + (SHADDA + FATHA) * 500_000)) <= 1 + MAX_MARKS


def test_joiners_leave_single_spaces():
    assert plain("1 \u200d \u200d 200") == "1 200"


@hangs
@pytest.mark.parametrize("read", [read_rials, read_whole, read_percent])
def test_spaces_and_joiners_are_no_amount(read):
    with pytest.raises(ValidationError):
        read("1" + " \u200d" * 200_000 + "x")


def test_endless_sum_is_refused_unread(monkeypatch):
    monkeypatch.setattr(amounts, "read_scaled", lambda *_args: pytest.fail("A part was read."))

    with pytest.raises(ValidationError):
        read_rials("1 و " * 100 + "1")


@pytest.mark.parametrize(("word", "factor"), [("mıllıon", 10**6), ("BİLLİON", 10**9), ("thouſand", 1000)])
def test_scale_is_read_in_any_case(word, factor):
    assert read_rials(f"5 {word}") == 5 * factor
    assert head_factor(f"Budget ({word} rials)") == factor
    assert factors_in(f"Budget ({word} rials)") == {factor}

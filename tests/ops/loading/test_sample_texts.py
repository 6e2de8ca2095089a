"""The texts of the sample: Persian with its half spaces and letters."""

import re

import pytest

from persian.text import normalise
from tests.ops.loading.build_files import KHUZESTAN

HALF_SPACE_MISSING = re.compile(r"(?<![آ-ی])(?:ن?می) [آ-ی]|[آ-ی] (?:ها|های|هایی)(?![آ-ی])")


@pytest.mark.parametrize("path", sorted(KHUZESTAN.glob("*.toml")), ids=lambda path: path.name)
def test_persian_stands_with_its_half_spaces_and_letters(path):
    text = path.read_text(encoding="utf-8").rstrip("\n")

    assert HALF_SPACE_MISSING.findall(text) == []
    assert re.findall(r"[\u0643\u064a\u0649]|\u200c\s|\s\u200c", text) == []
    assert [line for line in text.split("\n") if normalise(line) != re.sub(" +", " ", line).strip()] == []


def test_a_missing_half_space_would_be_found():
    assert HALF_SPACE_MISSING.findall("برنامه می شود و بنگاه های استان") == ["می ش", "ه های"]
    assert HALF_SPACE_MISSING.findall("برنامه می‌شود و بنگاه‌های استان") == []

"""Names that may be one person's."""

import pytest

from persian.names import SimilarNames


@pytest.mark.parametrize(
    ("known", "name"),
    [("رضا کیان", "مهندس رضا کیان"), ("Sara O'Neil", "Sara O’Neil"), ("رضا کیان", "کیان"), ("دکتر کیان", "رضا کیان")],
)
def test_similar_name_is_found(known, name):
    assert SimilarNames([known]).find(name) == [known]


@pytest.mark.parametrize(
    ("known", "name"), [("رضا کیان", "مینا کیان"), ("آقای کیان", "خانم کیان"), ("رضا کیان", "رضا"), ("دکتر", "مهندس")]
)
def test_other_name_is_not_found(known, name):
    assert SimilarNames([known]).find(name) == []

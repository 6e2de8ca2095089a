import pytest
from django.utils import translation

from persian.number_words import spelled_out


@pytest.mark.parametrize(
    ("value", "persian", "english"),
    [
        (0, "صفر", "zero"),
        (99, "نود و نه", "ninety-nine"),
        (115, "یکصد و پانزده", "one hundred and fifteen"),
        (1001, "یک هزار و یک", "one thousand and one"),
        (82_500_000, "هشتاد و دو میلیون و پانصد هزار", "eighty-two million five hundred thousand"),
        (2_020_000_000_000, "دو هزار و بیست میلیارد", "two trillion twenty billion"),
    ],
)
def test_a_number_is_spelled_out(value, persian, english):
    for language, words in (("fa", persian), ("en", english)):
        with translation.override(language):
            assert spelled_out(value) == words


def test_a_negative_number_is_refused():
    with pytest.raises(ValueError, match="negative"):
        spelled_out(-1)

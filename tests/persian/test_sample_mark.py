"""The mark of a sample is drawn once for each language."""

from django.utils.html import strip_tags
from django.utils.translation import override

from core.templatetags.components import sample_mark


def test_each_language_has_its_own_word():
    words = []
    for language in ("fa", "en", "fa"):
        with override(language):
            words.append(strip_tags(sample_mark(is_sample=True)).strip())

    assert words == ["نمونه", "Sample", "نمونه"]

"""The index of parts of words says the same as the texts, whatever became of them."""

from random import Random

import pytest
from django.db import connection

from council.models import Decision, DecisionWords
from council.services.words import keep_missing
from persian import trigrams
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def found(*words):
    rows = trigrams.narrowed(DecisionWords.objects.all(), words, "key")
    for word in words:
        rows = rows.filter(key__contains=word)
    return sorted(rows.values_list("decision__text", flat=True))


def test_what_is_written_changed_and_deleted_is_found_as_it_is_now():
    one, two = (build.adopted_decision(text=text) for text in ('شبکه "کارون" 100%', "آموزش شبکه"))

    assert found("شبکه") == sorted([one.text, two.text])
    assert found("شبکه", "کارون") == [one.text]
    assert found('"کار') == found("100%") == [one.text]
    DecisionWords.objects.filter(decision=one).update(key="بودجه")
    assert (found("کارون"), found("بودجه")) == ([], [one.text])
    DecisionWords.objects.filter(decision=one).delete()
    assert found("بودجه") == []
    assert keep_missing() == 1
    assert found("کارون") == [one.text]
    assert Decision.objects.count() == 2


@pytest.mark.sqlite  # PostgreSQL keeps its indexes itself
def test_an_index_that_lost_its_triggers_is_not_asked_and_is_made_anew(monkeypatch):
    made = build.adopted_decision(text="شبکه کارون")
    monkeypatch.setattr(trigrams, "_known", {})
    with connection.cursor() as cursor:
        cursor.execute("DROP TRIGGER council_decisionwords_key_trigrams_in")
    later = build.adopted_decision(text="شبکه شوش")

    assert found("شبکه") == sorted([made.text, later.text])
    trigrams.make_missing()
    monkeypatch.setattr(trigrams, "_known", {})
    assert found("شبکه") == sorted([made.text, later.text])
    assert trigrams.narrowed(DecisionWords.objects.all(), ["شوش"], "key").get().decision == later


def test_what_the_index_finds_holds_the_word_letter_by_letter():
    """So nobody compares the texts again."""
    random = Random(1403)  # noqa: S311  (the same cases every time)
    texts = ["".join(random.choices('ابپ ab1/"%_*-', k=14)) for _number in range(60)]
    for text in texts:
        DecisionWords.objects.filter(decision=build.adopted_decision()).update(key=text)
    begins = [random.randrange(11) for _text in texts]
    words = {text[begin : begin + random.randint(1, 5)] for text, begin in zip(texts, begins, strict=True)}

    for word in words | {"ابپabابپ", "aba", '""" ', "اب*"}:
        rows, unsure = trigrams.looked_up(DecisionWords.objects.all(), [word], "key")
        for text in unsure:
            rows = rows.filter(key__contains=text)
        assert sorted(rows.values_list("key", flat=True)) == sorted(text for text in texts if word in text), word

"""Maintain the search text of decisions."""

from collections.abc import Iterable
from typing import Any

from council.models import Decision, DecisionWords
from council.models.words import key_of
from persian.private_numbers import MASK

AT_A_TIME = 500


def keep_words(decisions: Iterable[Decision]) -> None:
    """Upsert the search text of these decisions. One query per 500."""
    rows = [DecisionWords(decision=decision, key=key_of(decision)) for decision in decisions]
    DecisionWords.objects.bulk_create(
        rows, batch_size=AT_A_TIME, update_conflicts=True, unique_fields=["decision"], update_fields=["key"]
    )


def follow_correction(decision: Any, _correction: Any, _by: Any) -> None:
    keep_words([decision])


def keep_missing() -> int:
    """Index decisions that bypassed ``adopt_decision()``, as in an earlier release. Returns their number."""
    missing = Decision.objects.filter(state=Decision.State.ADOPTED, words=None).only("number", "text", "text_en")
    found = list(missing.order_by("pk")[: 20 * AT_A_TIME])
    keep_words(found)
    return len(found)


def drop_private_numbers() -> None:
    """An earlier release indexed them, so the register's search would give one away digit by digit."""
    adopted = Decision.objects.filter(state=Decision.State.ADOPTED).only("number", "text", "text_en")
    keep_words(one for one in adopted.iterator() if MASK in one.text + one.text_en)

"""The note that is published with minutes which were corrected after a vote was recorded."""

import hashlib
from dataclasses import dataclass

from django.utils import translation
from django.utils.translation import gettext as _

from council.domain.electorate import read_roll_call
from council.domain.minutes.contradictions import Contradiction, compare_votes, read_decisions, stated_facts
from council.models import Meeting


@dataclass(frozen=True)
class PublicNote:
    """``facts``: see ``Correction``."""

    text: str
    text_en: str
    facts: dict[str, list[str]]

    @property
    def fingerprint(self) -> str:
        return hashlib.sha256(repr(self).encode()).hexdigest()[:32]


def draft_note(meeting: Meeting) -> PublicNote | None:
    """None if there is nothing new to say. Notes cannot be deleted, so an outdated one is replaced or withdrawn."""
    stated = stated_facts(meeting)
    compared = compare_votes(read_roll_call(meeting), read_decisions(meeting))
    changed = [one for one in compared if one.facts != stated.get(one.decision.key, [])]
    if not changed:
        return None
    confidential = set(meeting.agenda.confidential().values_list("pk", flat=True))
    texts = {}
    for language in ("fa", "en"):
        with translation.override(language):
            texts[language] = write_lines(changed, stated, confidential)
    return PublicNote(texts["fa"], texts["en"], {one.decision.key: one.facts for one in changed})


def write_lines(changed: list[Contradiction], stated: dict[str, list[str]], confidential_items: set[int]) -> str:
    """Decisions that changed alike share a line."""
    groups: dict[str, list[str]] = {}
    for one in changed:
        is_confidential = one.decision.agenda_item_id in confidential_items
        sentences = [change.statement(is_confidential=is_confidential) for change in one.changes]
        if not sentences:
            sentences.append(_("The minutes now agree with the vote as it was recorded."))
        if one.decision.key in stated:
            sentences.append(_("This replaces the earlier note."))
        groups.setdefault(" ".join(dict.fromkeys(sentences)), []).append(one.decision.key)
    return "\n".join(f"{name_decisions(numbers)}: {statement}" for statement, numbers in groups.items())


def name_decisions(numbers: list[str]) -> str:
    text = _("Decisions %(number)s") if len(numbers) > 1 else _("Decision %(number)s")
    return text % {"number": _(", ").join(numbers)}

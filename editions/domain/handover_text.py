"""The sentence in which reports state the handover."""

import datetime as dt
from typing import Any

from django.utils.translation import gettext as _

from council.models.decision import paper_note
from persian.direction import reference
from reports.domain.wording.words import Words


def handover_sentence(document: dict[str, Any], words: Words) -> str:
    """Empty if the document states none."""
    facts = document.get("handed_over")
    if not facts:
        return ""
    values = {"day": words.day(dt.date.fromisoformat(facts["day"])), "number": reference(facts["decision"])}
    text = _("The cluster was handed over on %(day)s, by decision %(number)s.")
    if receiver := facts["receiver"]:
        text = _("The cluster was handed over to %(network)s on %(day)s, by decision %(number)s.")
        values["network"] = words.plain(receiver["fa"], receiver["en"])
    note = paper_note(facts.get("paper"))
    return f"{text % values} {note}." if note else text % values

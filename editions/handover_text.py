"""The sentence in which reports state the handover."""

import datetime as dt
from typing import Any

from django.utils.translation import gettext as _

from persian.direction import reference
from reports.pages.words import Words


def handover_sentence(document: dict[str, Any], words: Words) -> str:
    """Empty if the document states none."""
    facts = document.get("handed_over")
    if not facts:
        return ""
    values = {"day": words.day(dt.date.fromisoformat(facts["day"])), "number": reference(facts["decision"])}
    if not (receiver := facts["receiver"]):
        return _("The cluster was handed over on %(day)s, by decision %(number)s.") % values
    text = _("The cluster was handed over to %(network)s on %(day)s, by decision %(number)s.")
    return text % (values | {"network": words.plain(receiver["fa"], receiver["en"])})

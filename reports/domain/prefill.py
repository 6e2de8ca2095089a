"""The first draft of a news item about a meeting."""

import re
from typing import Any

from django.utils import translation

from core.governance import gettext as _
from council.models import Decision, Meeting
from persian.jalali import format_day

MARKUP = re.compile(r"[\\`*_\[\]<>#|&]|^[-+]|(?<=\d)[.)](?= )")


def meeting_draft(meeting: Meeting) -> dict[str, Any]:
    """Form values in both languages. Confidential and revoked decisions are left out."""
    adopted = Decision.objects.adopted().filter(agenda_item__meeting=meeting).order_by("number")
    decisions = [decision for decision in adopted if not decision.is_confidential]
    values = {"meeting": meeting.pk, "date": meeting.held_on}
    for language, suffix in (("fa", ""), ("en", "_en")):
        with translation.override(language):
            title = _("The council met on %(day)s") % {"day": format_day(meeting.held_on)}
            lines = [f"- {escaped(decision.shown_text)}" for decision in decisions]
            text = "\n".join([_("These decisions were adopted:"), "", *lines]) if lines else f"{title}."
            values |= {f"title{suffix}": title, f"text{suffix}": text}
    return values


def escaped(text: str) -> str:
    """One line that Markdown shows as it was typed."""
    return MARKUP.sub(r"\\\g<0>", " ".join(text.split()))

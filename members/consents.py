"""What a firm agreed or refused to publish, and when, according to its history."""

import datetime as dt
from typing import NamedTuple

from django.utils import timezone

from members.models import Firm, FirmReview

CONSENTS = ("is_listed", *Firm.CONSENTS)


class Statement(NamedTuple):
    """``when`` is a time and a version number. Without consent or refusal, the firm was never asked."""

    is_given: bool
    is_refused: bool
    when: tuple[dt.datetime, int]

    def overrides(self, other: "Statement") -> bool:
        return self.is_refused and other.is_given and self.when >= other.when


def agreed_since(firm: Firm) -> dict[str, dt.date]:
    """The day of each consent that is given now, by its name. One query."""
    names = [name for name in ("is_listed", *Firm.CONSENTS) if getattr(firm, name)]
    days: dict[str, dt.date] = {}
    standing = set(names)
    for at, *given in firm.history.order_by("-history_date", "-history_id").values_list("history_date", *names):
        standing -= {name for name, is_given in zip(names, given, strict=True) if not is_given}
        days |= dict.fromkeys(standing, timezone.localdate(at))
    return days


def statements(firm: Firm) -> dict[str, Statement]:
    """The record's latest word on each consent; for a merged record, before the merge. Two queries."""
    history = firm.history.exclude(state=Firm.State.MERGED).order_by("-history_id")
    versions = list(history.values("history_date", "history_id", *CONSENTS))
    was_asked = not firm.reviews.filter(act__in=[FirmReview.Act.ADDED, FirmReview.Act.IMPORTED]).exists()
    found = {}
    for name in CONSENTS:
        is_given = versions[0][name] if firm.merged_into_id and versions else getattr(firm, name)
        when = (firm.created_at, 0)
        for version in versions:
            if version[name] != is_given:
                break
            when = (version["history_date"], version["history_id"])
        is_refused = not is_given and (was_asked or any(version[name] for version in versions))
        if is_refused and firm.round > 1 and firm.applied_at:  # applying again repeats the refusal
            when = max(when, (firm.applied_at, 0))
        found[name] = Statement(is_given, is_refused, when)
    return found


def speaks_for(application: Firm, firm: Firm) -> bool:
    """Whether the firm itself sent this record: somebody registered it, and nobody else represents the firm."""
    others = firm.representatives.current().exclude(user__in=application.representatives.current().values("user"))
    return application.reviews.filter(act=FirmReview.Act.APPLIED).exists() and not others.exists()

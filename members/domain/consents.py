"""What a firm agreed or refused to publish, and when, according to its history."""

import datetime as dt
from typing import NamedTuple

from django.utils import timezone

from members.domain.unverified import has_unverified_contact
from members.models import Firm, FirmReview

CONSENTS = ("is_listed", *Firm.CONSENTS)
UNDATED = (dt.datetime.min.replace(tzinfo=dt.UTC), 0)  # an imported list may be older than any refusal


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
    """The latest word on each consent in the record and those merged into it; for a merged record, before the merge.

    An answer dates from when the firm gave it, not from the merge that copied it.
    """
    history = firm.history.exclude(state=Firm.State.MERGED).order_by("-history_id")
    versions = list(history.values("history_date", "history_id", "state", *CONSENTS))
    acts = set(firm.reviews.values_list("act", flat=True))
    was_asked = not acts & {FirmReview.Act.ADDED, FirmReview.Act.IMPORTED}
    merges = merged_statements(firm, [version["history_id"] for version in versions])
    found = {}
    for name in CONSENTS:
        is_given = versions[0][name] if firm.merged_into_id and versions else getattr(firm, name)
        when = (firm.created_at, 0)
        state = ""
        for version in versions:
            if version[name] != is_given:
                break
            when = (version["history_date"], version["history_id"])
            state = version["state"]
        source = merges.get(when[1], {}).get(name)
        if source and (source.is_given if is_given else source.is_refused):
            when = source.when
        elif is_given and state == Firm.State.APPLIED and FirmReview.Act.IMPORTED in acts:
            when = UNDATED
        refusals = [one[name].when for one in merges.values() if one[name].is_refused]
        if was_asked or any(version[name] for version in versions):
            refusals.append(when)
        if refusals and firm.round > 1 and firm.applied_at:  # applying again repeats the refusal
            refusals.append((firm.applied_at, 0))
        is_refused = not is_given and bool(refusals)
        found[name] = Statement(is_given, is_refused, max(refusals) if is_refused else when)
    return found


def merged_statements(firm: Firm, versions: list[int]) -> dict[int, dict[str, Statement]]:
    """Those of each record merged into this one, by the version that the merge wrote: the next after it retired."""
    retired = dict(Firm.history.filter(merged_into=firm.pk).order_by("-history_id").values_list("id", "history_id"))
    return {
        min((one for one in versions if one > retired[record.pk]), default=retired[record.pk]): statements(record)
        for record in Firm.objects.filter(pk__in=retired)
    }


def speaks_for(application: Firm, firm: Firm) -> bool:
    """Whether the firm itself sent this record: somebody registered it, and nobody else represents the firm."""
    others = firm.representatives.current().exclude(user__in=application.representatives.current().values("user"))
    is_registered = application.reviews.filter(act=FirmReview.Act.APPLIED).exists()
    return is_registered and not others.exists() and not has_unverified_contact(application)

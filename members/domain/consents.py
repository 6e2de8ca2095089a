"""What a firm agreed or refused to publish, and when, according to its history."""

import datetime as dt
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.utils import timezone

from members.domain.unverified import has_unverified_contact
from members.models import Firm, FirmReview

CONSENTS = ("is_listed", *Firm.CONSENTS)
LISTING = ("is_listed", *Firm.BY_ONE_CHOICE)  # all but the phone, which is asked about separately
UNDATED = (dt.datetime.min.replace(tzinfo=dt.UTC), 0)  # an imported list may be older than any refusal
Moment = tuple[dt.datetime, int]


class Statement(NamedTuple):
    """``when`` is a time and a version number. Without consent or refusal, the firm was never asked."""

    is_given: bool
    is_refused: bool
    when: Moment

    def overrides(self, other: Statement) -> bool:
        return self.is_refused and other.is_given and self.when >= other.when


@dataclass(frozen=True)
class ConsentHistory:
    """A record's versions, newest first, and the ``merged_statements()`` of the records that were merged into it.

    ``was_asked`` is False if staff added or imported the record: then a missing consent need not be a refusal.
    """

    firm: Firm
    versions: list[dict[str, Any]]
    merges: dict[int, dict[str, Statement]]
    was_asked: bool
    was_imported: bool

    def get_statement(self, name: str) -> Statement:
        is_given = self.is_given(name)
        when = self.find_answer_time(name, is_given=is_given)
        if is_given:
            return Statement(is_given=True, is_refused=False, when=when)
        refusals = self.find_refusal_times(name, missing_since=when)
        return Statement(is_given=False, is_refused=bool(refusals), when=max(refusals, default=when))

    def is_given(self, name: str) -> bool:
        """Whether the consent is given now or, for a merged record, was given just before the merge."""
        if self.firm.merged_into_id and self.versions:
            return self.versions[0][name]
        return getattr(self.firm, name)

    def find_answer_time(self, name: str, *, is_given: bool) -> Moment:
        """Return since when the consent has been given, or missing, without interruption."""
        since = self.firm.created_at
        version_id = 0
        state = ""
        for version in self.versions:
            if version[name] != is_given:
                break
            since = version["history_date"]
            version_id = version["history_id"]
            state = version["state"]
        if source := self.merges.get(version_id, {}).get(name):
            # With two applications in the queue, merging the first must not make its answer look like the newer one.
            is_copied = source.is_given if is_given else source.is_refused
            if is_copied:
                return source.when
        is_from_imported_list = self.was_imported and state == Firm.State.APPLIED
        if is_given and is_from_imported_list:
            return UNDATED
        return since, version_id

    def find_refusal_times(self, name: str, *, missing_since: Moment) -> list[Moment]:
        """Return when the firm refused a consent that is missing now; empty if it was never asked."""
        refusals = [merged[name].when for merged in self.merges.values() if merged[name].is_refused]
        was_withdrawn = any(version[name] for version in self.versions)
        if self.was_asked or was_withdrawn:
            refusals.append(missing_since)
        if name in (self.firm.declined_consents or ()):
            refusals.append(UNDATED)
        if refusals and self.firm.round > 1 and self.firm.applied_at:  # applying again repeats the refusal
            refusals.append((self.firm.applied_at, 0))
        return refusals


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
    rows = firm.history.exclude(state=Firm.State.MERGED).order_by("-history_id")
    versions = list(rows.values("history_date", "history_id", "state", *CONSENTS))
    acts = set(firm.reviews.values_list("act", flat=True))
    history = ConsentHistory(
        firm=firm,
        versions=versions,
        merges=merged_statements(firm, [version["history_id"] for version in versions]),
        was_asked=acts.isdisjoint({FirmReview.Act.ADDED, FirmReview.Act.IMPORTED}),
        was_imported=FirmReview.Act.IMPORTED in acts,
    )
    return {name: history.get_statement(name) for name in CONSENTS}


def has_chosen(firm: Firm) -> bool:
    """Whether the firm ever gave or refused a consent. Listing adds details only for a firm that was never asked."""
    if has_stated_consent(firm):
        return True
    said = statements(firm)
    return any(said[name].is_refused for name in LISTING)


def has_stated_consent(firm: Firm) -> bool:
    """Whether its record holds a consent, or an imported refusal. No query."""
    return any(getattr(firm, name) or name in (firm.declined_consents or ()) for name in LISTING)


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

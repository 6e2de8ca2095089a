"""Proposals as voters are shown them, and what has changed in them since the invitation."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from django.db.models import OuterRef, Subquery
from django.utils.translation import gettext as _

from accounts.domain.current_user import AnyUser
from council.models import Invitation
from council.models.cluster import in_language
from council.models.decision import closed_words
from council.registries import subjects
from persian.direction import reference

Record = dict[str, Any]


@dataclass(frozen=True)
class ShownProposal:
    """A proposal for one reader. ``is_closed``: it is confidential to them, and ``text`` only says until when."""

    text: str
    subject: list[subjects.ShownItem] = field(default_factory=list)
    supersedes: str = ""
    is_closed: bool = False


@dataclass(frozen=True)
class Review:
    """What the secretary sees before a vote. ``fingerprint`` goes back with the form that records the adoption."""

    subject: list[subjects.ShownItem]
    changes: list[str]
    fingerprint: str


def subject_of(proposal: Any) -> subjects.Snapshot:
    """The snapshot, read once for each instance; no query if the proposal is annotated with ``has_links=False``."""
    if not hasattr(proposal, "subject_read"):
        proposal.subject_read = subjects.snapshot(proposal) if getattr(proposal, "has_links", True) else []
    snapshot: subjects.Snapshot = proposal.subject_read
    return snapshot


def shown_proposals(item: Any, user: AnyUser | None = None) -> list[ShownProposal]:
    """The ``proposals`` of an item. A confidential one is only for a signed-in reader, not for a message or a link."""
    is_reader = bool(user and user.has_perm("council.view_decision"))
    return [
        ShownProposal(in_language(one.text, one.text_en), subjects.display(subject_of(one)), superseding(one))
        if is_reader or not one.is_confidential
        else ShownProposal(closed_words(one.confidential_until), is_closed=True)
        for one in getattr(item, "proposals", [])
    ]


def superseding(proposal: Any) -> str:
    return supersedes_line(proposal.supersedes.number) if proposal.supersedes_id else ""


def supersedes_line(number: str) -> str:
    return _("Supersedes decision %(number)s.") % {"number": reference(number)}


def record_of(proposal: Any) -> Record:
    wording = {"text": proposal.text, "text_en": proposal.text_en, "supersedes": proposal.supersedes_id}
    return wording | {"subject": subject_of(proposal)}


def records_of(agenda: Iterable[Any]) -> dict[str, Record]:
    """What an invitation stores of the proposals on its agenda."""
    return {str(one.pk): record_of(one) for item in agenda for one in item.proposals}


def last_sent(meeting: str = "pk") -> Subquery:
    """A subquery for the records of a meeting's latest invitation; NULL if there is none, or it stored none."""
    rows = Invitation.objects.filter(meeting=OuterRef(meeting)).order_by("-round", "pk")
    return Subquery(rows.values("proposals")[:1])


def changes_since(sent: dict[str, Record] | None, proposal: Any) -> list[str]:
    """One sentence for each difference between the proposal and what the invitation said of it."""
    if sent is None:
        return []
    old = sent.get(str(proposal.pk))
    if old is None:
        return [_("This proposal was not in the invitation.")]
    lines = [
        _("The invitation said: %(text)s") % {"text": old[name] or "—"}
        for name in ("text", "text_en")
        if old[name] != getattr(proposal, name)
    ]
    if old["supersedes"] != proposal.supersedes_id:
        lines.append(superseding(proposal) or _("It no longer supersedes an earlier decision."))
    return lines + [str(change) for change in subjects.changes(old["subject"], subject_of(proposal))]


def review_of(proposal: Any, sent: dict[str, Record] | None) -> Review:
    snapshot = subject_of(proposal)
    return Review(subjects.display(snapshot), changes_since(sent, proposal), subjects.fingerprint(snapshot))

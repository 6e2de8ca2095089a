"""What each tab of a member's page shows."""

from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from django.db.models import Exists, OuterRef
from django.http import HttpRequest
from django.utils.text import capfirst

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from core.admin.confirmation import refusals_from
from filing.versions import readable
from members.admin.staff.actions import is_own
from members.domain.contacts import current_contact
from members.domain.firm_fields import firm_field
from members.domain.recipients import is_reachable
from members.models import Firm, FirmChange, FirmDocument, FirmReview, Representative
from members.registries import staff_page as registry
from members.services.colleagues import STAFF_PERMISSION
from members.services.returns import require_member
from members.views.desk.returns import desk_returns
from persian.jalali import year_of

VERSIONED = ("state", *(name for name in Firm.TOLD if name != "wants_requests"), "language")
MOST_VERSIONS = 100


@dataclass(frozen=True)
class Version:
    at: Any
    by: User | None
    changes: list[tuple[Any, str, str]]


def entries_of(firm: Firm, user: User) -> list[registry.Entry]:
    """The newest first."""
    found = [entry for entries in registry.timeline.of(firm, user) for entry in entries]
    return sorted(found, key=lambda entry: entry.day, reverse=True)


def overview(request: HttpRequest, firm: Firm) -> dict[str, Any]:
    entries = entries_of(firm, signed_in_user(request))
    kinds = {entry.kind.key: entry.kind for entry in entries}
    chosen = request.GET.get("kind") if request.GET.get("kind") in kinds else ""
    restorable = Representative.objects.restorable().filter(pk=OuterRef("pk"))
    people = firm.representatives.select_related("user").annotate(is_restorable=Exists(restorable))
    return {
        "kinds": sorted(kinds.values(), key=lambda kind: kind.key),
        "chosen_kind": chosen,
        "entries": [(year_of(entry.day), entry) for entry in entries if chosen in ("", entry.kind.key)],
        "cards": registry.cards.of(firm, request.user),
        "people": [row for row in people if row.is_current or row.is_restorable],
        "contact": current_contact(firm, people),
        "is_reachable": is_reachable(firm),
        "invitations": list(firm.invitations.open().with_delivery()),
        "may_remove": request.user.has_perm(STAFF_PERMISSION),
        "pending_change": firm.changes.filter(state=FirmChange.State.PENDING).first(),
    }


def documents(request: HttpRequest, firm: Firm) -> dict[str, Any]:
    rows = FirmDocument.objects.visible_to(request.user).filter(firm=firm)
    return {"documents": list(rows.select_related("file", "added_by"))}


def surveys(request: HttpRequest, firm: Firm) -> dict[str, Any]:
    def may_enter(survey: Any) -> bool:
        is_member = not refusals_from(lambda: require_member(firm, survey.year, by_staff=True))
        return bool(request.user.has_perm("members.add_firmreturn") and survey.is_open and is_member)

    return {
        "surveys": [
            {
                "year": row.return_round.year.year,
                "round": row.return_round,
                "filed": row.filed,
                "may_enter": may_enter(row.return_round),
            }
            for row in desk_returns(firm)
        ]
    }


def history(request: HttpRequest, firm: Firm) -> dict[str, Any]:
    return {
        "is_own": is_own(firm, signed_in_user(request)),
        "steps": list(FirmReview.objects.filter(firm__in=firm.records).select_related("by").order_by("-at", "-pk")),
        "versions": versions_of(firm),
        "changes": list(firm.changes.select_related("asked_by")),
    }


def versions_of(firm: Firm) -> list[Version]:
    """Each saved change with its values before and after, the newest first."""
    rows = firm.history.select_related("history_user").order_by("-history_id")[:MOST_VERSIONS]
    fields = [firm_field(name) for name in VERSIONED]
    found = []
    for new, old in pairwise(rows):
        values = [(field, getattr(old, field.name), getattr(new, field.name)) for field in fields]
        changes = [
            (capfirst(field.verbose_name), in_words(field, before), in_words(field, after))
            for field, before, after in values
            if (before or "") != (after or "")
        ]
        found += [Version(new.history_date, new.history_user, changes)] if changes else []
    return found


def in_words(field: Any, value: Any) -> str:
    return str(readable(field.formfield(), str(value) if field.name == "founded" and value else value))

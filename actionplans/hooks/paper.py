"""Connects paper corrections with the dashboard, file access and revocation."""

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries import waiting
from actionplans.domain.paper.rules import confirmable_by
from actionplans.models import PaperCorrection
from actionplans.services.paper_revocation import refuse_correction, revoke_corrections
from council.models import ProgramYear
from council.registries import effects, subjects
from filing import access
from persian.digits import localised

NAME = "paper corrections"


def waiting_items(user: User) -> list[waiting.WaitingItem]:
    if not user.has_perm("actionplans.verify_progress"):
        return []
    rows = confirmable_by(user).exclude(year__state=ProgramYear.State.CLOSED).order_by("year__year")
    return [
        waiting.WaitingItem(
            count,
            _("Check corrections against the paper minutes for %(year)s") % {"year": localised(year)},
            reverse("admin:actionplans_paper", args=[year]),
            kind=waiting.Kind.PERSON,
        )
        for year, count in rows.values_list("year__year").annotate(Count("pk"))
    ]


def register() -> None:
    """Call it after the plans' effects are registered, so that corrections are undone first."""
    effects.register(NAME, lambda decision, by: None, undo=revoke_corrections, guard=refuse_correction)
    subjects.register(NAME, describe=None, move=None)
    access.register(NAME, lambda user: PaperCorrection.objects.with_file_for(user).values("scan_id"))
    waiting.register(21, waiting_items)

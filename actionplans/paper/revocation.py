"""A correction is undone by another one. It is revoked only together with the entry that it corrects."""

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.dependents import refuse_dependents
from actionplans.models import PaperCorrection
from actionplans.paper.services import close, dropped_activities
from actionplans.planning.dropping import drop_row
from actionplans.services.undoing import undo_approval, undo_fundings
from core.refusals import BlockedError
from council.models import Decision, Revocation
from council.services.revoking import REVOKED
from filing.services import record_change


def refuse_correction(decision: Decision) -> None:
    """Revoking it would bring the old value back without the supervisor."""
    if decision.paper and (correction := PaperCorrection.objects.filter(decision=decision).first()):
        url = reverse("admin:actionplans_paper", args=[correction.year.year])
        raise BlockedError(_("To undo a correction, enter another one."), url=url, code="correction")


def revoke_corrections(decision: Decision, by: User, why: str) -> None:
    """The drafts keep their corrected values."""
    if not decision.paper:
        return
    for correction in decision.paper_corrections.pending():
        close(correction, PaperCorrection.State.WITHDRAWN, by=by, why=why)
    entries = list(Decision.objects.adopted().filter(paper_correction__original=decision).order_by("-pk"))
    if not entries:
        return
    plans = decision.agenda_item.meeting.year.plans.filter(approved_by__in=[decision, *entries])
    dropped = [activity for plan in plans for activity in dropped_activities(plan)]
    for entry in entries:
        refuse_dependents(entry)
        Revocation.objects.create(decision=entry, reason=why, by=by)
        record_change(entry, by=by, old=Decision.State.ADOPTED, new=REVOKED, why=why)
    for activity in dropped:
        drop_row(activity, by)
    for entry in entries:
        entry.fundings.update(raised_from=None)
        undo_fundings(entry, by, why)
        for plan in entry.approved_plans.select_for_update():
            undo_approval(plan, entry, by, why)

"""Record a handover that took place outside the portal, up to the day of setup."""

from django.core.exceptions import ValidationError
from django.db import transaction

from accounts.models import User
from core.governance import gettext as _
from council.models import Cluster, Decision, ProgramYear
from council.services.paper_decisions import Paper, reached_council, record_paper_decision
from council.services.programme import add_year
from filing.models import StateChange
from handover.models import HandoverClosing
from handover.services.closing import propose_closing
from persian.jalali import year_of


def obstacle(cluster: Cluster) -> str:
    """Why the handover cannot be entered from paper minutes; empty if it can."""
    if cluster.handed_over_on:
        return _("The handover has already been signed off.")
    if cluster.stage != Cluster.Stage.HANDED_OVER:
        return _("Setup did not declare a handover, so the council decides on it here.")
    if was_put_to_council():
        return _("The handover has been put to the council here, so the council decides on it.")
    return ""


def was_put_to_council() -> bool:
    """The audit log remembers a sign-off that was taken off its proposal."""
    prefix = "closing/proposal/"
    entries = StateChange.objects.filter(model=HandoverClosing._meta.label_lower, object_key__startswith=prefix)
    ids = {int(key.removeprefix(prefix)) for key in entries.values_list("object_key", flat=True)}
    return HandoverClosing.objects.exists() or reached_council(ids)


@transaction.atomic
def record_earlier_handover(*, paper: Paper, by: User) -> Decision:
    """It is numbered in the year of its date, or in the programme's last if that is earlier. Raises ValidationError."""
    cluster = Cluster.objects.select_for_update().get()
    if reason := obstacle(cluster):
        raise ValidationError(reason, code="not eligible")
    ordinal = min(year_of(paper.decided_on) - cluster.first_year + 1, cluster.years)
    if ordinal < 1:
        raise ValidationError({"decided_on": _("The date must not be before the programme’s first day.")})
    number = cluster.first_year + ordinal - 1
    year = ProgramYear.objects.filter(year=number).first() or add_year(ProgramYear(year=number, ordinal=ordinal), by=by)
    return record_paper_decision(
        paper=paper,
        year=year,
        wording=lambda: _("The cluster is handed over to the network."),
        link=lambda decision: propose_closing(decision=decision, by=by),
        by=by,
    )

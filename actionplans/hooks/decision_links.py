"""Links from adopted decisions to the admin pages of their plans."""

from collections.abc import Iterator, Sequence

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.paper.rules import may_correct_year
from actionplans.models import Funding, PlanProposal
from council.models import Decision
from persian.digits import localised
from persian.pairs import in_language

COLUMNS = ("decision", "plan__number", "plan", "plan__title", "plan__title_en")


def paper_links(decisions: Sequence[Decision], user: User) -> Iterator[tuple[int, str, str]]:
    """The corrections page, for paper entries that approved or corrected plans."""
    for decision in decisions:
        proposal = decision.plan_proposals.first() if decision.is_paper_approval else None
        if proposal and may_correct_year(proposal.plan.year, user):
            url = reverse("admin:actionplans_paper", args=[proposal.plan.year.year])
            yield decision.pk, _("Correct the paper entry"), url


def plan_links(decisions: Sequence[Decision], user: User) -> Iterator[tuple[int, str, str]]:
    """The plans that each decision approved, amended, stopped or funded. One query."""
    if not user.has_perm("actionplans.view_actionplan"):
        return
    proposed = PlanProposal.objects.filter(decision__in=decisions).order_by().values_list(*COLUMNS)
    funded = Funding.objects.filter(decision__in=decisions).order_by().values_list(*COLUMNS)
    for decision, number, plan, title, title_en in sorted(proposed.union(funded).order_by()):
        names = {"number": localised(number), "title": in_language(title, title_en)}
        url = reverse("admin:actionplans_actionplan_change", args=[plan])
        yield decision, _("Open plan %(number)s: %(title)s") % names, url

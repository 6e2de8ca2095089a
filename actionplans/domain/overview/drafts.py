"""A year's drafts as a consultation item circulates them, and the plans that comments are about."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef, QuerySet

from actionplans.domain.linked_items import PLAN_KEY, PLEDGES, describe_whole_plans, funding_item
from actionplans.domain.overview.plans import make_topic
from actionplans.models import ActionPlan, Funding, PlanProposal
from council.models import ProgramYear
from council.registries import subjects
from persian.jalali import today


def without_confidential(plans: QuerySet[ActionPlan]) -> QuerySet[ActionPlan]:
    proposals = PlanProposal.objects.filter(plan=OuterRef("pk"), decision__confidential_until__gte=today())
    return plans.exclude(Exists(proposals))


def find_drafts() -> QuerySet[ActionPlan]:
    """Proposing a draft does not end its consultation, unless the proposal is confidential."""
    return without_confidential(
        ActionPlan.objects.filter(state__in=[ActionPlan.State.DRAFT, ActionPlan.State.PROPOSED])
    )


def years_with_drafts() -> list[ProgramYear]:
    return list(ProgramYear.objects.filter(pk__in=find_drafts().values("year")).order_by("-year"))


def describe_drafts(year_id: int) -> subjects.Snapshot:
    """The drafts with their budgets, under the keys that they have once proposed."""
    plans = find_drafts().filter(year=year_id)
    pledges = Funding.objects.pending().filter(plan__in=plans).exclude(decision__confidential_until__gte=today())
    lines = pledges.select_related("plan__year", "institution").order_by("pk")
    return [*describe_whole_plans(plans), *(funding_item(line).stored(PLEDGES) for line in lines)]


def find_topics(keys: Collection[str]) -> list[subjects.Topic]:
    """These plans under today's numbers and titles, if they still exist. One query."""
    pks = [key.removeprefix(PLAN_KEY) for key in keys if key.startswith(PLAN_KEY)]
    rows = ActionPlan.objects.filter(pk__in=pks).values_list("pk", "number", "title", "title_en")
    return [make_topic(pk, number, {"fa": title, "en": title_en or title}) for pk, number, title, title_en in rows]

"""The parts of the admin dashboard that a council member's dashboard shows too."""

from typing import Any

from accounts.models import User
from actionplans.domain.progress.facts import DisplayStatus, Status
from cluster_portal.dashboard.recent import recent_actions
from cluster_portal.dashboard.years import PlanLine, YearSummary, budget_of, year_summaries
from council.registries.panels import member_panels, member_record_panels
from council.views.desk.reading import is_member_only
from reports.views.pages.plan.plan_list import FIRST

LAGGING_SHOWN = 5


def register() -> None:
    member_panels.register(10, year_cards)
    member_record_panels.register(10, own_actions)


def year_cards(_subject: None, user: User) -> dict[str, Any] | None:
    cards = [_card(summary, user) for summary in year_summaries(user)]
    context = {"cards": cards, "is_sample": any(card["is_sample"] for card in cards)}
    return {"template": "council/dashboard/years.html", "context": context} if cards else None


def own_actions(_subject: None, user: User) -> dict[str, Any] | None:
    """Not for a member with a second role, whose entries are mostly office work."""
    recent = recent_actions(user) if is_member_only(user) else []
    return {"template": "council/dashboard/recent.html", "context": {"recent": recent}} if recent else None


def _card(summary: YearSummary, user: User) -> dict[str, Any]:
    approved: list[Any] = [line for line in summary.plans if line.figures]
    lagging = [line for line in approved if _status(line) in FIRST or line.headline.last_known]
    lagging.sort(key=lambda line: (_status(line) != Status.BEHIND, line.figures.measured.gap))
    return {
        "summary": summary,
        "budget": budget_of(summary.year, user),
        "approved": len(approved),
        "on_track": sum(line.headline.status in (Status.ON_TRACK, Status.DONE) for line in approved),
        "lagging": lagging[:LAGGING_SHOWN],
        "more": len(lagging[LAGGING_SHOWN:]),
        "is_sample": any(line.plan.is_sample for line in approved),
    }


def _status(line: PlanLine) -> DisplayStatus:
    status: DisplayStatus = line.figures.measured.display_status
    return status

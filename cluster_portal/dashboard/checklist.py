"""The setup checklist of a new portal. A step is ticked off by what the database holds, never by hand."""

from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import Exists, Q
from django.http import HttpRequest
from django.urls import reverse

from accounts import roles
from accounts.models import User
from actionplans.models import ActionPlan
from cluster_portal.menu.items import Page, Text, adding, view
from core.governance import gettext_lazy as _
from council.models import Cluster, CouncilRule, Seat, Section
from members.models import Firm
from persian.jalali import today, year_of

HIDDEN = "setup_hidden"  # a key of the session


@dataclass(frozen=True)
class Step:
    """Its button leads to the first of ``pages`` that the user may open. ``role`` is named to those who may open none.

    ``review`` is the URL name of the page that shows the step's result.
    """

    key: str
    title: Text
    hint: Text
    is_done: Callable[[], bool]
    pages: list[Page]
    review: str
    role: str = roles.STAFF


def _has_plans() -> bool:
    """A plan of an earlier year counts once approved, so that the checklist does not come back at New Year."""
    is_current = Q(year__year__gte=year_of(today()))
    return ActionPlan.objects.filter(is_current | Q(approved_by__isnull=False)).exists()


def _has_chosen_modules() -> bool:
    """A portal that already has approved plans is not asked."""
    is_running = Exists(ActionPlan.objects.filter(approved_by__isnull=False))
    return Cluster.objects.filter(Q(modules__isnull=False) | is_running).exists()


STEPS = [
    Step(
        "cluster",
        _("Name your cluster"),
        _("Its name and province appear on every page and report."),
        Cluster.objects.exists,
        [adding(_("Name the cluster"), "council.cluster")],
        "admin:council_cluster_changelist",
    ),
    Step(
        "modules",
        _("Choose your modules"),
        _("Switch off what you do not need, such as the market or ideas."),
        _has_chosen_modules,
        [view(_("Choose modules"), "admin:modules", "council.change_cluster")],
        "admin:modules",
    ),
    Step(
        "sectors",
        _("Add your sectors"),
        _("The lines of work in your cluster, such as weaving and dyeing."),
        Section.objects.exists,
        [adding(_("Add sectors"), "council.section")],
        "admin:council_section_changelist",
    ),
    Step(
        "seats",
        _("Add institutions and council seats"),
        _("Who sits on the council, and for which institution."),
        lambda: Seat.objects.overlapping(today()).filter(is_voting=True).exists(),
        [adding(_("Add seats"), "council.seat")],
        "admin:council_seat_changelist",
    ),
    Step(
        "quorum",
        _("Set the quorum"),
        _("In plain words: “A meeting is valid when more than half attend.”"),
        CouncilRule.objects.exists,
        [adding(_("Set quorum"), "council.councilrule")],
        "admin:council_councilrule_changelist",
    ),
    Step(
        "colleagues",
        _("Invite your colleagues"),
        _("Give each person a role. You need a supervisor to verify progress."),
        lambda: User.objects.filter(is_active=True, groups__name=roles.SUPERVISOR).exists(),
        [adding(_("Invite people"), "accounts.user")],
        "admin:accounts_user_changelist",
        roles.ADMINISTRATOR,
    ),
    Step(
        "members",
        _("Add your members"),
        _("The companies and individual producers of your cluster."),
        lambda: Firm.objects.active().exists(),
        [
            view(_("Add members"), "admin:members_firm_add", "members.add_firm"),
            adding(_("Import members"), "members.importjob"),
        ],
        "admin:members_firm_changelist",
        roles.FACILITATOR,
    ),
    Step(
        "plans",
        _("Draft this year’s plans"),
        _("Write the year’s action plans, then propose them to the council."),
        _has_plans,
        [view(_("Start planning"), "admin:actionplans_planning", "actionplans.add_actionplan")],
        "admin:actionplans_actionplan_changelist",
        roles.FACILITATOR,
    ),
]
# What can be imported, and the URL name of its blank template where it has one of its own.
IMPORTS = [
    (adding(_("Import members"), "members.importjob"), ""),
    (view(_("Import council seats"), "admin:council_seat_import", "council.add_seat"), "admin:council_seat_blank"),
]


@dataclass(frozen=True)
class Row:
    """A step as one user sees it; ``page`` is None if they cannot do it."""

    step: Step
    is_done: bool
    page: Page | None
    review_url: str

    @property
    def role(self) -> Text:
        return roles.word(self.step.role)


@dataclass(frozen=True)
class Checklist:
    rows: list[Row]
    imports: list[tuple[Page, str]]

    @property
    def done(self) -> int:
        return sum(row.is_done for row in self.rows)

    @property
    def percent(self) -> float:
        return 100 * self.done / len(self.rows)

    @property
    def next(self) -> Row | None:
        """The first open step that this user can do."""
        return next((row for row in self.rows if row.page and not row.is_done), None)

    @property
    def has_council(self) -> bool:
        """Whether a meeting could be held."""
        return all(row.is_done for row in self.rows if row.step.key in {"seats", "quorum"})


def checklist_for(request: HttpRequest, visible: set[str]) -> Checklist:
    """``visible`` holds the URL names of the menu pages that the user may open."""
    rows = [
        Row(
            step=step,
            is_done=step.is_done(),
            page=next((page for page in step.pages if page.is_open_to(request)), None),
            review_url=reverse(step.review) if step.review in visible else "",
        )
        for step in STEPS
    ]
    return Checklist(rows, [(page, blank) for page, blank in IMPORTS if page.is_open_to(request)])

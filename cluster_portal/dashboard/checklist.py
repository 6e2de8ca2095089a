"""The setup checklist of a new portal. A step is ticked off by what the database holds, never by hand."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from django.db.models import Exists, Q
from django.http import HttpRequest, HttpResponseBase, HttpResponseRedirect
from django.urls import reverse

from accounts import roles
from accounts.models import User
from actionplans.models import ActionPlan, ProgressEntry, Verification
from cluster_portal.menu.items import Page, Text, adding, view
from core import cluster_settings
from core.governance import gettext_lazy as _
from council.models import Cluster, CouncilRule, Meeting, ProgramYear, Seat, Section
from members.models import Firm
from persian.jalali import today, year_of

HIDDEN = "setup_hidden"  # a key of the session
ACTIVE = "setup_step"  # another: the step that the user started from the checklist
STAYING = {"_addanother", "_continue", "another"}  # buttons that ask to go on with the step


@dataclass(frozen=True)
class Step:
    """Its button leads to the first of ``pages`` that the user may open. ``role`` is named to those who may open none.

    ``review`` is the URL name of the page that shows the step's result. ``find_url`` may give a closer target
    than the page, such as one meeting. A step ``after`` another waits for it. Submitting the view ``ends_at`` (by
    default, one of its pages) returns to the checklist once the step is done.
    """

    key: str
    title: Text
    hint: Text
    is_done: Callable[[], bool]
    pages: list[Page]
    review: str
    role: str = roles.STAFF
    after: str = ""
    ends_at: str = ""
    find_url: Callable[[], str] = str


def _has_plans() -> bool:
    """A plan of an earlier year counts once approved, so that the checklist does not come back at New Year."""
    is_current = Q(year__year__gte=year_of(today()))
    return ActionPlan.objects.filter(is_current | Q(approved_by__isnull=False)).exists()


def _has_chosen_modules() -> bool:
    """A portal that already has approved plans is not asked."""
    is_running = Exists(ActionPlan.objects.filter(approved_by__isnull=False))
    return Cluster.objects.filter(Q(modules__isnull=False) | is_running).exists()


def _meeting_url() -> str:
    """The meeting that is under way or next; without one, proposing the plans creates it."""
    meetings = Meeting.objects.filter(state__in=[*Meeting.OPEN, Meeting.State.CONFIRMED])
    if meeting := meetings.order_by("held_on", "pk").first():
        return reverse("admin:council_meeting_board", args=[meeting.pk])
    year = ActionPlan.objects.proposable().order_by("-year__year").values_list("year__year", flat=True).first()
    return reverse("admin:actionplans_propose", args=[year]) if year else ""


def _has_met() -> bool:
    return ActionPlan.objects.approved().filter(Exists(Meeting.objects.filter(state=Meeting.State.PUBLISHED))).exists()


def _year_url() -> str:
    year = ActionPlan.objects.approved().order_by("-year__year").values_list("year__year", flat=True).first()
    return reverse("admin:actionplans_year", args=[year]) if year else ""


def _has_verified() -> bool:
    return Verification.objects.exclude(entry=None).filter(verdict=Verification.Verdict.VERIFIED).exists()


def _has_started() -> bool:
    started = [ProgramYear.State.RUNNING, ProgramYear.State.CLOSED]
    return ActionPlan.objects.approved().filter(year__state__in=started).exists()


def _progress_url() -> str:
    plan = ActionPlan.objects.filter(state=ActionPlan.State.RUNNING).order_by("-year__year", "number").first()
    return reverse("admin:actionplans_actionplan_progress", args=[plan.pk]) if plan else ""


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
        ends_at="admin:actionplans_propose",
    ),
    Step(
        "meeting",
        _("Hold the first meeting"),
        _("Record the vote that approves the plans, then publish the minutes."),
        _has_met,
        [view(_("Run the meeting"), "admin:council_meeting_add", "council.call_meeting")],
        "admin:council_meeting_changelist",
        roles.FACILITATOR,
        after="plans",
        ends_at="admin:council_meeting_board",
        find_url=_meeting_url,
    ),
    Step(
        "year",
        _("Approve and start the year"),
        _("Progress cannot be recorded until then."),
        _has_started,
        [view(_("Start the year"), "admin:council_programyear_changelist", "council.approve_year")],
        "admin:council_programyear_changelist",
        roles.FACILITATOR,
        after="meeting",
        ends_at="admin:actionplans_year_act",
        find_url=_year_url,
    ),
    Step(
        "report",
        _("Send the first progress report"),
        _("Say how far one activity has come, and attach the evidence."),
        lambda: ProgressEntry.objects.counting().exists(),
        [view(_("Record progress"), "admin:actionplans_progress_desk", "actionplans.record_progress")],
        "admin:actionplans_progressentry_changelist",
        roles.FACILITATOR,
        after="year",
        ends_at="admin:actionplans_actionplan_progress",
        find_url=_progress_url,
    ),
    Step(
        "verified",
        _("Verify the first report"),
        _("Once the supervisor verifies it, it counts towards the public figures."),
        _has_verified,
        [view(_("Review reports"), "admin:actionplans_verify_desk", "actionplans.verify_progress")],
        "admin:actionplans_verification_changelist",
        roles.SUPERVISOR,
        after="report",
    ),
]


def _year_page(name: str, **which: object) -> Callable[[], str]:
    """Finds this page for the newest year that has begun and matches."""

    def find() -> str:
        year = ProgramYear.objects.filter(start__lte=today(), **which).order_by("-year").first()
        return reverse(name, args=[year.year]) if year else ""

    return find


def _has_closed() -> bool:
    """Only years that ended before setup count, so that the checklist does not come back at New Year."""
    ended = ProgramYear.objects.filter(end__lt=Cluster.objects.values("set_up_on")[:1])
    return _has_verified() and not ended.filter(state=ProgramYear.State.RUNNING).exists()


def steps() -> list[Step]:
    """A cluster that starts late publishes its past first, and seats the council afterwards."""
    cluster = cluster_settings.cluster()
    if not (isinstance(cluster, Cluster) and cluster.started_late):
        return STEPS
    usual = {step.key: step for step in STEPS}
    form = view(_("Record an earlier decision"), "admin:earlier_decision", "council.add_paperminutes")
    late = [
        replace(
            usual["plans"],
            title=_("Enter a year’s plans"),
            hint=_("Import them from your spreadsheet. You can start with any year."),
            is_done=ActionPlan.objects.exists,
            ends_at="admin:actionplans_import",
        ),
        Step(
            "year",
            _("Record the decision that approved them"),
            _("You need the date, number and scan of the paper minutes."),
            _has_started,
            [form],
            form.view,
            after="plans",
        ),
        replace(
            usual["report"],
            title=_("Import the year’s progress"),
            hint=_("The same spreadsheet will do if it has a progress column."),
            ends_at="admin:actionplans_progress_import",
            find_url=_year_page("admin:actionplans_progress_import", state=ProgramYear.State.RUNNING),
        ),
        replace(usual["verified"], title=_("Verify the imported progress")),
        Step(
            "closed",
            _("Close the years that have ended"),
            _("Then enter any other year in the same way, under “Year planning”."),
            _has_closed,
            [view(_("Close the year"), "admin:council_programyear_changelist", "council.close_year")],
            "admin:council_programyear_changelist",
            roles.FACILITATOR,
            after="verified",
            ends_at="admin:actionplans_year_close",
            find_url=_year_page("admin:actionplans_year_close", state=ProgramYear.State.RUNNING, end__lt=today()),
        ),
    ]
    if cluster.stage == Cluster.Stage.HANDED_OVER:
        late.append(
            replace(
                late[1],
                key="handover",
                title=_("Record the handover"),
                is_done=Cluster.objects.exclude(handed_over_on=None).exists,
                after="",
                find_url=lambda: reverse(form.view, query={"subject": "handover"}),
            )
        )
    rest = [usual[key] for key in ("sectors", "seats", "quorum", "members")]
    return [usual["cluster"], usual["modules"], usual["colleagues"], *late, *rest]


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
    is_ready: bool = True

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
        return next((row for row in self.rows if row.page and row.is_ready and not row.is_done), None)

    @property
    def asks_stage(self) -> bool:
        """A cluster from a file or an earlier release may not have said how far along its programme is."""
        return getattr(cluster_settings.cluster(), "stage", None) == ""

    @property
    def has_council(self) -> bool:
        """Whether a meeting could be held."""
        return all(row.is_done for row in self.rows if row.step.key in {"seats", "quorum"})


def _done_keys(asked: list[Step]) -> set[str]:
    done: set[str] = set()
    for step in reversed(asked):  # a step that is done implies the one it comes after, which saves its query
        if step.key in done or step.is_done():
            done |= {step.key, step.after}
    return done


def has_open_step(request: HttpRequest) -> bool:
    """Whether the checklist can have a next step for this user. Other roles' steps are not read."""
    own = [step for step in steps() if any(page.is_open_to(request) for page in step.pages)]
    return not _done_keys(own).issuperset(step.key for step in own)


def checklist_for(request: HttpRequest, visible: set[str]) -> Checklist:
    """``visible`` holds the URL names of the menu pages that the user may open."""
    all_steps = steps()
    done = _done_keys(all_steps)
    rows = [
        Row(
            step=step,
            is_done=step.key in done,
            is_ready=not step.after or step.after in done,
            page=next((page for page in step.pages if page.is_open_to(request)), None),
            review_url=reverse(step.review) if step.review in visible else "",
        )
        for step in all_steps
    ]
    return Checklist(rows, [(page, blank) for page, blank in IMPORTS if page.is_open_to(request)])


def return_to_checklist(request: HttpRequest, response: HttpResponseBase) -> None:
    """Redirect to the checklist if this form completed the step that the user started there."""
    if request.method != "POST" or not isinstance(response, HttpResponseRedirect) or not request.resolver_match:
        return
    active = request.session.get(ACTIVE)
    step = next((step for step in steps() if step.key == active), None) if active else None
    if step is None or STAYING & set(request.POST) or request.POST.get("act") == "next":
        return
    last_views = [step.ends_at] if step.ends_at else [page.view for page in step.pages]
    if request.resolver_match.view_name in last_views and step.is_done():
        response["Location"] = reverse("admin:setup")

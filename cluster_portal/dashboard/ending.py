"""The steps that end the programme, on the dashboard and on a page of their own. They can be taken in any order."""

from dataclasses import replace

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Prefetch
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.admin.planning.years import planning_url
from actionplans.models.undecided import undecided
from cluster_portal.context import cluster_of
from cluster_portal.dashboard.start import PAPER, PROFILE, Link, Step, Track
from core import modules
from core.admin.pages import frame, read_or_write
from core.governance import gettext as _
from council.models import Cluster, ProgramYear
from council.services.ending import is_ending_hidden, set_ending_hidden
from editions.admin.year_rows import YearRow
from editions.models import ClosingReport, ClosingVersion, YearEdition
from handover.admin.next_steps import has_own_year
from handover.admin.sign_off import MAY_PROPOSE
from handover.domain import successor
from handover.models import Criterion, HandoverClosing
from handover.services import earlier_handover
from persian.digits import localised
from persian.jalali import format_day, today, year_bounds

PERMISSIONS = (PROFILE, "editions.change_closingreport")  # either shows the steps


class Ending:
    """The steps as one user sees them."""

    def __init__(self, cluster: Cluster, user: User) -> None:
        self.cluster = cluster
        self.user = user
        year = ProgramYear.objects.select_related("price_index").filter(year=cluster.last_year)
        reports = YearEdition.objects.defer("document").select_related("taken_back").order_by("-number")
        found = year.prefetch_related(Prefetch("editions", reports)).first()
        self.row = YearRow(found, user) if found else None
        self.final_reports = {
            report.sha256
            for report in (self.row.versions if self.row else [])
            if report.state == YearEdition.State.PUBLISHED and report.as_of and report.as_of >= report.year.end
        }

    def track(self) -> Track:
        steps = [
            self.prepare(),
            self.close(),
            self.annual_report(),
            self.sign_off(),
            self.closing_report(),
            self.access(),
        ]
        steps = [replace(step, hint="", buttons=()) if step.is_done else step for step in steps]
        return Track(_("Ending the programme"), "reports", steps)

    def link(self, title: str, url: str, *permissions: str) -> Link:
        return Link(title, url if self.user.has_perms(permissions) else "")

    def handover_link(self, title: str, url_name: str, *permissions: str) -> Link:
        if modules.is_on("handover"):
            return self.link(title, reverse(url_name), *permissions)
        return self.link(_("Switch on “Handover”"), reverse("admin:modules"), PROFILE)

    def prepare(self) -> Step:
        scores = [row.score for row in Criterion.objects.with_newest(today())] if modules.is_on("handover") else []
        is_done = bool(self.cluster.handed_over_on or (scores and None not in scores))
        hint = _(
            "Assess the network’s readiness before the year ends. Later scores count for the sign-off, but not in the "
            "annual report."
        )
        button = self.handover_link(_("Criteria and tasks"), "admin:handover_overview", "handover.view_criterion")
        return Step("prepare", _("Prepare the handover"), hint, is_done, [button])

    def close(self) -> Step:
        number = self.cluster.last_year
        last_day = year_bounds(number)[1]
        buttons = []
        if self.row and self.row.offers_closing:
            buttons = [Link(_("Close the year"), reverse("admin:actionplans_year_close", args=[number]))]
        elif today() >= last_day:
            buttons = [self.link(_("Open plans"), planning_url(number), "council.close_year")]
        title = _("Close the year %(year)s") % {"year": localised(number)}
        hint = _("Its last day is %(day)s. Record the final progress first.") % {"day": format_day(last_day)}
        is_done = self.row is not None and self.row.year.state == ProgramYear.State.CLOSED
        return Step("close", title, hint, is_done, buttons)

    def annual_report(self) -> Step:
        step = self.row.next_step if self.row and not self.row.offers_closing else None
        button = Link(str(step.label), step.url) if step else Link(_("Reports"), reverse("admin:reports_overview"))
        hint = _("The council can meet after the last day. The programme needs no extension for that.")
        is_done = bool(self.final_reports)
        return Step("annual-report", _("Publish the annual report"), hint, is_done, [button])

    def sign_off(self) -> Step:
        is_proposed = HandoverClosing.objects.filter(undecided()).exists()
        label = _("Open proposal") if is_proposed else _("Propose the sign-off")
        button = self.handover_link(label, "admin:handover_sign_off", *MAY_PROPOSE)
        hint = _("The meeting that publishes the annual report can do this too.")
        if not earlier_handover.obstacle(self.cluster):
            url = reverse("admin:earlier_decision", query={"subject": "handover"})
            button = self.link(_("Record the handover"), url, PAPER)
            hint = _("From the paper minutes")
        return Step("sign-off", _("Sign off the handover"), hint, self.cluster.handed_over_on is not None, [button])

    def closing_report(self) -> Step:
        report = ClosingReport.objects.first()
        version = ClosingVersion.objects.first() if report and report.is_published else None
        if report:
            label = _("Edit the text")
            url = reverse("admin:editions_closingreport_change", args=[report.pk])
        else:
            label = _("Write the text")
            url = reverse("admin:editions_closingreport_add")
        hint = _("It must include the last annual report and any sign-off, so publish it after them.")
        if version:
            hint = _("The published version is out of date. Publish a new one.")
        is_done = version is not None and self.is_complete(version)
        button = self.link(label, url, "editions.change_closingreport")
        return Step("closing-report", _("Publish the closing report"), hint, is_done, [button])

    def is_complete(self, version: ClosingVersion) -> bool:
        """Whether it ends with the whole last year, and states the sign-off that is in force."""
        if any(year > self.cluster.last_year for year in version.document.get("missing_years", [])):
            return False
        included = {row["sha256"] for row in version.document["reports"]}
        stated = version.document.get("handed_over") or {}
        sign_offs = HandoverClosing.objects.filter(state=HandoverClosing.State.CLOSED)
        decision = sign_offs.values_list("decision__number", flat=True).first()
        return stated.get("decision") == decision and bool(included & self.final_reports)

    def access(self) -> Step:
        hint = successor.successor_hint()
        button = self.link(_("Users"), reverse("admin:accounts_user_changelist"), "accounts.change_user")
        is_appointed = successor.successors().exists()
        if is_appointed:
            hint = _("The successor has not signed in yet.")
        elif modules.is_on("handover") and not successor.is_lone_first_account(self.user):
            hint = _("The network’s secretary takes over the facilitator’s role.")
            button = self.link(_("Transfer roles"), reverse("admin:handover_roles"), "handover.transfer_role")
        is_done = is_appointed and successor.has_successor_signed_in()
        return Step("successor", _("Give the successor access"), hint, is_done, [button])


def is_due(cluster: Cluster) -> bool:
    """Never in a portal that the network set up itself. No query before the sign-off."""
    if cluster.stage == Cluster.Stage.HANDED_OVER or today() < cluster.ending_starts_on:
        return False
    return not (cluster.handed_over_on and has_own_year(cluster.handed_over_on))


def pending_track(cluster: Cluster | None, user: User) -> Track | None:
    """The steps, while they belong on this user's dashboard."""
    if cluster is None or not any(map(user.has_perm, PERMISSIONS)) or not is_due(cluster) or is_ending_hidden(cluster):
        return None
    track = Ending(cluster, user).track()
    return track if track.current else None


@read_or_write
def ending(request: HttpRequest) -> HttpResponse:
    """POST hides the steps from everybody's dashboard, or shows them again."""
    cluster = cluster_of(request)
    user = signed_in_user(request)
    if not any(map(user.has_perm, [PROFILE] if request.method == "POST" else PERMISSIONS)):
        raise PermissionDenied
    if cluster is None:
        return redirect("admin:setup")
    if request.method == "POST":
        set_ending_hidden(is_hidden="hide" in request.POST, by=user)
        if "hide" in request.POST:
            messages.success(request, _("The steps are hidden. You can find them in the ⋯ menu of “Reports”."))
        return redirect("admin:index")
    track = Ending(cluster, user).track()
    may_show = track.current and is_due(cluster) and is_ending_hidden(cluster)
    context = frame(request, title=track.title, ending=replace(track, title=_("Last steps")), may_show=may_show)
    return render(request, "admin/dashboard/ending_page.html", context)

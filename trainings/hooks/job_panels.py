"""Account panels, file access and data export for vacancies."""

from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.models import User
from accounts.registries.start import Ask, Offer, Part
from accounts.registries.waiting import Desk
from council.models import InstitutionAgent
from council.models.agent import represented_institutions
from members.models import Firm
from members.registries.export import suffix_of
from persian.numbers import number
from trainings.models import Application, ApplicationReply, Vacancy
from trainings.views.jobs.mine import counted

MOST = 50


def firm_panel(firm: Firm, user: User) -> dict[str, Any] | None:
    """The row under “Activity”; None while the firm is no active member."""
    if firm.state != Firm.State.ACTIVE:
        return None
    counts = [row.count for row in counted(Vacancy.objects.filter(firm=firm, state=Vacancy.State.OPEN))]
    facts = [
        ngettext("%(shown)s vacancy", "%(shown)s vacancies", len(counts)) % {"shown": number(len(counts))},
        ngettext("%(shown)s application", "%(shown)s applications", sum(counts)) % {"shown": number(sum(counts))},
    ]
    row = Offer(
        title=_("Jobs and internships"),
        url=reverse("trainings:job_desk_list"),
        facts=facts if counts else [_("Post a job or internship")],
        icon="briefcase",
    )
    return {"row": row, "is_business": True}


def own_pages(user: User) -> list[Desk]:
    """The link for an institution's agents. One query."""
    if InstitutionAgent.objects.institutions_of(user).exists():
        return [Desk(_("Your institution’s student projects and jobs"), reverse("trainings:job_desk_list"))]
    return []


def outcomes_owed(user: User) -> list[Part]:
    """An institution's expired vacancies without an outcome. One query."""
    own = Q(institution__in=represented_institutions(user))
    return [outcome_of(vacancy) for vacancy in Vacancy.objects.over().filter(own).order_by("last_day", "pk")[:MOST]]


def outcome_of(vacancy: Vacancy, place: str = "") -> Ask:
    return Ask(
        title=_("Did you hire anyone? %(title)s") % {"title": vacancy},
        url=reverse("trainings:job_close", args=[vacancy.number]),
        button=_("Close vacancy"),
        icon="briefcase",
        since=vacancy.last_day,
        place=place,
        is_sample=vacancy.is_sample,
    )


def firm_parts(firms: list[Firm], user: User) -> list[Part]:
    """Where a firm's people land: vacancies that are past their last day. One query."""
    places = {firm.pk: firm.tracking_code for firm in firms if firm.state == Firm.State.ACTIVE}
    over = Vacancy.objects.over().filter(firm__in=places).order_by("last_day", "pk")
    return [outcome_of(vacancy, places[vacancy.firm_id or 0]) for vacancy in over[:MOST]]


def application_files(user: User) -> QuerySet[Any]:
    """The attachments of applications that the user may read."""
    return Application.objects.visible_to(user).values("file_id")


def is_applicants_file() -> Q:
    """Staff do not even see the name of a CV in the list of stored files."""
    return Q(pk__in=Application.objects.exclude(file=None).values("file"))


def in_export(firm: Firm, user: User) -> tuple[list[dict[str, Any]], list[Any]]:
    """What the firm offered and who applied, for the ZIP of all its data."""
    rows = []
    for vacancy in Vacancy.objects.filter(firm=firm).select_related("capability").order_by("number"):
        names = ("number", "kind", "title", "city", "places", "last_day", "text", "state", "taken_on", "from_course")
        sent = Application.objects.visible_to(user).filter(vacancy=vacancy)
        facts = {name: getattr(vacancy, name) for name in names} | {"capability": vacancy.capability.key}
        facts["applications"] = list(sent.values("full_name", "contact", "text", "sent_at"))
        replies = ApplicationReply.objects.visible_to(user).filter(application__vacancy=vacancy)
        rows.append(facts | {"replies": list(replies.values("application__full_name", "text", "sent_at"))})
    applications = Application.objects.visible_to(user).filter(vacancy__firm=firm, file__isnull=False)
    papers = applications.select_related("file").order_by("sent_at", "pk")
    files = [(f"applications/{one.pk}{suffix_of(one.file)}", one.file) for one in papers]
    return rows, files

"""Load the sample's vacancies, applications and outcomes, without sending messages."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Max, Q
from django.utils import timezone

from core.data_files import files
from core.data_files.files import noon, offset
from members.models import Capability, Firm
from post.models import Message, reference_to
from trainings.models import Application, Learner, Vacancy
from trainings.notifications.jobs import letters_of
from trainings.services.hires import publish_due_hires

State = Vacancy.State
WRITER = {"email": files.text} | files.columns(Application, "text shows_courses?")
VACANCY = files.columns(
    Vacancy, "kind title title_en? city places? text text_en? closed_on? taken_on? from_course?"
) | {
    "firm?": files.text,
    "institution?": files.text,
    "capability": files.text,
    "opened_on?": files.day,
    "opened_in?": offset,
    "last_on?": files.day,
    "last_in?": offset,
    "people?": [WRITER],
}
SCHEMA = {"vacancy?": [VACANCY]}


@dataclass
class Loading:
    """What the jobs of one load share: firms, capabilities and learners by key, who acted, the next number."""

    context: Any
    firms: dict[str, Any]
    capabilities: dict[str, Any]
    learners: dict[str, Any]
    number: int


def load(data: Any, *, context: Any) -> None:
    """Load vacancies, which only sample files have. Raises DataFileError."""
    rows = files.rows_of(data, "vacancy") if context.is_sample else []
    if not rows:
        return
    loading = Loading(
        context,
        firms={firm.slug: firm for firm in Firm.objects.filter(is_sample=True)},
        capabilities={row.key: row for row in Capability.objects.all()},
        learners={learner.email: learner for learner in Learner.objects.filter(is_sample=True) if learner.email},
        number=Vacancy.objects.aggregate(last=Max("number"))["last"] or 0,
    )
    for place, row in rows:
        load_vacancy(place, row, loading)
    publish_due_hires()


def load_vacancy(place: Any, row: dict[str, Any], loading: Loading) -> None:
    loading.number += 1
    by = loading.context.account(place, "firm" if "firm" in row else "facilitator")
    vacancy = files.made(
        Vacancy,
        row,
        number=loading.number,
        firm=place.find(row, "firm", loading.firms),
        institution=loading.context.institution(place.at("institution"), row.get("institution")),
        capability=place.find(row, "capability", loading.capabilities),
        posted_by=by,
        posted_at=noon(place.day(row, "opened")),
        last_day=place.day(row, "last"),
        state=State.CLOSED if "closed_on" in row else State.OPEN,
        told_at=timezone.now(),  # a sample writes to nobody
        is_sample=True,
    )
    vacancy.changed_at = vacancy.posted_at
    loading.context.save(place, vacancy)
    way = [(State.OPEN, vacancy.posted_at)]
    if vacancy.closed_on:
        way.append((State.CLOSED, noon(vacancy.closed_on)))
    loading.context.tell(vacancy, way, by=by)
    for at, written in place.each(row, "people"):
        learner = at.find(written, "email", loading.learners)
        facts = {"vacancy": vacancy, "full_name": learner.full_name, "contact": learner.email, "is_sample": True}
        application = files.made(Application, written, sent_at=vacancy.posted_at, **facts)
        application.created_at = application.confirmed_at = vacancy.posted_at
        loading.context.save(at, application)


def remove() -> list[Any]:
    """Delete the sample's vacancies and applications; return the ids of their files."""
    vacancies = Vacancy.objects.filter(is_sample=True)
    applications = Application.objects.filter(vacancy__in=vacancies)
    ids = list(applications.exclude(file=None).values_list("file_id", flat=True))
    written = Q(pk__in=[])
    for application in applications:
        written |= Q(key__startswith=letters_of(application))
    for vacancy in vacancies:
        written |= Q(about=reference_to(vacancy))
        written |= Q(key__startswith=f"vacancy/{vacancy.pk}/") | Q(key__startswith=f"vacancy-over/{vacancy.pk}/")
    Message.objects.filter(written).delete()
    applications.delete()
    vacancies.delete()
    return ids

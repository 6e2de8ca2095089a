"""The letters about jobs: a new one to those whom it fits, an application to who offers it, a question at the end."""

from collections.abc import Iterable
from typing import Any

from django.utils import translation
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.contact_codes import CODE_LIVES, written_code
from accounts.drafts import mark_of
from accounts.models import User
from council.documents.addresses import absolute
from council.models import Cluster
from members.services.enquiries import ways_to
from persian.jalali import format_day
from persian.numbers import number
from post.models import Message
from post.services import letter, put, send_letter, send_missing
from trainings.links import learner_token
from trainings.models import Application, Learner, Vacancy


def people_of(vacancy: Vacancy) -> list[tuple[str, str]]:
    """(address, language) of everybody who acts for who offers it, by mail and by mobile."""
    if vacancy.firm:
        return ways_to(vacancy.firm)
    agents = vacancy.institution.agents.current().values("user")
    users = User.objects.filter(pk__in=agents, is_active=True).order_by("pk")
    return [(address, user.language) for user in users for address in (user.email, user.mobile) if address]


def tell_of_vacancy(vacancy: Vacancy, learners: Iterable[Learner]) -> int:
    """One letter to each about a vacancy that is offered now; gives how many were written. Two queries.

    The key names the address: nobody is told twice, whatever they asked for where.
    """
    cluster = Cluster.objects.first()
    made = [fitting_letter(vacancy, learner, cluster) for learner in learners if learner.address]
    send_missing(made)
    return len(made)


def fitting_letter(vacancy: Vacancy, learner: Learner, cluster: Cluster | None) -> Message:
    stop_url = absolute("trainings:jobs_stop", learner_token(learner))
    with translation.override(learner.language):
        context = facts_of(vacancy, cluster) | {"person": learner.full_name, "stop_url": stop_url}
        subject = _("%(kind)s: %(title)s") % {"kind": capfirst(vacancy.get_kind_display()), "title": vacancy}
        key = f"vacancy/{vacancy.pk}/{mark_of(learner.address)}"
        return letter(learner.address, "trainings/email/vacancy", context, subject=subject, key=key, stop_url=stop_url)


def facts_of(vacancy: Vacancy, cluster: Cluster | None) -> dict[str, Any]:
    return {
        "vacancy": vacancy,
        "until": format_day(vacancy.last_day),
        "url": absolute("trainings:job_detail", vacancy.number),
        "desk_url": absolute("trainings:job_desk", vacancy.number),
        "cluster": cluster,
    }


TO_READ, COPY = gettext_lazy("An application: %(title)s"), gettext_lazy("Your application: %(title)s")


def letters_of(application: Application) -> str:
    """How the keys of all letters about an application begin: they bear what it says."""
    return f"application/{application.pk}/"


def pass_on(application: Application) -> None:
    """To everybody who acts for who offers it, and a copy to who wrote it. In the transaction that sends it."""
    for place, (address, language) in enumerate(people_of(application.vacancy)):
        write_to(application, address, language, part=str(place))
    write_to(application, application.contact, application.language, part="copy", is_copy=True)


def write_to(application: Application, address: str, language: str, *, part: str, is_copy: bool = False) -> None:
    with translation.override(language):
        context = facts_of(application.vacancy, Cluster.objects.first())
        context |= {"application": application, "is_copy": is_copy}
        subject = (COPY if is_copy else TO_READ) % {"title": application.vacancy}
        key = letters_of(application) + part
        send_letter(address, "trainings/email/application", context, subject=subject, key=key, at_once=is_copy)


def send_application_code(application: Any, code: str) -> None:
    """The code that sends the application. In the transaction that made it."""
    with translation.override(application.language):
        vacancy = application.vacancy
        context = facts_of(vacancy, Cluster.objects.first()) | {
            "code": written_code(application, code),
            "url": absolute("trainings:job_apply_code", vacancy.number, application.pk),
        }
        send_letter(
            application.contact,
            "trainings/email/application_code",
            context,
            subject=_("Your code for the application: %(title)s") % {"title": vacancy},
            key=f"application-code/{application.pk}/{application.code_sent_at.timestamp()}",
            secret_until=application.code_sent_at + CODE_LIVES,
            code=context["code"],
            at_once=True,
        )


def ask_outcome(vacancy: Vacancy) -> None:
    """The last day is over: was somebody taken on? By mail, by SMS where there is no mail; once for each last day."""
    cluster, count = Cluster.objects.first(), vacancy.applications.sent().count()
    ways = people_of(vacancy)
    for place, (address, language) in enumerate([way for way in ways if "@" in way[0]] or ways):
        with translation.override(language):
            context = facts_of(vacancy, cluster) | {"count": count, "shown_count": number(count)}
            subject = _("Was somebody taken on? %(title)s") % {"title": vacancy}
            key = f"vacancy-over/{vacancy.pk}/{vacancy.last_day}/{place}"
            put(letter(address, "trainings/email/vacancy_over", context, subject=subject, key=key))


def update_prefix(vacancy: Vacancy) -> str:
    """How the keys of the messages about its latest revision begin."""
    return f"vacancy-update/{vacancy.pk}/{vacancy.revised_at.timestamp() if vacancy.revised_at else 0}/"

"""Messages about vacancies: alerts, applications and requests for the outcome."""

from collections.abc import Iterable
from typing import Any

from django.db.models import Q
from django.utils import translation
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.services.contact_codes import CODE_LIVES, written_code
from accounts.services.drafts import mark_of
from council.domain.addresses import absolute_lazy
from council.models import Cluster
from members.domain.recipients import Recipient
from persian.jalali import format_day
from persian.numbers import number
from post.audience import Addressee, audience, messages_about
from post.models import Message, MessageQuerySet
from post.outcome import Outcome, can_reach, queue
from post.services import letter, send_letter
from trainings.domain.links import stop_token
from trainings.domain.recipients import employers_of
from trainings.models import Application, ApplicationReply, Learner, Vacancy
from trainings.notifications import message_kinds as kinds

TO_LEARNERS = (kinds.VACANCY, kinds.VACANCY_UPDATE)


def revision_of(vacancy: Vacancy) -> str:
    return str(vacancy.revised_at.timestamp()) if vacancy.revised_at else ""


def update_prefix(vacancy: Vacancy) -> str:
    """How the keys of the messages about its latest revision begin."""
    return f"vacancy-update/{vacancy.pk}/{revision_of(vacancy)}/"


def messages_to_learners(vacancy: Vacancy) -> MessageQuerySet:
    return messages_about(vacancy, TO_LEARNERS, Q(key__startswith=f"vacancy/{vacancy.pk}/"))


def learners_told(vacancy: Vacancy) -> dict[int, bool]:
    """The learners who heard of it and still want such messages, and whether each knows its latest revision."""
    people: list[Addressee] = audience(vacancy, TO_LEARNERS, legacy=Q(key__startswith=f"vacancy/{vacancy.pk}/"))
    people = [person for person in people if person.was_told]
    told = {one.facts["learner"]: one.facts["revision"] == revision_of(vacancy) for one in people if one.facts}
    addresses = [one.address for one in people if not one.facts]  # messages of release 0.2.0
    rows = Learner.objects.filter(Q(pk__in=told) | Q(email__in=addresses) | Q(mobile__in=addresses), wants_jobs=True)
    return {pk: told.get(pk, False) for pk in rows.values_list("pk", flat=True)}


def tell_of_vacancy(vacancy: Vacancy, learners: Iterable[Learner], told: dict[int, bool] | None = None) -> int:
    """One message to each: the latest change for those ``told`` before, else the vacancy. Returns how many are new.

    The key names the address: nobody is told twice, whatever they asked for where.
    """
    cluster = Cluster.objects.first()
    told = told or {}
    due = [learner for learner in learners if can_reach(learner.address) and not told.get(learner.pk)]
    return queue([job_alert(vacancy, learner, cluster, is_update=learner.pk in told) for learner in due]).queued


def job_alert(vacancy: Vacancy, learner: Learner, cluster: Cluster | None, *, is_update: bool) -> Message:
    stop_url = absolute_lazy("trainings:jobs_stop", stop_token(learner))
    revision = revision_of(vacancy)
    prefix = update_prefix(vacancy) if is_update else f"vacancy/{vacancy.pk}/{revision}"
    with translation.override(learner.language):
        subject = _("%(kind)s: %(title)s") % {"kind": capfirst(vacancy.get_kind_display()), "title": vacancy}
        return letter(
            learner.address,
            "trainings/email/vacancy_update" if is_update else "trainings/email/vacancy",
            facts_of(vacancy) | {"person": learner.full_name, "stop_url": stop_url, "cluster": cluster},
            subject=update_subject(vacancy) if is_update else subject,
            key=prefix + mark_of(learner.address),
            stop_url=stop_url,
            kind=kinds.VACANCY_UPDATE if is_update else kinds.VACANCY,
            about=vacancy,
            facts={"learner": learner.pk, "revision": revision},
        )


def update_subject(vacancy: Vacancy) -> str:
    return (_("Changed: %(title)s") if vacancy.is_offered else _("No longer available: %(title)s")) % {"title": vacancy}


def applicant_subject(vacancy: Vacancy, application: Application, *, is_over: bool) -> str:
    if application.is_taken_on:
        return _("You have been hired: %(title)s") % {"title": vacancy}
    return _("Applications have closed: %(title)s") % {"title": vacancy} if is_over else update_subject(vacancy)


def facts_of(vacancy: Vacancy) -> dict[str, Any]:
    return {
        "vacancy": vacancy,
        "title": vacancy,
        "until": lambda: format_day(vacancy.last_day),
        "url": absolute_lazy("trainings:job_detail", vacancy.number),
        "list_url": absolute_lazy("trainings:job_list"),
        "desk_url": absolute_lazy("trainings:job_desk", vacancy.number),
    }


def tell_applicants(vacancy: Vacancy, applications: Iterable[Application], *, is_over: bool = False) -> Outcome:
    """That the vacancy has changed or closed, or that they were taken on. An unsent earlier update is dropped.

    ``is_over``: only its last day has passed, and the employer has not decided yet.
    """
    cluster = Cluster.objects.first()
    made = []
    unreachable = 0
    for application in applications:
        prefix = f"{letters_of(application)}update/"
        Message.objects.about(application).filter(key__startswith=prefix).drop(Message.DropReason.SUPERSEDED)
        if not application.can_be_reached:
            unreachable += not application.is_sample
            continue
        with translation.override(application.language):
            context = {"person": application.full_name, "is_applicant": True, "is_taken_on": application.is_taken_on}
            made.append(
                letter(
                    application.contact,
                    "trainings/email/vacancy_update",
                    facts_of(vacancy) | context | {"is_over": is_over, "cluster": cluster},
                    subject=applicant_subject(vacancy, application, is_over=is_over),
                    key=f"{prefix}{vacancy.row_version}{'/over' if is_over else ''}",
                    kind=kinds.TO_APPLICANT,
                    about=application,
                )
            )
    # Staff may close a vacancy too, and must not learn who applied.
    names = [_("applicants without usable contact details (%(count)s)") % {"count": number(unreachable)}]
    return queue(made, unreachable=names if unreachable else [])


TO_READ = gettext_lazy("New application: %(title)s")
COPY = gettext_lazy("Your application: %(title)s")


def letters_of(application: Application) -> str:
    """The key prefix of an application's messages, which contain its text."""
    return f"application/{application.pk}/"


def pass_on(application: Application, employers: list[Recipient]) -> None:
    """To the employer's people by email and SMS, and a copy to who wrote it. In the transaction that sends it."""
    for place, (person, address) in enumerate((one, address) for one in employers for address in one.addresses):
        content = {"owner": person.user, "reply_to": application.contact}
        write_to(application, address, person.language, part=str(place), **content)
    write_to(application, application.contact, application.language, part="copy")


def write_to(application: Application, address: str, language: str, *, part: str, **content: Any) -> None:
    is_copy = part == "copy"
    send_letter(
        address,
        "trainings/email/application",
        facts_of(application.vacancy) | {"application": application, "is_copy": is_copy},
        subject=COPY if is_copy else TO_READ,
        language=language,
        key=letters_of(application) + part,
        at_once=is_copy,
        kind=kinds.TO_APPLICANT if is_copy else kinds.APPLICATION,
        about=application,
        author=application.contact,
        **content,
    )


def pass_reply_on(reply: ApplicationReply) -> Outcome:
    application = reply.application
    answer_to = reply.by.email or reply.by.mobile
    made = letter(
        application.contact,
        "trainings/email/application_reply",
        facts_of(application.vacancy) | {"reply": reply, "answer_to": answer_to},
        subject=gettext_lazy("Reply to your application: %(title)s"),
        language=application.language,
        key=f"{letters_of(application)}reply/{reply.pk}",
        kind=kinds.TO_APPLICANT,
        about=application,
        author=reply.by,
        reply_to=answer_to,
    )
    return queue([made])


def send_application_code(application: Any, code: str) -> None:
    """Queue the verification code, in the transaction that created it."""
    vacancy = application.vacancy
    context = facts_of(vacancy) | {
        "code": lambda: written_code(application, code),
        "url": absolute_lazy("trainings:job_apply_code", vacancy.number, application.pk),
    }
    send_letter(
        application.contact,
        "trainings/email/application_code",
        context,
        subject=gettext_lazy("Your application code: %(title)s"),
        language=application.language,
        key=f"application-code/{application.pk}/{application.code_sent_at.timestamp()}",
        secret_until=application.code_sent_at + CODE_LIVES,
        code=code,
        at_once=True,
        kind=kinds.APPLICATION_CODE,
        about=application,
    )


def ask_outcome(vacancy: Vacancy) -> None:
    """The last day is over: was somebody taken on? One message to each of the employer's people for each last day."""
    count = vacancy.applications.originals().count()
    for person in employers_of(vacancy):
        send_letter(
            person,
            "trainings/email/vacancy_over",
            facts_of(vacancy) | {"count": count, "shown_count": lambda: number(count)},
            subject=gettext_lazy("Did you hire anyone? %(title)s"),
            key=f"vacancy-over/{vacancy.pk}/{vacancy.last_day}/{person.key}",
            kind=kinds.OUTCOME,
            about=vacancy,
        )

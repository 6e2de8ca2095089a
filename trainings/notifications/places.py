"""What a person is sent about a place: the code, every turn from the queue to the end, and the certificate."""

import datetime as dt
import uuid
from itertools import chain

from django.utils import timezone, translation
from django.utils.translation import gettext_lazy

from accounts.services.contact_codes import CODE_LIVES, written_code
from council.domain.addresses import absolute, absolute_lazy
from council.models import Cluster
from council.models.cluster import in_language
from persian.jalali import format_moment, today
from persian.numbers import rial
from post.models import Message, reference_to
from post.outcome import Outcome, queue
from post.services import letter, put, send_letter
from trainings.domain.entries import letter_calendar
from trainings.domain.links import OWN_COURSES, learner_token
from trainings.domain.recipients import told_of_place
from trainings.models import Enrolment
from trainings.notifications import message_kinds as kinds
from trainings.notifications.details import changes_between, coming, lines_of, short_lines, with_fee, without_link
from trainings.notifications.terms import remember_told, terms_of
from trainings.registries.payments import withdrawals

State = Enrolment.State
CANCELLED, LEFT, OPEN, BEGUN, CHANGED = "cancelled", "left", "open", "begun", "changed"
NOT_COMPLETED, CORRECTED, REINSTATED = "not_completed", "corrected", "reinstated"
REOPENED, FEE_DECIDED = "reopened", "fee_decided"
SUBJECTS = {
    FEE_DECIDED: gettext_lazy("Your fee after withdrawing: %(course)s"),
    REOPENED: gettext_lazy("The course was reopened, so your result is not final yet: %(course)s"),
    NOT_COMPLETED: gettext_lazy("You did not attend enough sessions for a certificate: %(course)s"),
    CORRECTED: gettext_lazy("Your result was corrected: %(course)s"),
    REINSTATED: gettext_lazy("The course is no longer cancelled: %(course)s"),
    State.CONFIRMED: gettext_lazy("Your place is confirmed: %(course)s"),
    State.WAITING: gettext_lazy("You are on the waiting list: %(course)s"),
    State.OFFERED: gettext_lazy("A place is available for you: %(course)s"),
    State.LAPSED: gettext_lazy("Your offer of a place has expired: %(course)s"),
    State.WITHDRAWN: gettext_lazy("Your enrolment was withdrawn: %(course)s"),
    LEFT: gettext_lazy("You are no longer on the waiting list: %(course)s"),
    OPEN: gettext_lazy("A place is available, first come, first served: %(course)s"),
    BEGUN: gettext_lazy("The course has started and no place became available for you: %(course)s"),
    CHANGED: gettext_lazy("Changed: %(course)s"),
    CANCELLED: gettext_lazy("Course cancelled: %(course)s"),
}
DETAILED = (State.CONFIRMED, State.OFFERED, State.WAITING, OPEN, CHANGED, REINSTATED)  # with days, place and fee
KEPT = DETAILED  # who is told when something changes
IN_CALENDARS = (State.CONFIRMED, CHANGED, CANCELLED, REINSTATED)
ANSWERS = (State.CONFIRMED, State.WAITING, State.WITHDRAWN)  # to what one person did a moment ago


def tell(enrolment, occasion="", *, at=""):
    """One message about the state it has now, or another occasion; None for who cannot be reached.

    In the caller's transaction, which has locked the course. ``at`` tells apart what may happen more than once.
    """
    occasion = occasion or State(enrolment.state)
    return write(enrolment, occasion, **({"at": at} if at else {}))


def write(enrolment, occasion, **more):
    """A mail or SMS in the person's language to each recipient. Returns the first; None if nobody can be reached."""
    letters = Letters(enrolment.course, occasion, [enrolment])
    made = letters.letters_of(enrolment, occasion, at_once=occasion in ANSWERS, **more)
    if not made:
        return None
    letters.remember([enrolment])
    first, *_others = map(put, made)
    return first


def tell_many(enrolments, occasion="", **more):
    """The same to many of one course at once: none of them was told of it yet. A few queries, whatever their number.

    Returns the ``Outcome``.
    """
    by_occasion, outcome = {}, Outcome()
    for row in enrolments:
        by_occasion.setdefault(occasion or State(row.state), []).append(row)
    for what, rows in by_occasion.items():
        letters = Letters(rows[0].course, what, rows)
        made = {row: letters.letters_of(row, what, **more) for row in rows}
        unreachable = [row.learner.full_name for row in rows if not made[row]]
        outcome += queue(chain.from_iterable(made.values()), unreachable=unreachable)
        letters.remember(rows)
    return outcome


def drop_unsent(enrolments: list[Enrolment]) -> None:
    """Before news of an undo or a correction, which outdates whatever is still in the outbox."""
    about = [reference_to(row) for row in enrolments]
    Message.objects.filter(about__in=about, kind_name=kinds.PLACE.name).drop(Message.DropReason.SUPERSEDED)


class Letters:
    """What the letters of one course on one occasion share."""

    def __init__(self, course, occasion, enrolments=()):
        self.course, self.occasion, self.cluster = course, occasion, Cluster.objects.first()
        self.sessions, self.terms, self.calendars = [], None, {}
        self.withdrawals = withdrawals(enrolments) if occasion in (State.WITHDRAWN, LEFT, CANCELLED) else {}
        self.paid = {pk: one.refund for pk, one in self.withdrawals.items()}
        if occasion in DETAILED or occasion in IN_CALENDARS:
            self.sessions = list(course.sessions.all())
        if occasion in DETAILED:
            self.terms = terms_of(course, self.sessions)

    def remember(self, enrolments):
        if self.occasion in KEPT:
            remember_told(enrolments, self.terms)

    def letters_of(self, enrolment, occasion, **more):
        if occasion == State.CONFIRMED and self.course.ends_on < today() and not enrolment.fee:
            return []  # entered afterwards, with nothing to attend or pay
        return [self.letter_of(enrolment, person, occasion, **more) for person in told_of_place(enrolment)]

    def letter_of(self, enrolment, person, occasion, *, old=None, at_once=False, **more):
        """The message, not yet written; the key names enrolment and occasion, so that nothing is told twice.

        ``old``: the terms that a person was told before, for a change.
        """
        learner, to = enrolment.learner, person.address
        colleague = f"/{person.key}" if person.user and person.user != enrolment.enrolled_by else ""
        again = f"/again-{enrolment.times_restored}" if enrolment.times_restored else ""
        is_mail, has_place = "@" in to, enrolment.state == State.CONFIRMED
        new, before = (
            terms and with_fee(terms.facts if has_place else without_link(terms.facts), fee)
            for terms, fee in ((self.terms, enrolment.agreed_fee), (old, enrolment.told_fee))
        )
        with translation.override(learner.language):
            details = (lines_of if is_mail else short_lines)(new) if new else []
            context = self.context(enrolment, person, occasion) | {
                "details": details,
                "changes": changes_between(before, new) if before else [],
            }
            has_entry = is_mail and has_place and occasion in IN_CALENDARS
            return letter(
                to,
                "trainings/email/place",
                context | more,
                subject=SUBJECTS[occasion] % {"course": self.course},
                key=f"enrolment/{enrolment.pk}/{occasion}/{more.get('at', '')}{colleague}{again}",
                at_once=at_once or (occasion in (CHANGED, CANCELLED) and self.is_near()),
                attachment=self.calendar_in(learner.language, details, old) if has_entry else None,
                kind=kinds.PLACE,
                about=enrolment,
                facts={"occasion": str(occasion)},
                owner=person.user,
            )

    def is_near(self):
        """A telephone may ring at night for what the next morning would be too late for."""
        return self.course.starts_on is not None and self.course.starts_on <= today() + dt.timedelta(days=1)

    def context(self, enrolment, person, occasion):
        day = today()
        return {
            "occasion": str(occasion),
            "person": enrolment.learner,
            "course": self.course,
            "enrolment": enrolment,
            "paid": rial(self.paid[enrolment.pk]) if self.paid.get(enrolment.pk) else "",
            "withdrawal": self.withdrawals.get(enrolment.pk),
            "until": format_moment(enrolment.offered_until) if enrolment.offered_until else "",
            "has_begun": self.course.starts_on is not None and self.course.starts_on <= day,
            "is_over": self.course.ends_on is not None and self.course.ends_on < day,
            "may_return": self.course.is_open_on(day),
            "url": absolute("trainings:mine_open", learner_token(enrolment.learner, person)),
            "course_url": absolute("trainings:course_detail", self.course.slug),
            "cluster": self.cluster,
        }

    def calendar_in(self, language, details, old):
        """Made once for each language and fee: it holds nothing else of the person."""
        key = (language, *details)
        if key not in self.calendars:
            there = {str(row.pk) for row in self.sessions}
            gone = {key: row for key, row in coming(old.facts).items() if key not in there} if old else {}
            self.calendars[key] = letter_calendar(self.course, self.sessions, details, gone)
        return self.calendars[key]


def certificate_key(certificate):
    """A new certificate after a revoked one is another letter."""
    return f"certificate/{certificate.code}"


def certificate_letter(certificate):
    """The message, not yet written, in the person's language; None for who cannot be reached."""
    enrolment = certificate.enrolment
    learner, people, cluster = enrolment.learner, told_of_place(enrolment), certificate.payload["cluster"]
    if not people:
        return None
    person, token = people[0], learner_token(learner, people[0])
    context = {
        "person": learner.full_name,
        "course": enrolment.course,
        "signature": lambda: in_language(cluster["name"], cluster["name_en"]),
        "code": certificate.code,
        "check_url": absolute_lazy("trainings:certificate_check", certificate.code),
        "file_url": absolute_lazy("trainings:certificate_pdf", certificate.code),
        "mine_url": absolute_lazy("trainings:mine_open", token),
        "jobs_url": "" if learner.wants_jobs else absolute_lazy("trainings:jobs_start", token),
    }
    return letter(
        person,
        "trainings/email/certificate",
        context,
        subject=gettext_lazy("Your certificate: %(course)s"),
        language=learner.language,
        key=certificate_key(certificate),
        kind=kinds.CERTIFICATE,
        about=enrolment,
        facts={"certificate": certificate.pk},
    )


SECRET_FOR = dt.timedelta(days=1)


def send_request_code(request, code):
    """The code that gives the place. In the transaction that made it."""
    url = absolute_lazy("trainings:enrol_code", request.course.slug, request.pk)
    send_letter(
        request.contact,
        "trainings/email/request_code",
        {"code": lambda: written_code(request, code), "course": request.course, "url": url},
        subject=gettext_lazy("Your enrolment code: %(course)s"),
        language=request.language,
        key=f"enrolment-code/{request.pk}/{request.code_sent_at.timestamp()}",
        secret_until=request.code_sent_at + CODE_LIVES,
        code=code,
        at_once=True,
        kind=kinds.ENROLMENT_CODE,
        about=request,
    )


def send_own_link(contact, learner, language):
    """The way to a person's own courses; to an address that nobody enrolled with, that there are none."""
    url = absolute_lazy("trainings:mine_open", OWN_COURSES.token(learner.pk, address=contact)) if learner else ""
    send_letter(
        contact,
        "trainings/email/own_link",
        {"url": url, "list_url": absolute_lazy("trainings:course_list")},
        subject=gettext_lazy("Your courses"),
        language=learner.language if learner else language,
        key=f"own-courses/{uuid.uuid4()}",
        secret_until=timezone.now() + SECRET_FOR if learner else None,
        at_once=True,
        kind=kinds.OWN_LINK,
        about=learner,
    )

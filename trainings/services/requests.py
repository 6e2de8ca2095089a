"""A place that somebody asks for at the public form: begun with an address, given when the address is proved."""

import datetime as dt
import uuid

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from accounts.services.contact_codes import new_code
from persian.jalali import today
from trainings.models import Course, Enrolment, EnrolmentRequest, Learner
from trainings.notifications.invitations import send_invitation, tell_invited_of_end
from trainings.notifications.places import send_own_link, send_request_code
from trainings.notifications.terms import terms_of
from trainings.services.enrolling import enrol_person
from trainings.services.places import lock_course, require_firm, require_registration

KEPT_FOR = dt.timedelta(days=2)


@transaction.atomic
def begin_request(*, pk, course, full_name, contact, language, firm=None, is_proved=False):
    """The request with this key, and its code on the way to the contact. The same form again is the same request.

    ``is_proved``: the contact is one of the signed-in person's confirmed addresses, so no code is sent.
    """
    values = {"course": course, "full_name": full_name, "contact": contact, "firm": firm}
    found = EnrolmentRequest.objects.filter(pk=pk).first()
    if found and any(getattr(found, name) != value for name, value in values.items()):
        pk = uuid.uuid4()  # mended on the way back from the code: another request
    values |= {"language": language, "confirmed_at": timezone.now() if is_proved else None}
    made, is_new = EnrolmentRequest.objects.get_or_create(pk=pk, defaults=values)
    if is_new and not is_proved:
        send_code(request=made)
    return made


@transaction.atomic
def invite_colleague(*, pk, course, full_name, contact, firm, by, language) -> EnrolmentRequest:
    """A firm names somebody by an address: a letter goes there, and its reader takes the place. Twice is once.

    The answer is the same whether the courses know the address or not, and whatever they know of it. Whoever was named
    and has not answered counts in the firm's quota. Raises EnrolmentRefused.
    """
    course = lock_course(course)
    there = invited(course, firm).filter(Q(pk=pk) | Q(contact=contact, invited_as="") | Q(invited_as=contact)).first()
    if there or (there := EnrolmentRequest.objects.filter(pk=pk).first()):
        return there
    require_registration(course, Enrolment.Door.FIRM)
    require_firm(course, firm, besides=invited(course, firm).count())
    made = EnrolmentRequest(
        pk=pk, course=course, full_name=full_name, contact=contact, firm=firm, invited_by=by, language=language
    )
    made.told = terms_of(course, list(course.sessions.all()))
    made.save(force_insert=True)
    send_invitation(made, made.told)
    return made


@transaction.atomic
def withdraw_invitation(*, request):
    """The link opens nothing any more, and a colleague who received it is told."""
    tell_invited_of_end(request)
    request.delete()


def invited(course, firm):
    """Colleagues whom the firm named for the course, as it typed them, and who have not answered."""
    rows = EnrolmentRequest.objects.filter(course=course, firm=firm, invited_by__isnull=False, enrolment=None)
    return rows.order_by("created_at")


@transaction.atomic
def send_code(*, request):
    """A new code to the contact, the earlier one is void. False within a minute of the last one, or once it is done."""
    code = new_code(request, enrolment=None)
    if code is None:
        return False
    send_request_code(request, code)
    return True


@transaction.atomic
def complete_request(*, request, user=None, full_name=""):
    """The place of a request whose contact is proved; twice is once. Raises EnrolmentRefused, ValidationError.

    ``full_name``: the name for a new learner, if the person confirmed another one than they typed.
    """
    fresh = EnrolmentRequest.objects.select_for_update(of=("self",)).get(pk=request.pk)
    if fresh.enrolment_id is None:
        who = {"full_name": full_name or fresh.full_name, "contact": fresh.contact, "user": user, "firm": fresh.firm}
        door = Enrolment.Door.FIRM if fresh.invited_by else Enrolment.Door.PUBLIC
        fresh.enrolment = enrol_person(course=fresh.course, door=door, by=fresh.invited_by or user, **who)
        fresh.save(update_fields=["enrolment"])
    return fresh.enrolment


def ask_for_link(*, contact, language):
    """Send the link of a person's own courses to this address, or that nobody enrolled with it. Always one message."""
    field = "email" if "@" in contact else "mobile"
    send_own_link(contact, Learner.objects.filter(**{field: contact}).first(), language)


def forget_requests():
    """What the clock does: a request older than two days goes; what came of it stands as an enrolment.

    Who was named by a firm may answer until registration ends, also if a cancellation is undone by then.
    """
    old = EnrolmentRequest.objects.filter(created_at__lt=timezone.now() - KEPT_FOR)
    may_open = Q(course__state__in=[Course.State.OPEN, Course.State.CANCELLED])
    is_over = Q(enrolment__isnull=False) | ~may_open | Q(course__closes_on__lt=today())
    old.filter(Q(invited_by=None) | is_over).delete()

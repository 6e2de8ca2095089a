"""Fill in the contact details and firms that a course's entries lack, in bulk, and remove them again."""

from collections import defaultdict
from collections.abc import Collection, Mapping

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from filing.services import record_change, record_changes
from members.models import Firm
from post.models import Message, reference_to
from trainings.models import Course, Enrolment, Learner
from trainings.notifications.places import tell_many
from trainings.registries.payments import records_fees, with_payments
from trainings.services.addresses import enrolments_to_tell
from trainings.services.batches import refusals
from trainings.services.non_members import set_non_members

BATCH_SIZE = 500


def contact_field(contact: str) -> str:
    """The learner's field for a canonical email address or mobile number."""
    return "email" if "@" in contact else "mobile"


def accepts_contact(learner: Learner, contact: str) -> bool:
    """Whether that field is blank. Someone with an account manages their own contact details."""
    return not (getattr(learner, contact_field(contact)) or learner.user_id or learner.is_removed)


def find_charged(course: Course, entries: Collection[Enrolment]) -> set[int]:
    """The IDs of the entries with a recorded fee or payment. Their firm, or the lack of one, says who pays."""
    owing = {entry.pk for entry in entries if entry.fee} if records_fees(course) else set()
    return owing | with_payments(entries)


def lock_entries(course: Course, learners: Collection[int]) -> tuple[Course, dict[int, Enrolment]]:
    """Lock the course, the learners' other current courses and the learners. Returns their entries by learner ID."""
    others = Enrolment.objects.live().filter(learner__in=learners).values("course")
    courses = Course.objects.filter(Q(pk=course.pk) | Q(pk__in=others)).order_by("pk")
    course = {one.pk: one for one in courses.select_for_update(of=("self",))}[course.pk]
    entries = course.enrolments.filter(learner__in=learners).exclude(state__in=Enrolment.OVER)
    by_learner = {entry.learner_id: entry for entry in entries.select_for_update(of=("self",))}
    list(Learner.objects.filter(pk__in=learners).order_by("pk").select_for_update(of=("self",)).values_list("pk"))
    return course, by_learner


@transaction.atomic
def add_details(
    *,
    course: Course,
    contacts: Mapping[int, str],
    firms: Mapping[int, Firm],
    non_members: Collection[int] = (),
    by: User,
) -> None:
    """Give learners a contact, and their entries in this course a firm or the mark of a non-member, by learner ID.

    Unless the course has ended, a new contact gets the status of the learner's enrolments. Raises ValidationError if a
    value is not blank, a contact is taken, the payer would change, or the firm cannot send the person.
    """
    course, entries = lock_entries(course, {*contacts, *firms, *non_members})
    set_non_members(course, [entries[pk] for pk in non_members if pk in entries], are_non_members=True, by=by)
    if firms:
        _add_firms(course, entries, firms, by)
    if contacts:
        _add_contacts(contacts, by)
    if contacts and course.is_open:
        _tell_status(contacts)


def _outdated() -> ValidationError:
    return ValidationError(_("The course’s list has just changed. Upload the file again."), code="changed")


def _add_firms(course: Course, entries: Mapping[int, Enrolment], firms: Mapping[int, Firm], by: User) -> None:
    blank = [entries[pk] for pk in firms if pk in entries and entries[pk].firm_id is None]
    if len(blank) < len(firms) or find_charged(course, blank):
        raise _outdated()
    for refusal in refusals(course, list(firms.values())):
        if refusal:
            raise refusal
    for entry in blank:
        entry.firm = firms[entry.learner_id]
    Enrolment.objects.bulk_update(blank, ["firm"], batch_size=BATCH_SIZE)
    _record_firms(course, blank, "firm added", by)


def _record_firms(course: Course, entries: Collection[Enrolment], change: str, by: User) -> None:
    record_changes(entries, by=by, old="", new=change)
    record_change(course, by=by, old="", new="list changed")  # cached yearly figures follow the course's audit entries


def _add_contacts(contacts: Mapping[int, str], by: User) -> None:
    learners = list(Learner.objects.filter(pk__in=contacts))
    for learner in learners:
        contact = contacts[learner.pk]
        if not accepts_contact(learner, contact):
            raise _outdated()
        setattr(learner, contact_field(contact), contact)
    try:
        with transaction.atomic():
            Learner.objects.bulk_update(learners, ["email", "mobile"], batch_size=BATCH_SIZE)
    except IntegrityError:  # a concurrent enrolment took an address
        raise _outdated() from None
    record_changes(learners, by=by, old="", new="address added")


def _tell_status(learners: Collection[int]) -> None:
    by_course = defaultdict(list)
    for enrolment in enrolments_to_tell(learners):
        by_course[enrolment.course_id].append(enrolment)
    now = timezone.now()
    for enrolments in by_course.values():
        tell_many(enrolments, at=now.isoformat())


def remove_firms(*, course: Course, entries: Collection[Enrolment], by: User) -> None:
    """The caller has locked the course."""
    if entries:
        course.enrolments.filter(pk__in=[entry.pk for entry in entries]).update(firm=None)
        _record_firms(course, entries, "firm removed", by)


def remove_contacts(*, contacts: Mapping[int, str], by: User) -> None:
    """``contacts``: by learner ID; the caller has locked those. Unsent news of their current places is dropped."""
    if not contacts:
        return
    for field in ("email", "mobile"):
        ids = [pk for pk, contact in contacts.items() if contact_field(contact) == field]
        Learner.objects.filter(pk__in=ids).update(**{field: None})
    about = [reference_to(row) for row in Enrolment.objects.live().filter(learner__in=contacts)]
    Message.objects.filter(about__in=about, to__in=contacts.values()).drop(Message.DropReason.SUPERSEDED)
    record_changes(list(Learner.objects.filter(pk__in=contacts)), by=by, old="", new="address removed")

"""Correct a learner's address. Places and waiting order are unchanged, and both addresses are notified."""

from collections.abc import Collection

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User, canonical
from accounts.registries import affiliations
from accounts.registries.address_changes import AddressChange
from filing.services import record_change
from trainings.models import Enrolment, EnrolmentRequest, Learner
from trainings.notifications.addresses import tell_old_address
from trainings.notifications.places import tell
from trainings.services.enrolment_rules import needs_messages
from trainings.services.learners import lock_places


@transaction.atomic
def correct_address(*, learner: Learner, contact: str, by: User) -> Learner:
    """Give the person this e-mail address or mobile number in place of the earlier one of the same kind.

    Earlier links stop working; the new address gets the enrolment status with new links. Raises ValidationError for an
    address that another participant has.
    """
    lock_places([learner])
    learner = Learner.objects.select_for_update(of=("self",)).get(pk=learner.pk)
    if learner.is_removed:
        raise ValidationError(_("This person’s data has been removed."), code="removed")
    [(kind, value)] = canonical(contact).items()
    old = getattr(learner, kind)
    if old == value:
        raise ValidationError(_("These are already the person’s contact details."), code="same")
    other = Learner.objects.filter(**{kind: value}).first()
    if other:
        text = _(
            "These contact details belong to %(person)s. Withdraw one of the two people, or ask for different details."
        )
        raise ValidationError(text % {"person": other.full_name}, code="taken")
    setattr(learner, kind, value)
    try:
        with transaction.atomic():
            learner.save(update_fields=[kind])
    except IntegrityError:  # a concurrent enrolment took the address
        raise ValidationError(
            _("These contact details have just been registered to someone else."), code="taken"
        ) from None
    record_change(learner, by=by, old="address", new="address corrected")
    EnrolmentRequest.objects.filter(enrolment__learner=learner).delete()  # their result pages lead to the courses
    now = timezone.now()
    if old:
        tell_old_address(learner, old, now)
    for enrolment in enrolments_to_tell([learner.pk]):
        tell(enrolment, at=now.isoformat())
    return learner


def enrolments_to_tell(learners: Collection[int]) -> list[Enrolment]:
    """The enrolments whose status goes to a new address of these learners."""
    live = Enrolment.objects.live().filter(learner__in=learners)
    rows = live.select_related("course", "learner", "firm", "enrolled_by").order_by("pk")
    return [row for row in rows if row.course.is_open and needs_messages(row.course)]


def follow_address(change: AddressChange) -> None:
    """A verified change of an account's address reaches its learner row and its invitations to courses."""
    move_learner(change)
    requests = EnrolmentRequest.objects.filter(Q(invited_by__isnull=False) | Q(enrolment__isnull=False))
    enrolled = requests.filter(contact=change.old, enrolment__learner__user=change.user)
    at_old = change.select(
        requests.filter(contact=change.old), lambda row: row in enrolled or change.is_own_name(row.full_name)
    )
    if change.contact:
        at_old.filter(invited_as="").update(invited_as=F("contact"))
        at_old.update(contact=change.contact, code_hash="")


def is_successors(learner: Learner, change: AddressChange) -> bool:
    """Enrolling at an address links the learner to its account, which may still have been a leaver's."""
    if change.old not in (learner.email, learner.mobile) or change.is_own_name(learner.full_name):
        return False
    return bool(change.successor or affiliations.ended(change.user))


def move_learner(change: AddressChange) -> None:
    """If the new address is not verified yet, or is that of a second row, the row falls back on the account's."""
    field = "email" if change.is_email else "mobile"
    rows = Learner.objects.select_for_update(of=("self",))
    tied = rows.filter(user=change.user).first()
    if tied and is_successors(tied, change):
        Learner.objects.filter(pk=tied.pk).update(user=None)
        tied = None
    learner = rows.filter(user=change.user, **{field: change.old}).first()
    learner = learner or change.named(rows.filter(user=None), "full_name", field).first()
    if learner is None and tied and not getattr(tied, field):
        learner = tied  # it lost the old address when the new one was not verified yet
    if learner is None:
        return
    holder = rows.filter(**{field: change.new}).first() if change.new else None
    if tied and tied == holder:  # the account finds that row by its address, and this one only by the tie
        Learner.objects.filter(pk=tied.pk).update(user=None)
        tied = None
    is_free = bool(change.new) and holder is None
    if tied is None:
        learner.user = change.user
    if is_free or learner.user_id:
        setattr(learner, field, change.new if is_free else None)
        learner.save(update_fields=[field, "user"])

"""Subscribe and unsubscribe. An address is verified first, and deleted with its last subscription."""

import datetime as dt
import uuid

from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import get_language

from accounts.registries.address_changes import AddressChange
from accounts.services.contact_codes import new_code
from notices.domain.following_links import id_of
from notices.models import Follow, Follower
from notices.notifications import following as letters
from post.models import Message, reference_to
from post.tasks.failed_jobs import do_each

FORGOTTEN_AFTER = dt.timedelta(days=2)  # for unverified addresses
FORGETTING = "addresses that follow nothing"
AT_ONCE = 100
UNREACHED = "followers who are not reached"
MOST_LOST = 3


@transaction.atomic
def begin_following(*, contact: str, topic: str) -> tuple[Follower, bool]:
    """Send a code and return (follower, sent), without revealing whether the address was known.

    False: a code was sent less than a minute ago, and that one is good for this topic too.
    """
    follower = row_of(contact)
    return follower, send_code(follower=follower, topic=topic)


def row_of(contact: str) -> Follower:
    """The ID of an address may still belong to a follower who has since moved to another one."""
    is_taken = Follower.objects.filter(pk=id_of(contact)).exclude(contact=contact).exists()
    values = {"id": uuid.uuid4() if is_taken else id_of(contact), "language": get_language() or "fa"}
    return Follower.objects.get_or_create(contact=contact, defaults=values)[0]


@transaction.atomic
def send_code(*, follower: Follower, topic: str) -> bool:
    code = new_code(follower)
    if code is None:
        return False
    letters.send_code(follower, topic, code)
    return True


@transaction.atomic
def follow(*, contact: str, topic: str) -> Follower:
    """Subscribe an address that the caller has verified. Idempotent."""
    follower = Follower.objects.select_for_update(of=("self",)).get(pk=row_of(contact).pk)
    follower.language = get_language() or "fa"
    follower.confirmed_at = follower.confirmed_at or timezone.now()
    follower.save(update_fields=["language", "confirmed_at"])
    Follow.objects.get_or_create(follower=follower, topic=topic, defaults={"begun_at": timezone.now()})
    return follower


@transaction.atomic
def unfollow(*, pk: uuid.UUID, topic: str = "") -> None:
    """End one subscription or all. The last one also deletes the address and its messages."""
    follower = Follower.objects.select_for_update(of=("self",)).filter(pk=pk).first()
    if follower is None:
        return
    if topic:
        follower.follows.filter(topic=topic).delete()
    if not topic or not follower.follows.exists():
        forget(follower)


def move_follower(change: AddressChange) -> None:
    """What the old address followed goes to the new one, joining whatever that follows already."""
    rows = Follower.objects.select_for_update(of=("self",))
    follower = rows.filter(contact=change.old, confirmed_at__isnull=False).first()
    if follower is None or not change.new or change.left_behind:
        return
    if other := rows.filter(contact=change.new).first():
        follower.follows.exclude(topic__in=other.follows.values("topic")).update(follower=other)
        other.confirmed_at = other.confirmed_at or timezone.now()
        other.save(update_fields=["confirmed_at"])
        Message.objects.about(follower).update(about=reference_to(other))
        follower.delete()
    else:
        rows.filter(pk=follower.pk).update(contact=change.new, code_hash="", code_sent_at=None)


def forget(follower: Follower) -> None:
    Message.objects.filter(Q(key__startswith=letters.key_of(follower)) | Q(about=reference_to(follower))).delete()
    follower.delete()


def forget_idle() -> None:
    """Scheduled job: delete addresses that have no subscription after two days."""
    idle = Follower.objects.filter(follows=None, begun_at__lt=timezone.now() - FORGOTTEN_AFTER)
    do_each(FORGETTING, idle.only("pk")[:AT_ONCE], lambda follower: unfollow(pk=follower.pk))


def leave_unreached() -> None:
    """Scheduled job: close failed messages to followers, which need no staff attention.

    An address is deleted after ``MOST_LOST`` consecutive permanent failures.
    """
    lost = Message.objects.filter(state=Message.State.FAILED, key__startswith=letters.KEYS)
    do_each(UNREACHED, sorted({key.split("/")[1] for key in lost.values_list("key", flat=True)}), settle_lost)


def settle_lost(number: str) -> None:
    """``number`` is the follower's id as used in message keys."""
    told = Message.objects.filter(key__startswith=f"{letters.KEYS}{number}/")
    told.filter(state=Message.State.FAILED).update(state=Message.State.CLOSED)
    digests = told.filter(secret_until=None).exclude(state=Message.State.DROPPED).order_by("-pk")
    if list(digests.values_list("is_bad_address", flat=True)[:MOST_LOST]) == [True] * MOST_LOST:
        unfollow(pk=uuid.UUID(number))

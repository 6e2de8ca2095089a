"""The morning digest of new pending tasks, with a weekly reminder of old ones for the secretariat."""

import datetime as dt
from collections import Counter

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from accounts.domain.access import can_open_admin
from accounts.domain.link_tokens import PlainLink
from accounts.models import User, WaitingNote
from accounts.notifications.message_kinds import SUMMARY
from accounts.registries.upcoming import list_events, next_days
from accounts.registries.waiting import WaitingItem, items_for, people_with_work
from persian.jalali import today
from post.models import Message
from post.services import send_letter
from post.tasks.failed_jobs import do_each

JOB = gettext_noop("morning letters")
HOUR = 8  # in the time zone of the portal
WEEK = dt.timedelta(days=7)
DAYS_AHEAD = 7
SECRETARIAT = "council.call_meeting"
UNSUBSCRIBE = PlainLink("accounts.digest")


def write_letters() -> None:
    """Scheduled job: check each user's pending tasks once a day. Two queries when all are checked."""
    if timezone.localtime().hour < HOUR:
        return
    people = get_user_model().objects.filter(is_active=True, email__isnull=False)
    people = people.filter(Q(is_staff=True) | Q(pk__in=people_with_work()))
    do_each(JOB, people.exclude(waiting_note__checked_on=today()).exclude(waiting_note__is_off=True), tell)


def tell(user: User) -> None:
    """Send the digest if more is pending than the day before, or a weekly one is due."""
    day = today()
    with translation.override(user.language):
        items = [item for item in items_for(user) if item.count and item.is_task]
        counts = {item.title: item.count for item in items}
        note = WaitingNote.objects.filter(user=user).first() or WaitingNote(user=user)
        has_more = any(count > note.counts.get(title, 0) for title, count in counts.items())
        if items and (has_more or note.told_on is None or is_weekly_due(note, counts, day)):
            write(user, items, day)
            note.told_on = day
            note.told_counts = counts
    values = {"counts": counts, "checked_on": day, "told_on": note.told_on, "told_counts": note.told_counts}
    WaitingNote.objects.update_or_create(user=user, defaults=values)


def is_weekly_due(note: WaitingNote, counts: dict[str, int], day: dt.date) -> bool:
    """Outside the secretariat, only if the digest has changed or the last one was never sent."""
    if note.told_on is None or day - note.told_on < WEEK:
        return False
    if note.user.has_perm(SECRETARIAT) or counts != (note.told_counts or note.counts):
        return True
    return Message.objects.filter(key=message_key(note.user, note.told_on), state=Message.State.DROPPED).exists()


def message_key(user: User, day: dt.date) -> str:
    return f"waiting/{user.pk}/{day.isoformat()}"


def count_upcoming(user: User) -> list[tuple[str, int]]:
    """The next days' events by kind, the soonest first. Their titles stay behind the sign-in."""
    events = list_events(user, next_days(DAYS_AHEAD)) if can_open_admin(user) else []
    return list(Counter(event.kind for event in events).items())


def write(user: User, items: list[WaitingItem], day: dt.date) -> None:
    stop_url = settings.SITE_URL + reverse("accounts:digest_stop", args=[UNSUBSCRIBE.token(user.pk)])
    context = {
        "stop_url": stop_url,
        "repeats": user.has_perm(SECRETARIAT),
        "items": items,
        "upcoming": count_upcoming(user),
        "days_ahead": DAYS_AHEAD,
        "site": settings.SITE_URL,
        "desk": reverse("admin:index" if user.is_staff else "accounts:home"),
    }
    subject = _("Your pending tasks in the admin")
    key = message_key(user, day)
    send_letter(
        user.email,
        "accounts/email/waiting",
        context,
        subject=subject,
        key=key,
        kind=SUMMARY,
        owner=user,
        stop_url=stop_url,
    )

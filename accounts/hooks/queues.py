"""What waits in the outbox and at the clock. Said here, because the outbox knows no desk."""

from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from accounts.registries.waiting import Kind, WaitingItem
from persian.jalali import format_moment
from post.models import Message, SetAside
from post.queue_stats import not_arrived
from post.tasks.heartbeat import last_sign

State = Message.State


def waiting_items(user):
    """Messages that were given up, whether the worker lives, and what the clock set aside. One query each."""
    items = []
    if user.has_perm("post.view_message"):
        items += [lost_messages(user), worker_item()]
    if user.has_perm("post.view_setaside"):
        items.append(undone_work())
    return items


def lost_messages(user):
    """Given up, or tried in vain for more than an hour: then nobody may be taking anything. One query."""
    counts = not_arrived()
    state = State.WAITING if set(counts) == {State.WAITING} else State.FAILED
    may_send = user.has_perm("post.change_message")
    if state == State.WAITING:
        hint = _("The portal keeps retrying them. Each one shows why the mail server or SMS gateway is refusing it.")
    elif may_send:
        hint = _("Fix the cause, then resend them.")
    else:
        hint = _("An administrator can resend them.")
    url = f"{reverse('admin:post_message_changelist')}?waits=not-arrived"
    return WaitingItem(sum(counts.values()), _("Undelivered messages"), url, hint, urgent=True, kind=Kind.LATE)


def worker_item():
    """One when letters, codes, files and reminders stand still because nobody works on them."""
    sign = last_sign()
    seen = _("Last active: %(moment)s.") % {"moment": format_moment(sign.at)} if sign else _("No activity yet.")
    is_silent = sign is None or sign.is_silent
    hint = (
        f"{seen} {_('Codes and messages are not being sent. Ask for the background worker to be started.')}"
        if is_silent
        else seen
    )
    url = f"{reverse('admin:post_message_changelist')}?{urlencode({'state__exact': State.WAITING})}"
    return WaitingItem(int(is_silent), _("Background worker stopped"), url, hint, urgent=True, kind=Kind.LATE)


def undone_work():
    hint = _("The portal retries each one automatically, at increasing intervals. Its other work is not affected.")
    title = _("Jobs the portal could not complete")
    url = reverse("admin:post_setaside_changelist")
    return WaitingItem(SetAside.objects.count(), title, url, hint, urgent=True, kind=Kind.LATE)

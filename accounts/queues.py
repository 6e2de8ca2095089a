"""What waits in the outbox and at the clock. Said here, because the outbox knows no desk."""

from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from accounts.waiting import Kind, WaitingItem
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
        hint = _("They are tried again and again. Each says why the mail server or the gateway does not take it.")
    elif may_send:
        hint = _("Correct the cause, then send them again.")
    else:
        hint = _("An administrator can send them again.")
    url = f"{reverse('admin:post_message_changelist')}?waits=not-arrived"
    return WaitingItem(sum(counts.values()), _("Messages that did not arrive"), url, hint, urgent=True, kind=Kind.LATE)


def worker_item():
    """One when letters, codes, files and reminders stand still because nobody works on them."""
    sign = last_sign()
    seen = _("Last sign of life: %(moment)s.") % {"moment": format_moment(sign.at)} if sign else _("Never seen.")
    is_silent = sign is None or sign.is_silent
    hint = f"{seen} {_('Codes and messages are not being sent: have the worker started.')}" if is_silent else seen
    url = f"{reverse('admin:post_message_changelist')}?{urlencode({'state__exact': State.WAITING})}"
    return WaitingItem(int(is_silent), _("Standstill of the worker"), url, hint, urgent=True, kind=Kind.LATE)


def undone_work():
    hint = _("The portal tries each again by itself, later and later; all its other work goes on.")
    title = _("Work that the portal could not do by itself")
    url = reverse("admin:post_setaside_changelist")
    return WaitingItem(SetAside.objects.count(), title, url, hint, urgent=True, kind=Kind.LATE)

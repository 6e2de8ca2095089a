"""The kinds of message that accounts send. All are private: they would show who signs in, and when."""

from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.models import User, WaitingNote
from post import kinds
from post.models import Message


def is_still_invited(message: Message) -> bool:
    """Not once the person has opened the account in another way."""
    opened = User.objects.filter(pk=message.about_id).exclude(last_login=None)
    return not opened.filter(last_login__gt=message.created_at).exists()


def is_from_today(message: Message) -> bool:
    """The next morning brings a new summary."""
    return timezone.localdate(message.created_at) == timezone.localdate()


def is_summary_wanted(message: Message) -> bool:
    return is_from_today(message) and not WaitingNote.objects.filter(user=message.owner_id, is_off=True).exists()


CODE = kinds.register("accounts.code", _("One-time code"))
NOTICE = kinds.register("accounts.notice", _("Account security notice"))
INVITATION = kinds.register("accounts.invitation", _("Invitation to activate an account"), check=is_still_invited)
APPOINTMENT = kinds.register("accounts.appointment", _("New role or task"))
SUMMARY = kinds.register("accounts.summary", _("Daily summary of pending work"), check=is_summary_wanted)

"""The kinds of message that accounts send. All are private: they would show who signs in, and when."""

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.models import User, WaitingNote
from post import kinds
from post.models import Message


def invitation_version(message: Message) -> int:
    """The user's ``invitation_version`` when the invitation was written. Releases up to 0.9.0 recorded none."""
    return int((message.facts or {}).get("version", 0))


def is_still_invited(message: Message) -> bool:
    """Not once the invitation is revoked, or the person has opened the account in another way."""
    revoked = ~Q(invitation_version=invitation_version(message))
    opened = Q(last_login__gt=message.created_at)
    return not User.objects.filter(revoked | opened, pk=message.about_id).exists()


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

"""List SMS provider problems that only staff can fix among the failed jobs."""

import datetime as dt

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext_noop as _

from post.gateways.responses import own_sentence
from post.models import Message, SetAside

CODES = _("One-time codes by SMS")
TEXTS = _("SMS")
KEPT = dt.timedelta(days=1)  # after the last failure


def job_of(message: Message) -> str:
    return CODES if message.kind == "code" else TEXTS


def ask_for_help(message: Message, error: Exception) -> None:
    """Record the problem until a message succeeds. The monitor alerts administrators if it recurs."""
    problem = own_sentence(str(error)) or type(error).__name__
    row = settings.SMS_GATEWAY.rpartition(".")[2]
    aside, _is_new = SetAside.objects.get_or_create(job=job_of(message), row=row)
    aside.problem = problem
    aside.tries = aside.tries + 1
    aside.next_try_at = timezone.now() + KEPT
    aside.save(update_fields=["problem", "tries", "next_try_at"])


def help_came(message: Message) -> None:
    SetAside.objects.filter(job=job_of(message)).delete()

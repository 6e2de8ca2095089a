"""Labels for replies to an invitation."""

from typing import Any

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from council.models import Invitation

ANSWERS: list[tuple[str, Any]] = [
    (Invitation.Answer.COMING, pgettext_lazy("to an invitation", "Yes")),
    (Invitation.Answer.ALTERNATE, _("I am sending an alternate")),
    (Invitation.Answer.APOLOGY, pgettext_lazy("to an invitation", "No")),
]


def said(invitation: Invitation) -> str:
    """«I am sending an alternate: Nader»; empty before the first answer."""
    words = str(dict(ANSWERS).get(invitation.answer, ""))
    return f"{words}: {invitation.alternate}" if invitation.alternate else words

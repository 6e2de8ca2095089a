"""Start page tasks: firms' questions to a buyer."""

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Ask
from council.models.agent import represented_institutions
from market.models import Need, NeedQuestion


def questions_to(user: User) -> list[Ask]:
    """One task per open request with an unanswered question. One query."""
    own = Need.objects.filter(institution__in=represented_institutions(user))
    waiting = NeedQuestion.objects.waiting().values("need")
    return [
        Ask(
            title=str(need),
            url=reverse("market:need_desk", args=[need.number]) + "#asked",
            button=_("Answer a question"),
            due=timezone.localdate(need.deadline),
            is_sample=need.is_sample,
        )
        for need in own.open_at(timezone.now()).filter(pk__in=waiting).order_by("deadline", "pk")
    ]

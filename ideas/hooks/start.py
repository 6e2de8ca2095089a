"""Start page tasks: questions about the user's ideas."""

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Ask
from ideas.models import Idea
from members.models import Firm


def own_ideas(user: User) -> list[QuerySet[Idea]]:
    return [Idea.objects.filter(user=user, state=Idea.State.ASKED)]


def questions_asked(user: User) -> list[Ask]:
    """About ideas of the person and of their firms. One query."""
    own = Q(user=user, firm=None) | Q(firm__in=Firm.objects.of(user).values("pk"))
    return [
        Ask(
            title=str(idea),
            url=reverse("ideas:track", args=[idea.code]),
            button=_("Respond"),
            facts=[idea.question],
            place=idea.firm.tracking_code if idea.firm else "",
            is_sample=idea.is_sample,
        )
        for idea in Idea.objects.filter(own, state=Idea.State.ASKED).select_related("firm")
    ]

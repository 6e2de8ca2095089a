"""Start page tasks: duties that the user's network is asked to accept."""

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Ask
from handover.models import Duty
from persian.jalali import today


def duties_to_accept(user: User) -> list[Ask]:
    """One query."""
    duties = Duty.objects.of_receiver(user, today()).filter(state=Duty.State.TRANSFERRED)
    return [
        Ask(
            title=_("Accept a handover task"),
            url=reverse("handover:desk"),
            button=_("Respond"),
            facts=[str(duty)],
            due=duty.due_on,
            is_sample=duty.is_sample,
        )
        for duty in duties.order_by("due_on", "number")
    ]

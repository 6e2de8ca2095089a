"""Keep private texts out of the action-plan document."""

from accounts.domain.current_user import AnyUser
from actionplans.models import ActionPlan
from filing.withholding import Withheld


def hide_private_texts(plans: list[ActionPlan], user: AnyUser) -> None:
    """Mask withheld deliverables and the people responsible in the prefetched activities, which must not be saved."""
    activities = Withheld(user).mask(activity for plan in plans for activity in plan.activities.all())
    if not user.has_perm("actionplans.view_activity"):
        for activity in activities:
            activity.responsible = ""

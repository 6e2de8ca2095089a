"""Members' comments on the plans that the demo's next meeting is to approve."""

from actionplans.domain.linked_items import plan_key
from actionplans.models import ActionPlan
from council.domain.calling.guests import guests_of
from council.domain.calling.links import answer_token
from council.models import AgendaItem, Comment
from council.registries import subjects
from council.services.link_comments import comment_by_link
from council.services.received_comments import enter_comment
from ops.demo.context import Demo


def comment_on_plans(demo: Demo, item: AgendaItem, plans: list[ActionPlan]) -> None:
    """One member writes through her link about a plan, and another phones. Those without an account come first."""
    guests = sorted(guests_of(item.meeting), key=lambda guest: (guest.account is not None, not guest.institutions))
    writer, caller, *_others = guests
    plan = next((plan for plan in plans if plan.lead_id in writer.institutions), plans[0])
    key = plan_key(plan.pk)
    comment_by_link(
        token=answer_token(item.meeting, writer),
        agenda_item=item,
        topic=subjects.find_topics([key])[key],
        text=demo.text("comment on a plan"),
    )
    enter_comment(
        agenda_item=item,
        seat=caller.speaking_seat,
        came_by=Comment.Way.PHONE,
        text=demo.text("comment on the budget"),
        by=demo.user("facilitator"),
    )

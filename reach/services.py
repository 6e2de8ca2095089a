"""Recording visits and calls, their follow-ups, and who came to a gathering."""

from collections.abc import Iterable

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan
from core.db.validation import validate
from filing.services import record_change
from members.models import Firm, JointAction
from notices.models import Notice, NoticeReply
from notices.services import lock_notice
from persian import clock
from persian.jalali import today
from reach.models import JointActionPlan, Visit, can_be_visited, left_to_colleagues


@transaction.atomic
def save_visit(*, visit: Visit, by: User) -> Visit:
    """Record a new visit or a correction. Raises ValidationError."""
    validate(visit)
    is_new = visit.pk is None
    visit.is_sample = visit.firm.is_sample
    visit.save()
    record_change(visit, by=by, old="" if is_new else "recorded", new="recorded" if is_new else "corrected")
    return visit


def check_firm(firm: Firm, *, by: User | None, is_new: bool = True) -> None:
    """Raises ValidationError if this person cannot record a visit or a call for the firm."""
    if left_to_colleagues(by).filter(pk=firm.pk).exists():
        raise ValidationError(_("You represent this firm. Ask a colleague to record the visit."))
    if is_new and not can_be_visited(firm):
        raise ValidationError(_("This is not possible for this member now."))


def note_call(*, firm: Firm, note: str, by: User) -> Visit:
    """Record a phone call of today. Raises ValidationError."""
    check_firm(firm, by=by)
    call = Visit(firm=firm, kind=Visit.Kind.CALL, visited_on=today(), visited_by=by, note=note)
    return save_visit(visit=call, by=by)


@transaction.atomic
def delete_visit(*, visit: Visit, by: User) -> None:
    record_change(visit, by=by, old="recorded", new="deleted")
    visit.delete()


@transaction.atomic
def complete_follow_up(*, visit: Visit, by: User) -> None:
    """Idempotent: a follow-up that is done keeps its date."""
    still_open = Visit.objects.to_follow_up().filter(pk=visit.pk)
    if still_open.update(followed_up_on=today(), row_version=F("row_version") + 1):
        record_change(visit, by=by, old="", new="follow-up done")


@transaction.atomic
def set_gathering_plan(*, notice: Notice, plan: ActionPlan | None, by: User) -> None:
    """Notifies nobody, so it is allowed after the gathering too."""
    notice = lock_notice(notice)
    if notice.plan != plan:
        notice.plan = plan
        notice.save(update_fields=["plan"])
        record_change(notice, by=by, old=notice.state, new=notice.state, why="corrected: plan")


def takes_attendance(notice: Notice) -> bool:
    return notice.held_on is not None and notice.held_on <= today() and not notice.is_cancelled


@transaction.atomic
def add_attendees(*, notice: Notice, firms: Iterable[Firm]) -> None:
    """Record that these firms came, whatever they had replied. A number that is already recorded stays."""
    notice = lock_notice(notice)
    if not takes_attendance(notice):
        raise ValidationError(_("Attendance can be recorded only for a gathering that has taken place."))
    for firm in firms:
        new = {"is_coming": True, "answered_at": clock.now()}
        reply, _is_new = NoticeReply.objects.get_or_create(notice=notice, firm=firm, defaults=new)
        if not reply.came:
            reply.is_coming = True
            reply.people = max(reply.people, 1)
            reply.came = 1
            reply.save(update_fields=["is_coming", "people", "came"])


def set_joint_action_plan(*, action: JointAction, plan: ActionPlan | None) -> None:
    if plan is None:
        JointActionPlan.objects.filter(action=action).delete()
    else:
        JointActionPlan.objects.update_or_create(action=action, defaults={"plan": plan})

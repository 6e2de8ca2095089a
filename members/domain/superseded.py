"""A rejected application is superseded while its firm has another application or is a member.

The records are not merged: that could not be undone, and would give the rejected applicant access to the member.
"""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from members.domain.checklist import SAME_FIRM, found
from members.models import Firm, FirmReview, Representative

State = Firm.State
STANDING = (State.APPLIED, State.MORE_INFORMATION, State.ACTIVE, State.SUSPENDED)


def find_successor(application: Firm) -> Firm | None:
    """Return the record that supersedes a rejected application. Two queries, and none for another state.

    A reviewer's answer decides. Without one, only its own representatives' firms are compared, so that nobody can find
    out by typing a number who is a member.
    """
    if application.state != State.REJECTED:
        return None
    people = application.representatives.current().values("user")
    own = Firm.objects.filter(pk__in=Representative.objects.current().filter(user__in=people).values("firm"))
    is_same = {firm: has_same_identity(firm, application) for firm in own} | read_reviewers_answers(application)
    return next((firm for firm in is_same if is_same[firm] and firm.state in STANDING), None)


def has_same_identity(firm: Firm, other: Firm) -> bool:
    """The name is enough, because a wrong number is a usual reason for a rejection."""
    has_same_number = bool(firm.official_number) and firm.official_number == other.official_number
    return has_same_number or firm.match_key == other.match_key


def read_reviewers_answers(application: Firm) -> dict[Firm, bool]:
    """By each record that was compared with the application: whether it was last marked as the same firm."""
    code = application.tracking_code
    reviews = FirmReview.objects.filter(checklist__icontains=code).select_related("firm__merged_into").order_by("pk")
    return {
        review.firm.merged_into or review.firm: found(review.checklist, "look_alike").get(code) == SAME_FIRM
        for review in reviews
    }


def without_superseded(firms: list[Firm]) -> list[Firm]:
    """List each of a person's firms once."""
    return [firm for firm in firms if find_successor(firm) not in firms]


def refuse_superseded(application: Firm) -> None:
    if find_successor(application):
        text = _("This firm is registered under another application, so this one cannot be reopened.")
        raise ValidationError(text, code="superseded")

"""A step that concerns one's own firm is left to a colleague, if there is one."""

from accounts.domain.colleagues import staff_with
from accounts.models import User
from members.models import Firm

DECIDE = "members.approve_firm"
REVIEW = "members.review_firm"


def has_colleague(firm: Firm, user: User, permission: str = DECIDE) -> bool:
    """Whether somebody else, who never represented the firm, has this permission."""
    return bool(staff_with(permission).exclude(pk=user.pk).exclude(representations__firm=firm).exists())


def is_barred(firm: Firm, user: User) -> bool:
    """Whether the user is or was a representative of the firm, and a colleague can act instead."""
    if not firm.representatives.filter(user=user).exists():
        return False
    return has_colleague(firm, user, DECIDE if user.has_perm(DECIDE) else REVIEW)

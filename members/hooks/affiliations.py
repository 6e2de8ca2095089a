"""The firms that an account represents, or once did."""

from accounts.models import User
from accounts.registries.affiliations import Affiliation
from members.models import Representative


def firms_of(user: User) -> list[Affiliation]:
    rows = list(user.representations.select_related("firm"))
    distinct = [row for row in rows if not any(is_continued_by(row, other) for other in rows)]
    return [Affiliation(str(row.firm), row.left_at is not None) for row in distinct]


def is_continued_by(row: Representative, other: Representative) -> bool:
    """Merging two records of a firm ends one of the person's two rows, although they have not left."""
    if row.left_at is None or other.firm_id not in (row.firm_id, row.firm.merged_into_id) or row.removed_by_id:
        return False
    return other.joined_at < row.left_at and (other.left_at is None or other.left_at > row.left_at)

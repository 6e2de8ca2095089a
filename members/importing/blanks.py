"""A later list fills in the city, size or number that a member lacks. Nothing else of a member is changed by a file."""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from filing.versions import RowChanged
from members.domain.conflicts import is_barred
from members.importing.rows import Row
from members.models import Firm
from members.models.firm import NUMBER_OF_KIND
from members.services.duplicates import STANDING
from members.services.staff_entry import edit_member
from spreadsheets.importing.undo import lock_rows

EDIT = "members.change_firm"


def fillable_fields(row: Row, firm: Firm, by: User | None) -> set[str]:
    """The fields of the row's firm that this user's file may fill in. An application gains only a number."""
    if firm.state not in STANDING or by is None or not by.has_perm(EDIT) or is_barred(firm, by):
        return set()
    is_member = firm.state in Firm.MEMBER_STATES
    names = {name for name in ("city", "size") if is_member and not getattr(firm, name)}
    number = NUMBER_OF_KIND.get(row.legal_kind, [""])[0]
    loses_guild = firm.guild and firm.legal_kind == Firm.LegalKind.GUILD and number == "national_id"
    if number in row.values and not (firm.official_number or firm.is_producer or loses_guild):
        names |= {number, "legal_kind"}
    return names


def fill_blanks(rows: list[Row], by: User) -> None:
    """Raises ValidationError, naming the member, if one was changed since the check or cannot be saved."""
    lock_rows(Firm, [row.firm.pk for row in rows])  # all of them before the first edit locks the directory's counts
    for row in rows:
        values = {name: getattr(row.firm, name) for name in row.fills}
        try:
            edit_member(firm=row.firm, values=values, by=by, seen=row.firm.row_version)
        except RowChanged as error:
            text = _("“%(firm)s” was changed during the import. Upload the file again.")
            raise ValidationError(text % {"firm": row.firm}) from error
        except ValidationError as error:
            raise ValidationError([f"{row.firm}: {reason}" for reason in error.messages]) from error

"""Rows about a firm that was merged. Staff settled its details then, so a list can only fill in its blanks."""

from copy import copy

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from members.domain.merged_records import MergedRecords
from members.importing.blanks import fillable_fields
from members.importing.columns import REQUIRED, FirmColumns
from members.importing.rows import NUMBERS, Row, make_firm
from members.importing.standing import differs
from members.models import Firm
from spreadsheets.importing.findings import Findings

KEEPS_DETAILS = gettext_lazy(
    "“%(firm)s” was merged from two records and keeps its details. To change these, open its page: %(fields)s."
)
HAS_LEFT = gettext_lazy("“%(firm)s” has left the cluster. If it is back, choose “Rejoin” on its page.")


class MergedRows:
    """Several rows may describe one such firm. What they cannot change is listed in ``skipped``."""

    def __init__(self, merged: MergedRecords, columns: FirmColumns, skipped: Findings, by: User | None) -> None:
        self.merged = merged
        self.columns = columns
        self.skipped = skipped
        self.by = by
        self.filled: set[int] = set()

    def settle(self, row: Row, firm: Firm) -> None:
        """Reduce the row to the blanks that it fills in."""
        make_firm(row, (), REQUIRED)
        different = [name for name in row.given if differs(row, name)]
        fillable = self.find_fillable(row, firm)
        fills = {name: getattr(row.firm, name) for name in different if name in fillable}
        ignored = [name for name in different if name not in fills]
        if row.keeps_name:
            ignored.insert(0, "name")
        self.report(row, firm, ignored)

        row.firm = copy(firm)
        for name, value in fills.items():
            setattr(row.firm, name, value)
        row.lists = {}
        row.given = row.fills = tuple(fills)
        row.action = "changed" if fills else "unchanged"
        if fills:
            self.filled.add(firm.pk)

    def find_fillable(self, row: Row, firm: Firm) -> set[str]:
        """A value that one of the records had, and that the firm now lacks, was dropped on purpose."""
        if firm.pk in self.filled:
            return set()
        blanks = fillable_fields(row, firm, self.by) - row.bad - {"legal_kind"}
        names = {name for name in blanks if getattr(row.firm, name) not in self.merged.list_values(firm, name)}
        return names | {"legal_kind"} if names.intersection(NUMBERS) else names

    def report(self, row: Row, firm: Firm, ignored: list[str]) -> None:
        if firm.state == Firm.State.LEFT:
            self.skipped.add(HAS_LEFT % {"firm": firm}, row.sheet, row.number)
        if ignored:
            fields = _(", ").join(self.columns.title(name) for name in ignored)
            self.skipped.add(KEEPS_DETAILS % {"firm": firm, "fields": fields}, row.sheet, row.number)

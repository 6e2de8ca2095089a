"""The rows of the progress table for one date: by plan, on pages of whole plans."""

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

from actionplans.admin.desks.indicators import IndicatorLine
from actionplans.admin.desks.progress_dates import Spans
from actionplans.admin.desks.progress_groups import PlanRow, is_in_spans, plan_rows
from actionplans.admin.desks.sheet import Line, Sheet
from actionplans.forms.desks.progress_rows import ActivityRowForm, ProgressRowForm, ReadingRowForm
from actionplans.models import ActionPlan

ROWS_ON_A_PAGE = 100  # a longer form is slow on a phone, and too much to lose
AnyLine = Line | IndicatorLine


def build_form(line: AnyLine, data: Any = None) -> ProgressRowForm:
    form_class = ActivityRowForm if isinstance(line, Line) else ReadingRowForm
    return form_class(data, line=line)


@dataclass(eq=False)
class Group:
    """A plan in the table. ``folded``: the rows that are finished, have not begun or are counted automatically."""

    row: PlanRow
    lines: list[AnyLine]
    open: list[ProgressRowForm] = field(default_factory=list)
    folded: list[ProgressRowForm] = field(default_factory=list)

    @property
    def forms(self) -> list[ProgressRowForm]:
        return [*self.open, *self.folded]

    @property
    def first_indicator(self) -> ProgressRowForm | None:
        return next((form for form in self.forms if isinstance(form, ReadingRowForm)), None)

    def build_forms(self, submitted: dict[str, ProgressRowForm]) -> None:
        """``submitted``: the rows that come back with what was typed, by prefix."""
        for line in self.lines:
            form = submitted.get(line.prefix) or build_form(line)
            form.line = line
            needs_attention = form.is_bound or line.returned or line.sent
            (self.folded if line.is_folded and not needs_attention else self.open).append(form)


@dataclass
class Page:
    groups: list[Group] = field(default_factory=list)

    @property
    def size(self) -> int:
        return sum(len(group.lines) for group in self.groups)

    @property
    def numbers(self) -> list[int]:
        return [group.row.plan.number for group in self.groups]

    def count_to_report(self) -> int:
        return sum(group.row.group in ("due", "returned") for group in self.groups)


class Table:
    """``plan``: the only one to list. ``lines``: the rows that the plans have on the day, by prefix."""

    def __init__(self, sheet: Sheet, spans: Spans, plan: ActionPlan | None) -> None:
        self.sheet = sheet
        self.spans = spans
        self.plan = plan
        self.rows = [row for row in plan_rows(sheet, spans) if plan in (None, row.plan)]
        self.groups = [Group(row, self.list_lines(row)) for row in self.rows]
        self.lines = {line.prefix: line for group in self.groups for line in group.lines}

    def list_lines(self, row: PlanRow) -> list[AnyLine]:
        """A closed year, or a removed indicator, has a row only to correct a returned report."""
        lines: list[AnyLine] = list(row.lines)
        if row.block and self.sheet.user.has_perm("actionplans.add_indicatorreading"):
            lines += [line for line in row.indicators if line.returned or not line.indicator.is_removed]
        return [line for line in lines if line.returned or not self.sheet.is_closed]

    @property
    def takes_reports(self) -> bool:
        return is_in_spans(self.sheet.as_of, self.spans) and self.sheet.user.has_perm("actionplans.record_progress")

    def paginate(self) -> list[Page]:
        if not self.takes_reports:
            return [Page(self.groups)]
        pages = [Page()]
        for group in self.groups:
            if pages[-1].groups and pages[-1].size + len(group.lines) > ROWS_ON_A_PAGE:
                pages.append(Page())
            pages[-1].groups.append(group)
        return pages

    def build_page(self, page: Page, submitted: Collection[ProgressRowForm]) -> list[Group]:
        """Another date may have moved a plan to another page, and what was typed for it must stay in sight."""
        typed_plans = {form.plan.pk for form in submitted}
        by_prefix = {form.prefix: form for form in submitted}
        groups = [group for group in self.groups if group in page.groups or group.row.plan.pk in typed_plans]
        for group in groups:
            if self.takes_reports or group.row.plan.pk in typed_plans:
                group.build_forms(by_prefix)
        return groups

    def count_reported(self) -> int:
        return sum(row.group in ("waiting", "done") and not row.missing for row in self.rows)

    def count_expected(self) -> int:
        # In a closed month, a plan that never reported says “Nothing due”, but its report was expected.
        return sum(row.group != "idle" or row.missing > 0 for row in self.rows)

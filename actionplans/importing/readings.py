"""Import indicator readings."""

import datetime as dt
from collections import defaultdict
from decimal import Decimal
from functools import partial
from typing import Any

from accounts.models import User
from actionplans.importing.columns import INDICATOR, PLAN, TITLES
from actionplans.importing.quantities import figure_in
from actionplans.importing.references import BY_PLAN, PlanIndex, reference_text, year_said
from actionplans.importing.undo import UndoReadings
from actionplans.models import Indicator, IndicatorReading
from actionplans.models.indicator import VALUE_HINT
from actionplans.services import record_reading
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import format_day, year_of
from persian.numbers import number
from persian.pairs import in_language
from persian.text import plain
from persian.wording import gettext as _
from persian.wording import gettext_lazy
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from spreadsheets.importing.records import PassedOver, Records, importer_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Importer, Missing
from spreadsheets.reading.columns import Column, head_key
from spreadsheets.reading.sheets import Kind, Sheet

COLUMNS = (
    PLAN["year"],
    PLAN["plan_number"],
    PLAN["plan_title"],
    Column(
        "indicator",
        gettext_lazy("Indicator"),
        (*INDICATOR["indicator"].others, *TITLES),
        is_required=True,
        may_name_a_sum=True,
    ),
    Column("as_of", gettext_lazy("As of"), ("تاریخ", "در تاریخ", "تاریخ سنجش", "تاریخ اندازه‌گیری", "روز", "Date")),
    Column(
        "value",
        gettext_lazy("Value"),
        ("مقدار", "مقدار تحقق‌یافته", "تحقق", "عملکرد", "وضعیت موجود", "رقم", "تعداد", "Actual", "Reading"),
        is_required=True,
        is_per_row=True,
    ),
    INDICATOR["unit"],
    Column("note", gettext_lazy("Note"), ("توضیح", "توضیحات", "منبع", "Description", "Source"), join="؛ "),
)
READINGS = Kind("readings", gettext_lazy("Readings"), COLUMNS, grouping=BY_PLAN)
FAR_OFF = 50  # times; a figure that is a hundred times off is still flagged at half or twice its target


def readings_importer(by: User) -> Importer:
    return importer_of("readings", READINGS, partial(Readings, by), UndoReadings(), references=("indicator",))


def open_indicators() -> dict[str, Indicator]:
    """Those of approved plans whose year runs. One query."""
    rows = Indicator.objects.current().filter(
        plan__year__state=ProgramYear.State.RUNNING, plan__approved_by__isnull=False
    )
    rows = rows.select_related("plan__year").order_by("-plan__year__year", "plan__number", "number")
    return {str(row.pk): row for row in rows}


def title_of(indicator: Indicator) -> str:
    words = {"year": localised(indicator.plan.year.year), "plan": indicator.plan, "indicator": indicator}
    return _("%(year)s: %(plan)s: %(indicator)s") % words


class Indicators:
    """Finds the indicator of a row. One that fits none, or several, is asked about."""

    def __init__(self) -> None:
        self.by_key = open_indicators()
        self.titles = {key: title_of(row) for key, row in self.by_key.items()}
        self.plans = PlanIndex(row.plan for row in self.by_key.values())
        self.by_natural_key = {row.key: {row} for row in self.by_key.values()}
        self.by_name: dict[str, set[Indicator]] = defaultdict(set)
        self.by_number: dict[str, set[Indicator]] = defaultdict(set)
        for key, row in self.by_key.items():
            self.by_number[str(row.number)].add(row)
            for name in filter(None, (self.titles[key], row.title, row.title_en, str(row))):
                self.by_name[head_key(name)].add(row)

    def of(self, line: Line, day: dt.date | None) -> Indicator | None:
        reference = line.text("indicator")
        plan_number = line.text("plan_number")
        plan_title = line.text("plan_title")
        if not reference:
            line.refuse("indicator", _("Specify which indicator this figure belongs to."))
            return None
        year = year_said(line)
        if day and not year:
            year = year_of(day)
        if not plan_title and self.plans.find("", line.group, None, None):
            plan_title = line.group
        candidates = self.find_candidates(line, reference, plan_number, plan_title)
        # An indicator of another year still matches, and the reading is then refused for its date.
        fitting = {row for row in candidates if row.plan.year.year == year} or candidates
        if len(fitting) == 1:
            return next(iter(fitting))
        text = reference_text(plan_number, plan_title, reference, year=localised(year or ""))
        return self.ask_for_indicator(line, text, fitting)

    def find_candidates(self, line: Line, reference: str, plan_number: str, plan_title: str) -> set[Indicator]:
        """Find indicators by key or name. If the row names a plan, look only there, and by number too."""
        candidates = self.by_natural_key.get(plain(reference)) or self.by_name.get(head_key(reference), set())
        if not (plan_number or plan_title):
            return candidates
        plans = self.plans.find(plan_number, plan_title, year_said(line), None)
        candidates = candidates or self.by_number.get(plain(reference), set())
        return {row for row in candidates if row.plan in plans}

    def ask_for_indicator(self, line: Line, text: str, fitting: set[Indicator]) -> Indicator | None:
        """Offer every indicator, the fitting ones first. Return None until the user chooses one."""
        first = [key for key, row in self.by_key.items() if row in fitting]
        choices = {key: self.titles[key] for key in (*first, *self.by_key)}
        return self.by_key.get(line.known("indicator", text, {}, choices.items(), _("skip these rows")))


class Readings(Records):
    """A reading that is recorded already, and was not returned, is passed over."""

    heads = (gettext_lazy("Indicator"), gettext_lazy("As of"), gettext_lazy("Value"), gettext_lazy("Note"))

    def __init__(self, by: User, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        self.by = by
        self.indicators = Indicators()
        recorded = IndicatorReading.objects.counting().filter(indicator__in=self.indicators.by_key)
        self.recorded = set(recorded.values_list("indicator_id", "as_of", "value"))
        checked.note(str(VALUE_HINT))
        checked.note(_("The readings and their notes are public at once, and await verification."))
        self.seen: dict[tuple[Any, ...], Decimal | None] = {}

    def questions(self) -> tuple[Missing, ...]:
        return (Missing("as_of", _("As of"), hint=_("A Jalali date, such as 1403/06/31.")),)

    def read(self, line: Line) -> IndicatorReading:
        if not line.has("value"):  # the template lists every indicator
            line.refuse_merged("value")
            raise PassedOver(_("The row has no value."))
        day = line.day("as_of")
        indicator = self.indicators.of(line, day)
        if indicator is None:
            raise PassedOver
        value = figure_in(line, "value", indicator.unit, other_names=(indicator.unit_en,))
        subject = (indicator.pk, day)
        if (*subject, value) in self.recorded:
            raise PassedOver(_("This reading is already recorded."))
        if subject in self.seen and self.seen[subject] == value:
            raise PassedOver(_("This row duplicates an earlier one."))
        if subject in self.seen:
            line.warn(_("An earlier row has a different value for the same indicator and date. The later row is used."))
        self.seen[subject] = value
        said = {"as_of": day, "value": value}  # ``validate`` refuses what is missing
        return IndicatorReading(indicator=indicator, note=line.text("note"), **said)

    def validate(self, line: Line, record: IndicatorReading) -> None:
        record.full_clean(exclude=["indicator", "recorded_by"], validate_unique=False)
        value = abs(record.value)
        target = abs(record.indicator.target)
        if value and target and (value >= target * FAR_OFF or value * FAR_OFF <= target):
            text = _("The value is far from the target for “%(indicator)s” (%(target)s). Check the unit.")
            line.warn(text % {"indicator": record.indicator, "target": with_unit(record.indicator, target)})

    def shown(self, record: IndicatorReading) -> list[str]:
        title = self.indicators.titles[str(record.indicator_id)]
        return [title, format_day(record.as_of), with_unit(record.indicator, record.value), record.note]

    def write(self, record: IndicatorReading) -> Any:
        facts = {name: getattr(record, name) for name in ("indicator", "as_of", "value", "note")}
        return record_reading(**facts, by=self.by)


def with_unit(indicator: Indicator, value: Decimal) -> str:
    return f"{number(value)} {in_language(indicator.unit, indicator.unit_en)}"


def blank_readings() -> BlankSheet:
    """Each indicator of the running years has its row already: only day and value are missing."""
    indicators = [title_of(row) for row in open_indicators().values()]
    return BlankSheet(
        _("Readings"),
        [
            BlankColumn(_("Indicator"), 64, indicators),
            BlankColumn(_("As of"), hint=_("A Jalali date, such as 1403/06/31.")),
            BlankColumn(_("Value"), is_number=True, hint=str(VALUE_HINT)),
            BlankColumn(_("Note"), 44),
        ],
        [[title] for title in indicators],
    )

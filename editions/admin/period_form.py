"""The form that asks for a period's report."""

from collections.abc import Iterable
from typing import Any, cast

from django import forms
from django.db.models import F
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from actionplans.models import Funding
from council.models import Institution, ProgramYear
from editions.domain.period_addresses import Scope, named_days
from editions.domain.periods import SINCE_MEETING, CalendarPeriod, has_status_report, months, quarters
from persian.forms import JalaliDateField
from persian.jalali import format_day, today, year_name

TWO_DAYS = "days"
Choice = tuple[str, str]


class PeriodForm(forms.Form):
    """A period's value is a year and a name, such as ``1405-q3``. ``years``: newest first. One query."""

    hides_optional = True
    keeps_all = True

    period = forms.ChoiceField(label=pgettext_lazy("of a report", "Period"))
    first = JalaliDateField(label=gettext_lazy("First day"), required=False)
    last = JalaliDateField(label=gettext_lazy("Last day"), required=False)
    funder = forms.ChoiceField(label=gettext_lazy("Funder"), required=False)

    def __init__(self, data: Any = None, *, years: Iterable[ProgramYear]) -> None:
        self.years = {year.year: year for year in years if has_status_report(year)}
        super().__init__(data, initial={"period": proposed_period(self.years.values())})
        funders = read_funders(self.years.values())
        self.funded_years = {(funder.key, funder.funded_year) for funder in funders}
        names = {funder.key: str(funder) for funder in funders}
        cast(forms.ChoiceField, self.fields["period"]).choices = period_choices(list(self.years.values()))
        cast(forms.ChoiceField, self.fields["funder"]).choices = [("", _("All funders")), *names.items()]

    def clean(self) -> dict[str, Any]:
        """Adds ``scope``."""
        data = self.cleaned_data
        if "period" not in data:
            return data
        scope = self.typed_scope() if data["period"] == TWO_DAYS else self.named_scope()
        if scope and scope.funder and (scope.funder, scope.year.year) not in self.funded_years:
            text = _("This funder has no approved budget in %(year)s. Choose another funder or period.")
            self.add_error("funder", text % {"year": year_name(scope.year.year)})
        return data | {"scope": scope}

    def named_scope(self) -> Scope:
        for name in ("first", "last"):
            self.errors.pop(name, None)  # left over from “Between two dates”, and hidden again
        number, _dash, name = self.cleaned_data["period"].partition("-")
        year = self.years[int(number)]
        return Scope(year, *named_days(year, name), self.cleaned_data.get("funder", ""))

    def typed_scope(self) -> Scope | None:
        first_year = self.find_year("first")
        last_year = self.find_year("last")
        if first_year is None or last_year is None:
            return None
        first, last = self.cleaned_data["first"], self.cleaned_data["last"]
        if first > last:
            self.add_error("last", _("The period’s first day must not be after its last day."))
            return None
        if first_year != last_year:
            text = _("Both days must be in the same programme year. The first day’s year ends on %(day)s.")
            self.add_error("last", text % {"day": format_day(first_year.end)})
            return None
        return Scope(first_year, first, last, self.cleaned_data.get("funder", ""))

    def find_year(self, field: str) -> ProgramYear | None:
        """The year of a typed day. None if the field has an error, which this may add."""
        if field in self.errors:
            return None
        day = self.cleaned_data[field]
        if day is None:
            self.add_error(field, self[field].field.error_messages["required"])
            return None
        words = {"day": format_day(day)}
        if day > today():
            self.add_error(field, _("%(day)s is in the future. Figures are only available up to today.") % words)
            return None
        year = next((year for year in self.years.values() if year.start <= day <= year.end), None)
        if year is None:
            self.add_error(field, _("%(day)s is not in a running or closed programme year.") % words)
        return year


def read_funders(years: Iterable[ProgramYear]) -> list[Any]:
    """Each institution once for every year in which it has an approved budget line, as ``funded_year``."""
    lines = Funding.objects.approved().filter(plan__year__in=list(years), plan__approved_by__isnull=False)
    funders = Institution.objects.filter(fundings__in=lines).annotate(funded_year=F("fundings__plan__year__year"))
    return list(funders.distinct())


def proposed_period(years: Iterable[ProgramYear]) -> str:
    """The last finished quarter; in the first year's spring, that spring so far."""
    begun = [(year, quarter) for year in years for quarter in reversed(quarters(year)) if quarter.has_begun]
    offered = [pair for pair in begun if pair[1].is_finished] or begun
    return period_choice(*offered[0])[0] if offered else ""


def period_choices(years: list[ProgramYear]) -> list[Any]:
    """Newest first. “Since the last meeting” is about the newest year."""
    choices: list[Any] = [(f"{year.year}-{SINCE_MEETING}", _("Since the last meeting")) for year in years[:1]]
    choices.append((TWO_DAYS, _("Between two dates")))
    for year in years:
        for title, periods in ((_("Quarters of %(year)s"), quarters(year)), (_("Months of %(year)s"), months(year))):
            options = [period_choice(year, period) for period in reversed(periods) if period.has_begun]
            choices.append((title % {"year": year_name(year.year)}, options))
    return choices


def period_choice(year: ProgramYear, period: CalendarPeriod) -> Choice:
    title = period.title if period.is_finished else _("%(period)s (so far)") % {"period": period.title}
    return f"{year.year}-{period.name}", title

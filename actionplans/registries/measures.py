"""What the portal counts by itself, offered to indicators: upper rooms register how, because they see the rows.

An indicator keeps the key of its measure. A count is never a reading by itself: somebody takes it as one, with the
breakdown as its evidence, and the supervisor verifies it like any other.
"""

from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import Case, DateField, DecimalField, OuterRef, Value, When
from django.db.models.functions import Least
from django.utils.functional import Promise
from django.utils.translation import gettext as _

from actionplans.models import Indicator
from core import modules
from council.models import ProgramYear
from persian.jalali import today
from persian.numbers import number, with_percent_sign


@dataclass(frozen=True)
class Measure:
    """``expression(plan, first, last)``: the count as an SQL expression; NULL where there are too few answers to show.

    ``breakdown(plan, first, last)`` gives (head, rows): what the count is made of. Both days are included;
    the rows are a list, or give one when they are sliced.
    ``is_general``: it needs no plan and takes any period, so that a criterion of the hand-over can show it too.
    ``is_yearly``: the count restarts from zero each year. False for a share, or a level such as the number of members.
    ``module``: the key of the module whose data it counts. Forms do not offer it while that module is off.
    ``incomplete(first, last)``: an SQL condition that holds while the count lacks answers that are not published.
    ``minimum(plan, first, last)``: an SQL condition that holds while missing records could make the count higher.
    ``hint``: what somebody who chooses it must know. ``is_retired``: only indicators that already have it keep it.
    ``response(plan)``: for a survey's total, how many firms answered and how many were asked; None while unknown.
    ``unrecorded``: why the count is NULL, if that means missing records and not too few answers.
    """

    key: str
    label: str | Promise
    expression: Callable
    breakdown: Callable
    is_general: bool = False
    is_yearly: bool = True
    module: str = ""
    incomplete: Callable | None = None
    hint: str | Promise = ""
    is_retired: bool = False
    response: Callable | None = None
    unrecorded: str | Promise = ""
    minimum: Callable | None = None


_measures = {}


def register(measure):
    """Called in ``AppConfig.ready()``."""
    _measures[measure.key] = measure


def find(key):
    """The measure of this key, None when nobody offers it (any more)."""
    return _measures.get(key)


def choices():
    """Every measure, the empty choice first."""
    return [("", "—"), *((measure.key, measure.label) for measure in _measures.values())]


def offered(current="", *, general_only=False):
    """The ``choices()`` that make sense now. The ``current`` key stays, so that saving a form does not lose it."""
    found = [
        (measure.key, f"{measure.label} ({measure.hint})" if measure.hint else measure.label)
        for measure in (general() if general_only else _measures.values())
        if measure.key == current or (not measure.is_retired and (not measure.module or modules.is_on(measure.module)))
    ]
    is_unknown = current and current not in dict(found)
    return [("", "—"), *found, *([(current, current)] if is_unknown else [])]


def general():
    """Those that need no plan."""
    return [measure for measure in _measures.values() if measure.is_general]


def last_day(year, day=None):
    """Counts go from the programme year's first day up to ``day``, today at most."""
    return min(day or today(), today(), year.end)


def with_live(indicators, last=None, *, only=None):
    """Add ``live``: what each indicator's measure counts up to ``last`` in its year; None without a measure.

    Also adds ``is_incomplete`` and ``is_minimum``.
    ``only``: the keys of the measures that are needed; each costs the database time to plan.
    """
    first, end = OuterRef("plan__year__start"), OuterRef("plan__year__end")
    until = Least(end, Value(last, output_field=DateField())) if last else end  # nothing counts before it happened
    needed = [measure for key, measure in _measures.items() if only is None or key in only]
    whens = [When(measure=one.key, then=one.expression(OuterRef("plan"), first, until)) for one in needed]
    gaps = [When(measure=one.key, then=one.incomplete(first, until)) for one in needed if one.incomplete]
    minimums = [
        When(measure=one.key, then=one.minimum(OuterRef("plan"), first, until)) for one in needed if one.minimum
    ]
    return indicators.annotate(
        live=Case(*whens, default=None, output_field=DecimalField()),
        is_incomplete=Case(*gaps, default=False),
        is_minimum=Case(*minimums, default=False),
    )


def awaiting_totals(year: ProgramYear) -> list[Indicator]:
    """The year's approved indicators whose count is not fully published. One query."""
    keys = [key for key, measure in _measures.items() if measure.incomplete]
    rows = Indicator.objects.current().filter(plan__year=year, plan__approved_by__isnull=False)
    return list(with_live(rows, only=keys).filter(is_incomplete=True).order_by("plan", "number"))


def breakdown_of(indicator, last, most=None):
    """(head, rows) of an indicator's count; all rows, or the first ``most``."""
    head, rows = find(indicator.measure).breakdown(indicator.plan_id, indicator.plan.year.start, last)
    return head, list(rows[:most])


def response_of(indicator: Indicator) -> dict[str, int] | None:
    """``firms`` and ``asked`` of the survey whose total the indicator counts. No query for any other indicator."""
    measure = find(indicator.measure)
    return measure.response(indicator.plan_id) if measure and measure.response else None


def response_text(response: dict[str, int] | None) -> str:
    if not response:
        return ""
    share = with_percent_sign(number(100 * response["firms"] / response["asked"], 0))
    facts = {"count": number(response["firms"]), "asked": number(response["asked"]), "share": share}
    return _("%(count)s of %(asked)s firms answered the survey (%(share)s).") % facts


def note_of(indicator: Indicator) -> str:
    """What to print under the indicator's value: a total falls when firms skip the survey."""
    return response_text(response_of(indicator))

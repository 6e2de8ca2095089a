"""Finding courses: what the visitor asks for, which courses answer it, and how many stand behind each choice.

A few facts of every course are read and counted here: a province holds some hundred courses a year, so even twenty
years of them are one quick query, and every count is exact.
"""

import datetime as dt
import re
from collections import Counter, defaultdict
from dataclasses import asdict, dataclass
from functools import lru_cache
from operator import itemgetter
from urllib.parse import urlencode

from django.db.models import Case, Q, TextField, Value, When
from django.db.models.functions import Cast
from django.http import Http404
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from council.models import Institution, Section
from persian.cities import canonical_city, city_name
from persian.digits import to_latin
from persian.jalali import month_of_year, to_jalali
from persian.numbers import number
from persian.ordering import by_name, ranked_cities
from persian.text import normalise
from trainings.models import Course

FILTERS = ("open", "kind", "provider", "city", "month")
MONTH = re.compile(r"(1[345]\d\d)-(0[1-9]|1[0-2])", re.ASCII)
LONGEST_CITY = 60
OPEN = "1"


@dataclass(frozen=True)
class Asked:
    """One question; "" stands for any. ``month`` is such as ``1405-07``: that of a course's first day.

    ``section``: its number. A course may be in several, so it is asked of the database and has no counts.
    """

    open: str = ""
    kind: str = ""
    section: str = ""
    provider: str = ""
    city: str = ""
    month: str = ""

    @property
    def chosen(self):
        return {name: value for name, value in asdict(self).items() if value}

    @property
    def query(self):
        return urlencode(self.chosen)


def asked_of(params):
    """The question of an address. Raises Http404 for a kind or month that does not exist; a city may be any."""
    kind, month = params.get("kind", ""), to_latin(params.get("month", "")[:20])
    if (kind and not Course.KINDS.has(kind)) or (month and not MONTH.fullmatch(month)):
        raise Http404
    return Asked(
        open=OPEN if params.get("open") else "",
        kind=kind,
        section=to_latin(params.get("section", "")[:20]),
        provider=normalise(params.get("provider", "")[:LONGEST_CITY], one_line=True),
        city=canonical_city(normalise(params.get("city", "")[: 4 * LONGEST_CITY], one_line=True)[:LONGEST_CITY]),
        month=month,
    )


def find(asked, courses, day):
    """(keys of the courses that answer, counts behind each value of each filter under the others). One query.

    Open courses, then other current ones, both soonest first; then past and cancelled ones, newest first.
    """
    alike, found, counts = defaultdict(list), [], {name: Counter() for name in FILTERS}
    chosen = [(name, value) for name, value in asked.chosen.items() if name in FILTERS]
    for starts_on, pk, is_past, is_open, kind, provider, city in facts_of(courses, day):
        facts = is_open, kind, provider, canonical_city(city), month_of(starts_on)
        alike[facts].append((bool(is_past), not is_open, starts_on, pk))
    for facts, rows in alike.items():
        values = dict(zip(FILTERS, facts, strict=True))
        missed = [name for name, value in chosen if values[name] != value]
        if not missed:
            found += rows
        for name in missed or FILTERS:
            if len(missed) < 2 and values[name]:
                counts[name][values[name]] += len(rows)
    current, past = sorted(row for row in found if not row[0]), sorted((row for row in found if row[0]), reverse=True)
    return [row[-1] for row in (*current, *past)], counts


def facts_of(courses, day):
    """The first day as text: read as dates, those of all courses take SQLite longer than everything else here."""
    is_open = When(state=Course.State.OPEN, opens_on__lte=day, closes_on__gte=day, then=Value(OPEN))
    is_past = When(Q(state__in=[Course.State.CLOSED, Course.State.CANCELLED]) | Q(ends_on__lt=day), then=Value("1"))
    flags = Case(is_past, default=Value("")), Case(is_open, default=Value(""))
    return courses.order_by().values_list(Cast("starts_on", TextField()), "pk", *flags, "kind", "provider__key", "city")


@lru_cache(maxsize=10_000)
def month_of(day):
    """Such as ``1405-07``, of a day as text."""
    year, month, _day = to_jalali(dt.date.fromisoformat(day))
    return f"{year}-{month:02d}"


def read_sections(asked):
    """All sections. Raises Http404 where the asked one is none of them. One query."""
    sections = list(Section.objects.all())
    if asked.section and asked.section not in [str(section.order) for section in sections]:
        raise Http404
    return sections


def lists(asked, counts, sections):
    """The lists of the filter form: (name, label, options); an option is (value, words with its count). One query."""
    keys = [*counts["provider"], asked.provider]
    names = {row.key: str(row) for row in sorted(Institution.objects.filter(key__in=keys), key=by_name)}
    if asked.provider and asked.provider not in names:
        raise Http404
    values = {
        "kind": [(value, capfirst(label)) for value, label in Course.KINDS.choices()],
        "provider": list(names.items()),
        "city": [(city, city_name(city)) for city in ranked_cities(counts["city"])],
        "month": [(month, month_words(month)) for month in sorted(counts["month"], reverse=True)],
    }
    labels = {"kind": _("Kind"), "provider": _("Provider"), "city": _("City"), "month": _("Start month")}
    found = [(name, label, options(values[name], name, asked, counts)) for name, label in labels.items()]
    of_sections = [(str(row.order), str(row), str(row.order) == asked.section) for row in sections]
    return [*found, ("section", _("Sector"), of_sections)] if sections else found


def options(values, name, asked, counts):
    """What leads to courses; and what is chosen, even where it leads to none."""
    chosen = getattr(asked, name)
    if chosen and chosen not in map(itemgetter(0), values):
        write = {"month": month_words, "city": city_name}.get(name, str)
        values = [*values, (chosen, write(chosen))]
    return [
        (value, f"{words} ({number(counts[name][value])})", value == chosen)
        for value, words in values
        if counts[name][value] or value == chosen
    ]


def month_words(month):
    """«مهر ۱۴۰۵», “September – October 2026”."""
    return month_of_year(*map(int, month.split("-")))

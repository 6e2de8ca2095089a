"""The figures that a year's published edition gives to the comparison of years, from its document alone."""

import json
from decimal import Decimal
from fractions import Fraction

from django.db.models import JSONField, OuterRef, Subquery
from django.urls import reverse
from django.utils.translation import gettext as _

from council.models import Decision
from editions.domain.closing.latest import with_latest
from editions.domain.headlines import has_schedule, year_headline
from editions.domain.payments import AMOUNTS
from editions.domain.progress import series, status_counts, totals
from editions.models import YearEdition
from members.domain.surveys.withdrawn import JOBS, withdrawn_of
from persian.digits import localised
from persian.jalali import year_name
from reports.domain.json_lists import JSONList
from reports.domain.reading.reading import round_of


def frozen_figures(years):
    """{key of the year: fields of ``reports.registries.comparing.Compared``} of the editions that are valid now. One
    query.
    """
    rows = YearEdition.objects.filter(year__in=years, state=YearEdition.State.PUBLISHED).select_related("year")
    rows = rows.annotate(correction_numbers=correction_numbers())
    withdrawn = {year.pk: {"staff": None} for year in years if JOBS in withdrawn_of(round_of(year))}
    return {
        row.year_id: figures_of(row, with_latest(json.loads(row.document)), row.correction_numbers or ())
        | withdrawn.get(row.year_id, {})
        for row in rows
    }


def correction_numbers():
    """The year's paper corrections, as a subquery. Before schema 8, a report lists them among its decisions."""
    rows = Decision.objects.filter(agenda_item__meeting__year=OuterRef("year")).order_by()
    rows = rows.exclude(pk__in=Decision.objects.without_corrections())
    listed = rows.values("agenda_item__meeting__year").annotate(numbers=JSONList("number"))
    return Subquery(listed.values("numbers"), output_field=JSONField())


def figures_of(edition, document, corrections=()):
    progress, money, trainings = document["progress"], document["money"], document["trainings"]
    firms = (document["firms"] or {}).get("total")
    gaps, handover = document["findings"], document["handover"]
    names = {"year": year_name(edition.year.year), "number": localised(edition.number)}
    return {
        "day": edition.as_of,
        "planned": exact(progress["planned"]),
        "reported": exact(progress["reported"]),
        "verified": exact(progress["verified"]),
        "plans": len(document["plans"]) or document["year"]["reported_plan_count"],
        "statuses": status_counts(document),
        "decisions": sum(row["number"] not in corrections for row in document["decisions"]) or None,
        "courses": trainings["sums"]["courses"] or None,
        "trained": trainings["sums"]["trained"] if trainings["sums"]["courses"] else None,
        "firms": firms and firms["firms"],
        "asked": (document["firms"] or {}).get("asked"),
        "staff": firms and firms["staff"],
        **{name: money["total"][name] if money["lines"] else None for name in AMOUNTS},
        "gaps": gaps["addressed"] if any(gaps.values()) else None,
        "gaps_closed": gaps["closed"] if any(gaps.values()) else None,
        "readiness": handover and Decimal(handover["share"]),
        "series": series(document),
        "headline": year_headline(document),
        "has_schedule": has_schedule(document),
        "totals": totals(document),
        "is_sample": edition.is_sample,
        "edition": _("Annual report %(year)s, version %(number)s") % names,
        "url": reverse("editions:edition_detail", args=[edition.year.year, edition.number]),
    }


def exact(text):
    return None if text is None else Fraction(text)

"""The figures that a year's published edition gives to the comparison of years, from its document alone."""

import json
from decimal import Decimal
from fractions import Fraction

from django.urls import reverse

from editions.headlines import year_headline
from editions.models import YearEdition
from editions.progress import series, status_counts, totals
from members.withdrawn import JOBS, withdrawn_of
from reports.reading import round_of


def frozen_figures(years):
    """{key of the year: fields of ``reports.comparing.Compared``} of the editions that are valid now. One query."""
    rows = YearEdition.objects.filter(year__in=years, state=YearEdition.State.PUBLISHED).select_related("year")
    withdrawn = {year.pk: {"staff": None} for year in years if JOBS in withdrawn_of(round_of(year))}
    return {row.year_id: figures_of(row, json.loads(row.document)) | withdrawn.get(row.year_id, {}) for row in rows}


def figures_of(edition, document):
    progress, money, trainings = document["progress"], document["money"], document["trainings"]
    firms = (document["firms"] or {}).get("total")
    gaps, handover = document["findings"], document["handover"]
    return {
        "day": edition.as_of,
        "planned": exact(progress["planned"]),
        "reported": exact(progress["reported"]),
        "verified": exact(progress["verified"]),
        "plans": len(document["plans"]) or document["year"]["reported_plan_count"],
        "statuses": status_counts(document),
        "decisions": len(document["decisions"]) or None,
        "courses": trainings["sums"]["courses"] or None,
        "trained": trainings["sums"]["trained"] if trainings["sums"]["courses"] else None,
        "firms": firms and firms["firms"],
        "asked": (document["firms"] or {}).get("asked"),
        "staff": firms and firms["staff"],
        "approved": money["total"]["approved"] if money["lines"] else None,
        "paid": money["total"]["paid"] if money["lines"] else None,
        "gaps": gaps["addressed"] if any(gaps.values()) else None,
        "gaps_closed": gaps["closed"] if any(gaps.values()) else None,
        "readiness": handover and Decimal(handover["share"]),
        "series": series(document),
        "headline": year_headline(document),
        "totals": totals(document),
        "is_sample": edition.is_sample,
        "edition": str(edition),
        "url": reverse("editions:edition_detail", args=[edition.year.year, edition.number]),
    }


def exact(text):
    return None if text is None else Fraction(text)

"""The content of the status report's picture."""

from dataclasses import asdict
from typing import Any

from django.utils.translation import gettext as _

from editions.documents.interim import period_words
from editions.documents.interim.overview import MOST_PLANS, plan_rows, year_lead
from editions.documents.interim.period import Period
from editions.documents.outputs.reader import Reader
from editions.domain.told import exact_gap


def picture_data(reader: Reader, period: Period) -> dict[str, Any]:
    """Of too many plans, those furthest behind."""
    plans = period.plans
    notes = []
    if len(plans) > MOST_PLANS:
        counts = {"count": reader.words.figure(MOST_PLANS), "all": reader.words.figure(len(plans))}
        notes.append(_("The %(count)s of %(all)s plans that are furthest behind.") % counts)
        plans = sorted(plans, key=exact_gap)[:MOST_PLANS]
    if any(reader.headline(plan).expected is not None for plan in plans):
        notes.append(_("The mark on a bar is the expected progress."))
    return {
        "lead": asdict(year_lead(reader, period)),
        "rows": [asdict(row) for row in plan_rows(reader, period, plans)],
        "notes": [*notes, period_words.prepared_on(reader)],
    }

"""The dates that a decision had before its meeting's date was corrected."""

import datetime as dt

from council.models import Decision
from filing.models import ValueCorrection


def former_dates(decision: Decision) -> list[dt.date]:
    rows = ValueCorrection.objects.filter(model=decision._meta.label_lower, row_id=decision.pk, field="adopted_on")
    return [dt.date.fromisoformat(text) for text in rows.values_list("former", flat=True)]

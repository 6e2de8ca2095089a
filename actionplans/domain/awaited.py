"""The activities on which lead institutions still owe a report."""

import datetime as dt
from typing import Any

from django.db.models import Exists, OuterRef

from actionplans.models import Activity, LeadReport


def awaiting_word(day: dt.date, *, since: dt.date) -> Any:
    """Running activities on which their lead institution has not reported since the date."""
    said = LeadReport.objects.filter(activity=OuterRef("pk"), sent_at__date__gte=since)
    said = said.exclude(state=LeadReport.State.WITHDRAWN)
    awaited = Activity.objects.unfinished(as_of=day).filter(start__lte=day, plan__lead__isnull=False)
    return awaited.filter(~Exists(said), plan__year__reopened_at=None)

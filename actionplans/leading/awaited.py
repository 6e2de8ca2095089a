"""The activities on which lead institutions still owe a report."""

import datetime as dt
from typing import Any

from django.db.models import Exists, OuterRef

from actionplans.models import Activity, LeadReport


def awaiting_word(day: dt.date, *, since: dt.date) -> Any:
    """Activities under way that an institution leads, and of which it has sent no word since then."""
    said = LeadReport.objects.filter(activity=OuterRef("pk"), sent_at__date__gte=since)
    said = said.exclude(state=LeadReport.State.WITHDRAWN)
    awaited = Activity.objects.unfinished(as_of=day).filter(start__lte=day, plan__lead__isnull=False)
    return awaited.filter(~Exists(said))

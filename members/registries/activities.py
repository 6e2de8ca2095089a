"""What a firm took part in and received, as its own people see it. The apps above register in ``ready()``.

``firm_activities.register(order, provider)``: ``provider(firm, user)`` gives a list of ``Activity``.
"""

import datetime as dt
from dataclasses import dataclass

from council.registries.panels import Panels


@dataclass(frozen=True)
class Activity:
    """It has no place for a remark: what staff note about a firm stays in the admin."""

    day: dt.date
    title: str
    detail: str = ""
    url: str = ""


firm_activities = Panels()

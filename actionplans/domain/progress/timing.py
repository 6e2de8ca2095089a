"""How long a progress report stays current, and when a year's figures are final."""

import datetime as dt
from dataclasses import dataclass

LONGEST_MONTH = 31
DAYS_TO_VERIFY = 35


@dataclass(frozen=True)
class Timing:
    """What status needs to know of a year. ``interval`` is in months; ``today`` matters only after ``end``."""

    interval: int = 2
    end: dt.date = dt.date.max
    is_closed: bool = False
    today: dt.date = dt.date.min

    @property
    def allowance(self) -> dt.timedelta:
        return dt.timedelta(days=self.interval * LONGEST_MONTH + DAYS_TO_VERIFY)

    def is_final(self, day: dt.date) -> bool:
        return self.is_closed and day >= self.end

    def cutoff(self, day: dt.date) -> dt.date:
        """The oldest date of a report that is still current. On a year's last day it moves on with today."""
        return min((max(day, self.today) if day >= self.end else day) - self.allowance, self.end)


DEFAULT_TIMING = Timing()

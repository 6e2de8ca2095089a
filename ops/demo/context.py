"""What the steps of the live demo share."""

import datetime as dt
from contextlib import AbstractContextManager
from dataclasses import dataclass
from decimal import Decimal
from typing import Any
from zlib import crc32

from django.utils import timezone

from accounts.models import User
from council.models import ProgramYear
from ops.loading.council import Context, DataFile
from persian import clock
from persian.digits import to_persian
from persian.jalali import year_name

YEARLY_PRICE_RISE = Decimal("1.25")
ROUND_RIALS = 10_000_000


@dataclass
class Demo:
    """One run. ``base`` is the last year of the sample's own files, ``years`` the numbers of the years after it."""

    today: dt.date
    base: ProgramYear
    years: list[int]
    content: DataFile
    samples: list[DataFile]
    loading: Context
    texts: dict[str, dict[str, str]]

    def user(self, role: str) -> User:
        """A sample account: facilitator, supervisor, council, staff, admin, firm or buyer."""
        user: User = self.loading.accounts[role]
        return user

    def on(self, day: dt.date, hour: int = 10) -> AbstractContextManager[None]:
        """Services that are called in this block act on that day, or today if it is still to come."""
        moment = dt.datetime.combine(min(day, self.today), dt.time(hour), timezone.get_default_timezone())
        return clock.backdated(moment)

    def days_ago(self, days: int) -> dt.date:
        return self.today - dt.timedelta(days=days)

    def previous(self, year: ProgramYear) -> ProgramYear:
        """The programme year before this one. After many years that is not the calendar year before it."""
        found: ProgramYear = ProgramYear.objects.get(ordinal=year.ordinal - 1)
        return found

    def text(self, key: str, **values: Any) -> str:
        """A Persian text of ``samples/live-texts.toml``."""
        return self.texts[key]["fa"].format(**{name: to_persian(value) for name, value in values.items()})

    def pair(self, field: str, key: str, **values: Any) -> dict[str, Any]:
        """The text in both languages, as the arguments ``field`` and ``field_en``."""
        english = {name: year_name(value, "en") if name == "year" else value for name, value in values.items()}
        return {field: self.text(key, **values), f"{field}_en": self.texts[key]["en"].format(**english)}

    def price(self, rials: int, year: int) -> int:
        """An amount of the base year at the prices of a later one."""
        return max(round(rials * YEARLY_PRICE_RISE ** (year - self.base.year) / ROUND_RIALS), 1) * ROUND_RIALS


def pick(low: int, high: int, *salt: object) -> int:
    """A number from ``low`` to ``high`` that looks random and is the same for the same salt."""
    return low + crc32(repr(salt).encode()) % (high - low + 1)

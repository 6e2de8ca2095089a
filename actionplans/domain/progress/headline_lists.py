"""What a list of plans or activities says once for all of its rows."""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from django.utils.translation import pgettext

from actionplans.domain.progress.facts import Unrated
from actionplans.domain.progress.headline import Headline
from actionplans.domain.progress.looks import BEHIND_AS_REPORTED, FINISHED_AS_REPORTED, LOOKS, NO_FINAL_REPORT, Look
from persian.numbers import number

ORDER = (FINISHED_AS_REPORTED, BEHIND_AS_REPORTED, NO_FINAL_REPORT, *LOOKS.values())
LACKING = (NO_FINAL_REPORT, LOOKS[Unrated.NO_REPORT], LOOKS[Unrated.NO_FINAL_REPORT], LOOKS[Unrated.UPDATE_OVERDUE])


class PlanCount(NamedTuple):
    look: Look
    plans: int

    @property
    def text(self) -> str:
        """“8 on track”."""
        text = pgettext("plans of one status", "%(count)s %(status)s")
        if self.look in LACKING:
            text = pgettext("plans of one status", "%(count)s with %(status)s")
        return text % {"count": number(self.plans), "status": str(self.look.label).lower()}


def newest_unverified(headlines: Sequence[Headline]) -> Headline | None:
    """Return the row with the newest report, or None if any row has a verified figure."""
    if any(headline.done is not None for headline in headlines):
        return None
    dated = {headline.day: headline for headline in headlines if headline.day}
    return dated[max(dated)] if dated else None


def count_plans(headlines: Iterable[Headline]) -> list[PlanCount]:
    """Count rows by status. Below a headline that says “not verified”, count what their reports say instead."""
    found = Counter(map(_counted_as, headlines))
    return [PlanCount(look, found[look]) for look in ORDER if found[look]]


def _counted_as(headline: Headline) -> Look | None:
    if headline.stated_day is None:
        return headline.look
    if headline.is_late:
        return BEHIND_AS_REPORTED
    if headline.marks:
        return headline.marks[0]
    return FINISHED_AS_REPORTED if headline.reported == 100 else None

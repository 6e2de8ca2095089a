"""Which firms were members in a year, from rows that are read once for all years."""

import datetime as dt
from functools import cached_property
from typing import Any

from django.db.models.functions import Coalesce, TruncDate

from members.models import Firm, FirmReview, MembershipGap


class Memberships:
    """Three queries on first use."""

    @cached_property
    def _rows(self) -> tuple[list[Any], list[Any], list[Any]]:
        firms = Firm.objects.filter(active_since__isnull=False).order_by()
        endings = FirmReview.objects.filter(act=FirmReview.Act.LEFT).order_by()
        left_on = Coalesce("firm__merged_into__left_on", "firm__left_on", TruncDate("at"))
        return (
            list(firms.values_list("pk", "state", "active_since", "is_sample")),
            list(endings.values_list(Coalesce("firm__merged_into", "firm"), left_on)),
            list(MembershipGap.objects.order_by().values_list("firm", "left_on", "rejoined_on")),
        )

    def between(self, first: dt.date, last: dt.date, contacted: frozenset[int]) -> dict[int, bool]:
        """Whether each is sample data, for the firms that were members in that period, even if they left.

        A ``contacted`` member counts even if it was entered later, as when earlier years are recorded afterwards.
        If nobody had joined by then, the members are unknown: the contacted ones alone would always make 100%.
        """
        firms, endings, gaps = self._rows
        left_later = {firm for firm, day in endings if day > first}
        away = {firm for firm, left_on, rejoined_on in gaps if left_on <= first and rejoined_on > last}
        members = {
            pk: is_sample
            for pk, state, since, is_sample in firms
            if (state in Firm.MEMBER_STATES or pk in left_later)
            and pk not in away
            and (since <= last or pk in contacted)
        }
        return members if any(since <= last for pk, _state, since, _is_sample in firms if pk in members) else {}

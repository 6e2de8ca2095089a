"""Sizes are recorded late, corrected and cleared. An unrecorded size pays the lowest rate, and is never public."""

from collections import Counter

from members.models import Firm
from reports.domain.measures import of_sizes
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import SIZES
from tests.simulation.office.dues import Dues, rate_for

REASON = "the fee for the smallest size applies"


class Sizes(Dues):
    follow_ups = {"change_size": ["recalculate_fee", "correct_fees", "merge", "wait_for_the_new_year"]}
    history_length = 60
    seeds = (1, 2)

    @action(weight=12)
    def change_size(self):
        """No charge changes until somebody recalculates it."""
        firm = self.pick(self.firms)
        size = self.pick([*SIZES, "", ""])
        self.note(f"{firm}: “{size}”")
        self.staff_page("admin:members_firm_change", firm.row.pk).form("size").submit({"size": size}).accepted()
        firm.row.size = size

    @action(weight=6)
    def recalculate_fee(self):
        firm, account = self.pick_account(
            lambda firm, one: one.months and rate_for(one.size) != rate_for(firm.row.size)
        )
        self.send(self.account_page(firm, account).form(button=("act", "resize")), {"act": "resize"})
        account.size = firm.row.size
        account.fee = self.fees[account.year][rate_for(account.size)] * account.months // 12
        self.reach("a fee was recalculated")

    @invariant(every=1)
    def no_size_is_invented(self):
        for firm in self.firms:
            assert Firm.objects.get(pk=firm.row.pk).size == firm.row.size

    @invariant(every=2)
    def accounts_explain_the_lowest_rate(self):
        firm, account = self.pick_account(lambda firm, one: True)
        is_assumed = bool(account.months) and not account.size
        assert (REASON in self.account_page(firm, account).text) == is_assumed
        if is_assumed:
            self.reach("a size was assumed")

    @invariant(every=3)
    def public_counts_claim_no_size(self):
        labels = dict(Firm.Size.choices) | {"": "hidden or not recorded"}
        expected = Counter(str(labels[firm.row.size]) for firm in self.firms if firm.is_active)
        assert dict(of_sizes(None, self.today, self.today)[1]) == expected

"""Dues are charged, paid, waived, refunded and reversed. Every balance must equal the simulation's own ledger."""

import datetime as dt
from collections import Counter
from dataclasses import dataclass, field

from dues.domain.balances import overpaid_charges, year_totals
from dues.models import Charge, FeeSchedule, Payment, Receipt
from dues.notifications.message_kinds import REMINDER
from members.models import Firm
from persian.jalali import to_gregorian, to_jalali, year_bounds
from persian.numbers import rial
from tests.dues import build_dues
from tests.dues.pages import radios
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import Office, url

MOST_REMINDERS = 3


def rate_for(size):
    return size or "micro"


@dataclass(eq=False)
class Line:
    """A payment, a refund (negative), a waiver, or a receipt that awaits an answer.

    The parts of one sum, or of one credit transfer, share a reference.
    """

    amount: int
    reference: str
    pk: int = 0
    is_waiver: bool = False
    is_transfer: bool = False


@dataclass(eq=False)
class Account:
    """``months`` is None if the fee was typed."""

    year: int
    fee: int
    size: str = ""
    months: int | None = None
    lines: list[Line] = field(default_factory=list)
    receipts: list[Line] = field(default_factory=list)

    @property
    def paid(self):
        return sum(line.amount for line in self.lines if not line.is_waiver)

    @property
    def balance(self):
        return self.fee - sum(line.amount for line in self.lines)

    @property
    def waived(self):
        return sum(line.amount for line in self.lines if line.is_waiver)

    @property
    def refund_due(self):
        return max(self.paid - max(self.fee - self.waived, 0), 0)

    @property
    def summary(self):
        left = f"refund due {rial(self.refund_due)}" if self.refund_due else f"left to pay {rial(max(self.balance, 0))}"
        return f"fee {rial(self.fee)}, waived {rial(self.waived)}, {left}"

    @property
    def unannounced(self):
        return self.balance - sum(receipt.amount for receipt in self.receipts)


class Dues(Office):
    def set_up(self):
        self.fees, self.reminders = {}, Counter()
        super().set_up()
        self.fees[self.year] = build_dues.FEES | {"newcomers_pay": "months"}
        build_dues.fees(self.year, due_on=to_gregorian(self.year, 3, 15), newcomers_pay="months")
        self.charge_members()

    def charge_members(self):
        for firm in self.firms:
            if firm.is_active and self.year in self.fees:
                firm.accounts.setdefault(self.year, self.new_account(firm, self.year))

    def new_account(self, firm, year):
        """None if the firm was no member in that year."""
        (first, last), fees = year_bounds(year), self.fees[year]
        joined = [max(start, first) for start, end in firm.periods if start <= last and end > first]
        if not joined:
            return None
        months = 13 - to_jalali(min(joined))[1] if fees["newcomers_pay"] == "months" else 12
        return Account(year, fees[rate_for(firm.row.size)] * months // 12, firm.row.size, months)

    def run_scheduler(self):
        super().run_scheduler()
        self.charge_members()

    def merge_answers(self, page, keep, duplicate):
        """One record's fee and waivers stand. The preview must offer the balance that the ledger then has."""
        answers = super().merge_answers(page, keep, duplicate)
        for year in sorted(keep.accounts.keys() & duplicate.accounts.keys()):
            pair = [keep.accounts[year], duplicate.accounts[year]]
            assert all(f"now: {one.summary}" in page.text for one in pair)
            is_equal = len({(one.fee, one.waived) for one in pair}) == 1
            chosen, other = sorted(pair, key=lambda one: -(one.months or 12)) if is_equal else self.some(pair, 2)
            other.fee, other.size, other.months = chosen.fee, chosen.size, chosen.months
            other.lines = [line for line in other.lines if not line.is_waiver]
            label = f"After the merge: {Account(year, chosen.fee, lines=chosen.lines + other.lines).summary}."
            assert label in page.text
            charges = Charge.objects.filter(firm__in=[keep.row, duplicate.row], schedule__year=year)
            if offered := radios(page, "-".join(["charge", *sorted(str(row.pk) for row in charges)])):
                answers |= offered[label]
                self.reach("a merge asked which fee stands")
        return answers

    def on_merged(self, keep, duplicate):
        super().on_merged(keep, duplicate)
        for year, other in duplicate.accounts.items():
            account = keep.accounts.setdefault(year, other)
            if account is not other:
                account.lines += other.lines
                account.receipts += other.receipts
                self.reach("both merged records were charged")

    def pick_account(self, condition):
        pairs = [(firm, one) for firm in self.firms for one in firm.accounts.values() if condition(firm, one)]
        firm, account = self.pick(pairs)
        self.note(f"{firm} for {account.year}, which owes {account.balance}")
        return firm, account

    def account_page(self, firm, account):
        charge = Charge.objects.get(firm=firm.row, schedule__year=account.year)
        return self.staff_page("admin:dues_charge_change", charge.pk)

    def act(self, firm, account, name, **values):
        """Use one form of the treasurer's page. The ledger knows that each payment is a separate one."""
        values["is_separate"] = "on"
        form = self.account_page(firm, account).form(button=("act", name))
        data = {f"{name}-{key}": value for key, value in values.items()}
        return form.submit(data | {"act": name}, twice=self.chance(0.25))

    def part_of(self, amount):
        return self.pick([amount, max(amount // 2, 1), max(amount // 5, 1)])

    def add_line(self, account, line):
        rows = Payment.objects.counting()
        line.pk = rows.get(**{"reason" if line.is_waiver else "reference": line.reference}).pk
        account.lines.append(line)

    @action(weight=4)
    def set_fees(self):
        year = self.pick([year for year in (self.year, self.year + 1) if year not in self.fees])
        self.require(year == self.year or self.chance(0.2))
        fees = {size: self.random.randint(0, 9) * 500_000 for size in Firm.Size.values}
        fees["newcomers_pay"] = self.pick(["full", "months"])
        due_on = to_gregorian(year, self.pick([1, 3, 12]), 20)
        self.note(f"{year}: {fees}, due on {due_on}")
        values = fees | {"year": year, "due_on": due_on, "confirms_charges": "on"}
        self.send(self.staff_page("admin:dues_feeschedule_add").form("due_on"), values)
        self.fees[year] = fees
        if year == self.year:
            self.charge_members()

    @action(weight=1.2)
    def correct_fees(self):
        """Moving the due date must not start the reminders again."""
        self.require(self.year in self.fees)
        schedule = FeeSchedule.objects.get(year=self.year)
        size, fee = self.pick(Firm.Size.values), self.random.randint(0, 9) * 500_000
        change = {size: fee, "fee_applies_to": self.pick(["new", "all"])}
        due_on = min(schedule.ends_on, self.today + dt.timedelta(days=self.pick([0, 20])))
        self.note(f"{change}, due on {due_on}")
        form = self.staff_page("admin:dues_feeschedule_change", schedule.pk).form("due_on")
        self.send(form, change | {"due_on": due_on})
        if change["fee_applies_to"] == "all" and fee != self.fees[self.year][size]:
            for account in (firm.accounts.get(self.year) for firm in self.firms):
                if account and account.months and rate_for(account.size) == size:
                    account.fee = fee * account.months // 12
        self.fees[self.year][size] = fee

    @action(weight=3)
    def pay(self):
        firm, account = self.pick_account(lambda _firm, one: one.balance > 0)
        line = Line(self.part_of(account.balance), self.unique("ref"))
        self.act(firm, account, "pay", amount=line.amount, reference=line.reference).accepted()
        self.add_line(account, line)

    @action(weight=0.7)
    def try_to_pay_too_much(self):
        firm, account = self.pick_account(lambda _firm, one: one.balance > 0)
        assert "more than the balance" in self.act(firm, account, "pay", amount=account.balance + 1).text

    @action(weight=1.5)
    def waive(self):
        firm, account = self.pick_account(lambda _firm, one: one.balance > 0)
        line = Line(self.part_of(account.balance), self.unique("Hardship"), is_waiver=True)
        self.act(firm, account, "waive", amount=line.amount, reason=line.reference).accepted()
        self.add_line(account, line)

    @action(weight=2)
    def reverse(self):
        firm, account = self.pick_account(lambda _firm, one: one.lines)
        self.reverse_sum(firm, account, self.pick(account.lines))

    def all_accounts(self):
        return [(firm, account) for firm in self.firms for account in firm.accounts.values()]

    def reverse_sum(self, firm, account, line):
        page = self.act(firm, account, f"reverse{line.pk}", reason="A mistake")
        left = {
            one: [part for part in one.lines if part.reference != line.reference] for _firm, one in self.all_accounts()
        }
        if any(sum(part.amount for part in lines if not part.is_waiver) < 0 for lines in left.values()):
            assert "Some of this money has been" in page.text
            return
        page.accepted()
        for one, lines in left.items():
            one.lines = lines

    @action(weight=3)
    def send_receipt(self):
        """Half of them are sent a second time, from a page that was opened before the first."""
        firm, account = self.pick_account(lambda firm, one: firm.is_active and one.unannounced > 0)
        receipt, prefix = Line(self.part_of(account.unannounced), self.unique("ref")), f"year{account.year}"
        browser, address = self.browser(self.pick(firm.people)), url("dues:firm", firm.row.tracking_code)
        first, second = (browser.open(address).form(button=("form", prefix)) for _tab in range(2))
        values = {"form": prefix, f"{prefix}-amount": receipt.amount, f"{prefix}-reference": receipt.reference}
        self.send(first, values | {f"{prefix}-is_separate": "on"})
        if self.chance(0.5):
            second.submit(values)
            self.reach("a receipt was sent twice")
        receipt.pk = Receipt.objects.get(reference=receipt.reference).pk
        account.receipts.append(receipt)

    @action(weight=1)
    def enter_a_receipts_transfer_by_hand(self):
        """The treasurer sees it on the bank statement first."""
        firm, account = self.pick_account(lambda _firm, one: one.receipts)
        known = {line.reference for line in account.lines}
        receipt = self.pick([r for r in account.receipts if r.reference not in known and r.amount <= account.balance])
        day = Receipt.objects.get(pk=receipt.pk).paid_on
        self.act(firm, account, "pay", amount=receipt.amount, reference=receipt.reference, paid_on=day).accepted()
        self.add_line(account, Line(receipt.amount, receipt.reference))

    @action(weight=3)
    def confirm_receipt(self):
        firm, account = self.pick_account(lambda _firm, one: one.receipts)
        receipt = self.pick(account.receipts)
        is_recorded = receipt.reference in {line.reference for line in account.lines}
        page = self.account_page(firm, account)
        names = [f"{name}{receipt.pk}" for name in ("confirm", "attach" if is_recorded else "separate")]
        offered = [name for name in names if page.find_form(button=("act", name))]
        if not is_recorded and receipt.amount > account.balance:
            assert not offered
            return
        self.act(firm, account, offered[0]).accepted()
        if is_recorded:
            self.reach("a confirmed transfer was already recorded")
        else:
            self.add_line(account, Line(receipt.amount, receipt.reference))
        account.receipts.remove(receipt)

    @action(weight=0.8)
    def reject_receipt(self):
        firm, account = self.pick_account(lambda _firm, one: one.receipts)
        receipt = self.pick(account.receipts)
        self.act(firm, account, f"reject{receipt.pk}", reason="Not on the statement").accepted()
        if self.chance(0.4):
            self.send(self.staff_page("admin:dues_receipt_reopen", receipt.pk).form("why"), {"why": "It has arrived"})
        else:
            account.receipts.remove(receipt)

    def on_sent(self, sent):
        super().on_sent(sent)
        if sent.kind != REMINDER.name:
            return
        year = Charge.objects.get(pk=sent.message.facts["charge"]).schedule.year
        [firm] = (firm for firm in self.firms if sent.to in [person.email for person in firm.people])
        assert firm.is_active, f"{firm} has left and is reminded."
        assert firm.accounts[year].balance > 0, f"{firm} owes nothing for {year} and is reminded."
        self.reminders[sent.to, year] += 1
        assert self.reminders[sent.to, year] <= MOST_REMINDERS, f"{sent.to} gets a fourth reminder for {year}."
        self.reach(f"reminder {self.reminders[sent.to, year]}")

    @invariant(every=1)
    def balances_equal_the_ledger(self):
        accounts = {(firm.row.pk, year): one for firm in self.firms for year, one in firm.accounts.items()}
        rows = Charge.objects.with_balance().values_list("firm", "schedule__year", "paid", "balance")
        assert sorted(rows) == sorted((*key, one.paid, one.balance) for key, one in accounts.items())
        overpaid = overpaid_charges().values_list("firm", "schedule__year")
        assert set(overpaid) == {key for key, one in accounts.items() if one.refund_due}
        waiting = {receipt.pk for one in accounts.values() for receipt in one.receipts}
        assert set(Receipt.objects.pending().values_list("pk", flat=True)) == waiting

    @invariant(every=10)
    def pages_and_totals_equal_the_ledger(self):
        for totals in year_totals():
            year = totals.schedule.year
            accounts = [firm.accounts[year] for firm in self.firms if year in firm.accounts]
            assert totals.paid == sum(one.paid for one in accounts), year
            assert totals.outstanding == sum(max(one.balance, 0) for one in accounts), year
        firm = self.pick([firm for firm in self.firms if firm.is_active])
        text = self.new_browser(self.pick(firm.people)).open(url("dues:firm", firm.row.tracking_code)).text
        for account in firm.accounts.values():
            assert account.balance <= 0 or " ".join(f"Left to pay {rial(account.balance)}".split()) in text

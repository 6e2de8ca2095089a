"""Course fees, refunds, added charges and undone imports, against the simulation's own ledger."""

from dataclasses import dataclass

from dues.domain.balances import course_accounts, course_accounts_of_firms, overpaid_enrolments
from dues.importing import UndoDuesPayments
from dues.importing.exports import EXPORTS
from filing.models import ImportBatch
from persian.jalali import format_day
from persian.numbers import rial
from tests.filing.sending import go_on, send
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import Member, url
from tests.simulation.office.dues import Account, Dues, Line
from tests.spreadsheets.sheets import xlsx
from tests.trainings import build_trainings
from trainings.models import Course, Enrolment

HEADS = ["Member", "Amount, in rials", "Paid on", "Year", "Bank reference"]


@dataclass(eq=False, kw_only=True)
class Place(Account):
    """One learner's ledger for one course, however often they enrol. ``fee`` is 0 while they have no place."""

    course: Course
    email: str
    firm: Member | None
    is_erased: bool = False


class Money(Dues):
    history_length = 45
    seeds = (1,)
    follow_ups = {
        "pay_course_fee": ("withdraw", "change_course_fee"),
        "withdraw": ("enrol_again", "refund"),
        "import_payments": ("undo_import", "merge", "upload_old_statement"),
    }

    def set_up(self):
        super().set_up()
        self.course_fees, self.places, self.imports = {}, [], {}
        self.statements = {}  # by import, its file
        self.announce_course()

    def announce_course(self):
        course = build_trainings.course(
            title=self.unique("Course"), fee=900_000, seats=99, days=(3000,), city="اهواز", payment="Account 77"
        )
        self.course_fees[course] = course.fee

    def on_merged(self, keep, duplicate):
        super().on_merged(keep, duplicate)
        for place in self.places:
            place.firm = keep if place.firm is duplicate else place.firm

    def course_page(self, name, *args):
        return self.browser(self.facilitator).open(url(f"admin:trainings_course_{name}", *args))

    def enrolment_of(self, place):
        return place.course.enrolments.filter(learner__email=place.email).latest("number")

    def account_page(self, firm, account):
        if isinstance(account, Place):
            return self.staff_page("admin:dues_enrolment", self.enrolment_of(account).pk)
        return super().account_page(firm, account)

    def all_accounts(self):
        return super().all_accounts() + [(place.firm, place) for place in self.places]

    def open_places(self):
        return [one for one in self.places if one.course in self.course_fees]

    def take_place(self, place):
        firm = place.firm.row.tracking_code if place.firm else ""
        form = self.course_page("desk", place.course.pk).form("full_name")
        self.send(form, {"act": "enrol", "full_name": "Learner", "contact": place.email, "firm": firm})
        place.fee = self.course_fees[place.course]

    @action(weight=7)
    def enrol(self):
        course, firm = self.pick(self.course_fees), self.pick([None, *(one for one in self.firms if one.is_active)])
        self.places.append(Place(self.year, 0, course=course, email=f"{self.unique('learner')}@example.org", firm=firm))
        self.take_place(self.places[-1])

    @action(weight=3)
    def enrol_again(self):
        withdrawn = [one for one in self.open_places() if not one.fee and not one.is_erased]
        place = self.pick([one for one in withdrawn if one.firm is None or one.firm.is_active])
        self.take_place(place)
        if place.paid:
            self.reach("a learner who had paid enrolled again")

    @action(weight=5)
    def withdraw(self):
        place = self.pick([one for one in self.open_places() if one.fee and (one.paid or self.chance(0.2))])
        form = self.course_page("desk", place.course.pk).form(button=("act", "withdraw"))
        page = self.send(form, {"act": "withdraw", "enrolment": self.enrolment_of(place).pk})
        place.fee = 0
        assert ("Refund due:" in page.text) == bool(place.paid)

    @action(weight=3)
    def cancel_course(self):
        course = self.pick([one.course for one in self.open_places() if one.fee and one.paid])
        places = [one for one in self.places if one.course == course and one.fee]
        page = self.course_page("act", course.pk, "cancel")
        assert f" {rial(sum(one.paid for one in places))} has been received" in page.text
        self.send(page.form("why"), {"why": "No teacher"})
        for place in places:
            place.fee = 0
        del self.course_fees[course]
        self.announce_course()

    @action(weight=4)
    def change_course_fee(self):
        course, whom = self.pick(self.course_fees), self.pick(["new", "all"])
        fee = self.pick([fee for fee in (300_000, 900_000, 1_500_000) if fee != self.course_fees[course]])
        self.note(f"{fee} for {whom}")
        self.send(self.course_page("change", course.pk).form("fee"), {"fee": fee, "fee_applies_to": whom})
        self.course_fees[course] = fee
        for place in self.places:
            if whom == "all" and place.course == course and place.fee:
                place.fee = fee

    @action(weight=14)
    def pay_course_fee(self):
        place = self.pick([one for one in self.places if one.balance > 0])
        line = Line(self.part_of(place.balance), self.unique("ref"), is_waiver=self.chance(0.2))
        values = {"amount": line.amount, "reference": line.reference, "reason": line.reference}
        self.act(None, place, "waive" if line.is_waiver else "pay", **values).accepted()
        self.add_line(place, line)

    @action(weight=1)
    def reverse_course_entry(self):
        pairs = [(one, line) for one in self.places for line in one.lines if line.is_waiver or line.amount <= one.paid]
        place, line = self.pick(pairs)
        self.reverse_sum(None, place, line)

    @action(weight=10)
    def refund(self):
        firm, account = self.pick([pair for pair in self.all_accounts() if pair[1].refund_due])
        line = Line(-self.part_of(account.refund_due), self.unique("ref"))
        self.act(firm, account, "refund", amount=-line.amount, reference=line.reference).accepted()
        self.add_line(account, line)

    @action(weight=1.5)
    def change_one_members_fee(self):
        firm, account = self.pick_account(lambda _firm, one: one.paid and one.fee)
        self.act(firm, account, "fee", amount=account.fee // 4, reason="Board decision").accepted()
        account.fee, account.months = account.fee // 4, None

    @action(weight=4)
    def add_a_missing_charge(self):
        year = self.pick([year for year in self.fees if year <= self.year])
        missing = [firm for firm in self.firms if year not in firm.accounts and self.new_account(firm, year)]
        firm = self.pick(missing)
        form = self.staff_page("admin:dues_add_charges", year=year).form("firm")
        assert set(form.values["firm"]) == {str(one.row.pk) for one in missing}
        self.send(form, {"act": "missing", "firm": firm.row.pk})
        firm.accounts[year] = self.new_account(firm, year)

    @action(weight=3)
    def import_payments(self):
        """Each amount is new, so that the importer has nothing to ask."""
        owing = [(firm, one) for firm in self.firms for one in firm.accounts.values() if one.balance > 200_000]
        self.require(owing)
        lines = {pair: Line(100_001 + self.serial, self.unique("ref")) for pair in self.some(owing, 2)}
        day = format_day(self.today, "numeric", "fa")
        rows = [[firm.row.name, line.amount, day, one.year, line.reference] for (firm, one), line in lines.items()]
        page = self.staff_page("admin:dues_payment_import")
        go_on(page.browser.client, send(page.browser.client, page.url, xlsx([HEADS, *rows])))
        for (_firm, account), line in lines.items():
            self.add_line(account, line)
        batch = ImportBatch.objects.exclude(pk__in=[batch.pk for batch in self.imports]).get()
        self.imports[batch] = [*lines.values()]
        self.statements[batch] = xlsx([HEADS, *rows])

    @action(weight=2)
    def upload_old_statement(self):
        """Its payments may have been reversed, or their firms merged. The ledger shows whether one counts again."""
        batch = self.pick([batch for batch, lines in self.imports.items() if lines])
        page = self.staff_page("admin:dues_payment_import")
        checked = send(page.browser.client, page.url, self.statements[batch]).context["checked"]
        assert not checked.rows, "An old statement adds a payment unasked"

    @action(weight=2)
    def undo_import(self):
        batch = self.pick([batch for batch, lines in self.imports.items() if lines])
        undone = {one: set(one.lines) & set(self.imports[batch]) for _firm, one in self.all_accounts()}
        is_refunded = any(sum(line.amount for line in lines) > one.paid for one, lines in undone.items())
        assert any(UndoDuesPayments().obstacles(batch)) == is_refunded
        if not is_refunded:
            UndoDuesPayments().undo(batch, by=self.secretary, reason="Wrong file")
            self.imports[batch] = []
            for account, lines in undone.items():
                account.lines = [line for line in account.lines if line not in lines]

    @invariant(every=1)
    def course_fees_equal_the_ledger(self):
        accounts = [one for one in course_accounts(Enrolment.objects.all()) if one.fee or one.counting]
        found = [(one.subject.learner.email, one.paid, one.balance, one.credit) for one in accounts]
        places = [one for one in self.places if one.fee or one.lines]
        assert sorted(found) == sorted((one.email, one.paid, one.balance, one.refund_due) for one in places)
        overpaid = overpaid_enrolments().values_list("learner__email", flat=True)
        assert set(overpaid) == {one.email for one in places if one.refund_due}

    def exported_total(self, kind, heading="Amount (rials)"):
        heads, *rows = EXPORTS[kind][1](self.secretary, None)
        return sum(row[heads.index(heading)] for row in rows)

    @invariant(every=1)
    def exports_equal_the_bank(self):
        lines = [line for _firm, one in self.all_accounts() for line in one.lines]
        money = [line.amount for line in lines if not (line.is_waiver or line.is_transfer)]
        received, refunded = sum(one for one in money if one > 0), -sum(one for one in money if one < 0)
        assert self.exported_total("payments") == self.exported_total("charges", "Received (rials)") == received
        assert self.exported_total("refunds") == self.exported_total("charges", "Refunded (rials)") == refunded
        assert self.exported_total("transfers") == 0

    @invariant(every=10)
    def firms_course_debts_and_refunds_due_equal_the_ledger(self):
        for firm in self.firms:
            owed = sum(one.outstanding for one in course_accounts_of_firms([firm.row]))
            assert owed == sum(max(one.balance, 0) for one in self.places if one.firm is firm)
        due = sum(account.refund_due for _firm, account in self.all_accounts())
        text = self.new_browser(self.secretary).open(url("admin:dues_refunds")).text
        assert (f"Total: {rial(due)}" if due else "No refund is due") in text

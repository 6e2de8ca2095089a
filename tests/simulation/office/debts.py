"""Surpluses, unrecorded courses, late withdrawals, erasure and earlier members, against the simulation's ledger."""

import datetime as dt

from django.contrib.auth.models import Group
from django.db.models import Sum

from accounts.domain.roles import TREASURER
from council.services.modules import switch_modules
from dues.models import PublishedPayment
from dues.services.publishing import unpublished
from members.models import Firm
from persian.numbers import rial
from tests.conftest import make_person
from tests.dues.pages import choose_split, radios
from tests.members import build_firms
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import MOST_FIRMS, Member, url
from tests.simulation.office.dues import Line
from tests.simulation.office.money import Money, Place
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Learner
from trainings.services import places
from trainings.services.attendance import record_attendance

FEE = 900_000


class Debts(Money):
    """Its own courses are not in ``course_fees``, so the other actions only pay, waive and refund on them."""

    def set_up(self):
        super().set_up()
        self.administrator, self.treasurer = make_person("administrator"), build.user(is_staff=True)
        self.treasurer.groups.add(Group.objects.get(name=TREASURER))
        self.unrecorded = []

    def new_place(self, course, fee):
        learner = build_trainings.learner(email=f"{self.unique('learner')}@example.org")
        places.enrol(course=course, learner=learner, door="staff")
        self.places.append(Place(self.year, fee, course=course, email=learner.email, firm=None))
        return self.places[-1]

    def overpay(self, firm, account, amount, choice=-1):
        """``choice``: 0 for the rule's result, -1 to keep the rest as credit."""
        reference = self.unique("ref")
        asked = self.act(firm, account, "pay", amount=amount, reference=reference)
        choose_split(asked, "pay", list(radios(asked, "pay-split"))[choice]).accepted()
        return reference

    @action(weight=4)
    def switch_dues_on_over_a_course(self):
        switch_modules(choices={"dues": False})
        is_recorded = self.course_page("add").form("fee").values["records_fees"] != ["False"]
        self.unrecorded.append(self.new_place(build_trainings.course(fee=FEE, records_fees=is_recorded), 0))
        switch_modules(choices={"dues": True})

    @action(weight=3)
    def start_recording_fees(self):
        place = self.pick(self.unrecorded)
        self.send(
            self.staff_page("admin:dues_course", place.course.pk).form(button="records_fees"), {"records_fees": "yes"}
        )
        self.unrecorded.remove(place)
        place.fee = FEE

    @action(weight=5)
    def pay_too_much(self):
        firm, account = self.pick_account(lambda _firm, _one: True)
        owed = max(account.balance, 0)
        self.add_line(account, Line(owed + 700, self.overpay(firm, account, owed + 700)))

    @action(weight=3)
    def pay_on_the_waiting_list(self):
        course = build_trainings.course(fee=FEE, seats=1)
        self.new_place(course, FEE)
        place = self.new_place(course, 0)
        self.add_line(place, Line(FEE, self.overpay(None, place, FEE)))
        if self.chance(0.5):
            places.promote(enrolment=self.enrolment_of(place), by=self.facilitator, adds_place=True)
            place.fee = FEE

    @action(weight=4)
    def withdraw_after_a_session(self):
        course, is_present = build_trainings.course(fee=FEE, days=(0, 1)), self.chance(0.7)
        place = self.new_place(course, FEE if is_present else 0)
        enrolment = self.enrolment_of(place)
        record_attendance(session=course.sessions.first(), marks={enrolment.pk: is_present}, by=self.facilitator)
        self.send(self.course_page("desk", course.pk).form(button=("act", "withdraw")), {"act": "withdraw"})
        if self.chance(0.3):
            self.send(
                self.course_page("desk", course.pk).form(button=("act", "restore")),
                {"act": "restore", "why": "A mistake"},
            )
            place.fee = FEE
            self.reach("a withdrawal was undone")

    @action(weight=3)
    def erase_a_learner(self):
        place = self.pick(
            [one for one in self.places if one.lines and one.course in self.course_fees and not one.is_erased]
        )
        learner, place.fee = self.enrolment_of(place).learner, 0
        page = self.browser(self.administrator).open(url("admin:trainings_learner_erase", learner.pk))
        assert (f"Refund due: {rial(place.refund_due)}" in page.text) == bool(place.refund_due)
        page.form("name").submit({"name": learner.full_name}).accepted()
        place.email, place.is_erased = Learner.objects.get(pk=learner.pk).email, True
        text = self.account_page(None, place).text
        assert not any(line.is_waiver and line.reference in text for line in place.lines)

    @action(weight=3)
    def add_an_earlier_member(self):
        self.require(len(self.firms) < MOST_FIRMS)
        name, since = self.unique("Firm"), self.today - dt.timedelta(days=self.pick([40, 900]))
        values = {"name": name, "legal_kind": "guild", "licence_number": 7_000_000 + self.serial, "guild": "IT"}
        values |= {"city": "اهواز", "size": "", "contact_phone": "06133330001", "is_different": "on"}
        self.send(self.staff_page("admin:members_firm_add").form("joined_on"), values | {"joined_on": since})
        row, person = Firm.objects.get(name=name), build.user(email=f"{self.unique('mail')}@example.org")
        build_firms.representative(row, person)
        self.firms.append(Member(row, [person], periods=[(since, dt.date.max)]))
        self.advance(days=1)

    @invariant(every=1)
    def public_sums_omit_refunds_due(self):
        published = PublishedPayment.objects.aggregate(total=Sum("amount", default=0))["total"]
        income = sum(one.paid - one.refund_due for firm in self.firms for one in firm.accounts.values())
        assert published + sum(row.change for row in unpublished()) == income

    @invariant(every=10)
    def the_treasurer_is_told_what_is_left_out(self):
        self.require(any(one.fee or one.lines for one in self.places))
        assert "Course fees are left out" in self.new_browser(self.treasurer).open(url("admin:dues_refunds")).text

    @invariant(every=5)
    def receipts_name_later_refunds(self):
        account, refund = self.pick(
            [
                (one, line)
                for _firm, one in self.all_accounts()
                for line in one.lines
                if line.amount < 0 and not line.is_transfer
            ]
        )
        payment = self.pick(
            [one for one in account.lines if one.amount > 0 and one.pk < refund.pk and not one.is_waiver]
        )
        page = self.new_browser(self.secretary).open(url("dues:receipt", payment.pk))
        assert f"Refunded since {rial(-refund.amount)}" in page.text

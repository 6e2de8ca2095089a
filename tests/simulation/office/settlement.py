"""Sums that pay several debts, credit, and the ways back for fees and courses, against the simulation's ledger."""

from dues.models import FeeSchedule, Payment, Receipt
from persian.jalali import year_bounds
from tests.simulation.machine import action
from tests.simulation.office.debts import FEE, Debts
from tests.simulation.office.dues import Line
from tests.simulation.office.money import Place
from tests.trainings import build_trainings
from trainings.services import certificates, courses, places
from trainings.services.attendance import record_attendance

WHY = {"why": "A mistake"}


class Settlement(Debts):
    follow_ups = Debts.follow_ups | {
        "pay_too_much": ("use_credit",),
        "pay_one_sum": ("reverse", "withdraw"),
        "use_credit": ("reverse", "refund"),
    }

    def other_debts(self, firm, account):
        """The same course first, then the oldest."""

        def order(one):
            if not isinstance(one, Place):
                return True, year_bounds(one.year)[0]
            is_other = one.course != getattr(account, "course", None)
            return is_other, one.course.starts_on, one.course.pk, self.enrolment_of(one).number

        own = [one for payer, one in self.all_accounts() if payer is firm and one is not account]
        return sorted((one for one in own if one.balance > 0), key=order)

    def pick_with_debts(self, condition):
        pairs = [(firm, one) for firm, one in self.all_accounts() if firm and condition(one)]
        firm, account = self.pick([pair for pair in pairs if self.other_debts(*pair)])
        return firm, account, self.other_debts(firm, account)

    def spread(self, amount, debts):
        parts = {}
        for one in debts:
            if part := min(amount - sum(parts.values()), one.balance):
                parts[one] = part
        return parts

    def add_parts(self, parts, reference, **facts):
        rows = list(Payment.objects.order_by("-pk")[: len(parts)])
        for (one, amount), row in zip(parts.items(), reversed(rows), strict=True):
            one.lines.append(Line(amount, reference, row.pk, **facts))

    @action(weight=10)
    def pay_one_sum(self):
        firm, account, debts = self.pick_with_debts(lambda one: one.balance > 0)
        amount = account.balance + self.part_of(sum(one.balance for one in debts))
        self.add_parts(self.spread(amount, [account, *debts]), self.overpay(firm, account, amount, choice=0))

    @action(weight=10)
    def use_credit(self):
        firm, account, debts = self.pick_with_debts(lambda one: one.refund_due)
        parts = self.spread(account.refund_due, debts)
        self.act(firm, account, "credit").accepted()
        self.add_parts({account: -sum(parts.values())} | parts, self.unique("credit"), is_transfer=True)

    @action(weight=1)
    def delete_yearly_fee(self):
        year = self.pick(self.fees)
        form = self.staff_page("admin:dues_feeschedule_mistake", FeeSchedule.objects.get(year=year).pk).find_form("why")
        money = Payment.objects.filter(is_waiver=False), Receipt.objects.all()
        assert bool(form) != any(rows.filter(charge__schedule__year=year).exists() for rows in money)
        if form:
            self.send(form, WHY)
            del self.fees[year]
            for firm in self.firms:
                firm.accounts.pop(year, None)
            for key in [key for key in self.reminders if key[1] == year]:
                del self.reminders[key]

    @action(weight=1)
    def delete_course(self):
        course = self.pick(self.course_fees)
        form = self.course_page("mistake", course.pk).find_form("why")
        assert bool(form) != Payment.objects.filter(enrolment__course=course, is_waiver=False).exists()
        if form:
            self.send(form, WHY)
            self.places = [one for one in self.places if one.course != course]
            del self.course_fees[course]
            self.announce_course()

    @action(weight=2)
    def leave_before_attendance_is_entered(self):
        place, answer = self.new_place(build_trainings.course(fee=FEE, days=(-1, 5)), FEE), self.pick(["yes", "no"])
        row = places.withdraw(enrolment=self.enrolment_of(place))
        self.course_fees_equal_the_ledger()
        self.send(self.course_page("fee", row.course_id, row.number).form("why"), WHY | {"stands": answer})
        place.fee = FEE if answer == "yes" else 0

    @action(weight=1)
    def undo_a_promotion(self):
        course = build_trainings.course(fee=FEE, seats=1)
        self.new_place(course, FEE)
        row = places.promote(enrolment=self.enrolment_of(self.new_place(course, 0)), by=self.secretary, adds_place=True)
        self.send(self.course_page("demote", course.pk, row.number).form("why"), WHY | {"removes_place": "on"})

    @action(weight=2)
    def reopen_a_certified_course(self):
        course, by = build_trainings.course(fee=FEE, days=(-1,)), self.secretary
        row = self.enrolment_of(self.new_place(course, FEE))
        record_attendance(session=course.sessions.get(), marks={row.pk: True}, by=by)
        courses.close_course(course=course, by=by)
        certificate = certificates.issue_certificate(enrolment=row, by=by)
        if self.chance(0.5):
            certificates.revoke_certificate(certificate=certificate, by=by, **WHY)
            self.send(self.staff_page("admin:trainings_certificate_reinstate", certificate.pk).form("why"), WHY)
        self.send(self.course_page("reopen", course.pk).form("why"), WHY)
        if self.chance(0.5):
            courses.close_course(course=course, by=by)
        assert row.certificates.valid().get() == certificate

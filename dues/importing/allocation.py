"""What a transfer pays first: the years that the file names, else the one debt that it equals, else the oldest."""

import datetime as dt
import re
from collections import defaultdict

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from core import modules
from dues.domain.balances import Account, accounts_of, course_accounts
from dues.models import Charge, Receipt
from dues.services.bulk import new_entries
from dues.services.duplicates import entry_of
from dues.services.payments import check_payment, earliest_payment_day
from dues.services.surplus import Split, proposed_split, split_advice, split_labels, split_over, splits_by_rule
from filing.same_payment import Entry, Ledger
from members.domain.matching import match_key
from members.models import Firm
from persian.digits import localised
from persian.numbers import rial
from persian.text import search_key
from spreadsheets.importing.spec import Missing
from spreadsheets.payments.duplicates import IMPORT, SKIP, Transfer
from spreadsheets.payments.records import IMPLAUSIBLE
from spreadsheets.payments.remarks import COURSE
from spreadsheets.payments.statement import Statement
from spreadsheets.reading.columns import question_key
from trainings.models import Enrolment

DUES = re.compile("عضویت|معوق|dues|membership")
NAMES_COURSE = re.compile(rf"\b(?!دوره (?:عضویت|مالی|1[34]\d\d))(?:{COURSE})")
LONG_AGO = dt.timedelta(days=365)  # such a course's fee was probably paid without being recorded
ALL_COURSES = "courses"


def year_of(account: Account) -> int:
    return int(account.subject.schedule.year)


def listed(years: list[int]) -> str:
    return _(", ").join(map(localised, years))


class Debts:
    """Every member's dues, oldest first, and course fees. ``left``: what each still takes after the rows so far.

    ``splits``: what the user chose for transfers above the debt.
    """

    def __init__(self, user: User) -> None:
        charges = Charge.objects.filter(merged_into=None).select_related("schedule__network", "firm")
        self.accounts = accounts_of(list(charges.order_by("firm__sort_text", "firm", "schedule__year")))
        courses = course_accounts(Enrolment.objects.exclude(firm=None).order_by("pk"))
        self.left = {account.subject: account.outstanding for account in (*self.accounts, *courses)}
        self.balances = {account.subject: account.balance for account in (*self.accounts, *courses)}
        self.dues: dict[Firm, list[Account]] = defaultdict(list)
        self.courses: dict[Firm, list[Account]] = defaultdict(list)
        self.splits: dict[Transfer, Split] = {}
        self.receipts: dict[int, list[Entry]] = defaultdict(list)
        for account in self.accounts:
            self.dues[account.subject.firm].append(account)
        for account in courses:
            self.courses[account.subject.firm].append(account)
        for receipt in Receipt.objects.pending().select_related("charge__schedule").order_by("pk"):
            self.receipts[receipt.charge.firm_id].append(entry_of(receipt, receipt.charge))
        self.sees_courses = user.has_perm("trainings.view_enrolment") and modules.allows("urls", "admin:dues_enrolment")

    def allocate(self, transfer: Transfer, statement: Statement) -> None:
        """Fill ``transfer.payments``, unless it is skipped or asked about. Raises ValidationError if it cannot fit."""
        accounts = self.other_purpose(transfer, statement)
        if accounts is None:
            accounts = self.dues_for(transfer, statement)
        entry = transfer.entry
        split = self.split(transfer, accounts) if accounts else None
        if split is None:
            return
        own = {one.subject: one for one in (*self.dues[transfer.payer], *self.courses[transfer.payer])}
        for subject, part in split.amounts.items():
            check_payment(own[subject], amount=part, paid_on=entry.paid_on, allows_surplus=bool(split.surplus))
        transfer.payments += new_entries(split.amounts.items(), paid_on=entry.paid_on, reference=entry.reference)
        if split.surplus:
            self.splits[transfer] = split
        for subject, part in split.parts.items():
            self.left[subject] -= part
        is_tiny = any(entry.amount * IMPLAUSIBLE <= account.fee for account in accounts)
        if is_tiny and self.left[accounts[0].subject]:
            transfer.line.warn(_("The amount is a thousandth of the fee or less. Check the unit."))

    def split(self, transfer: Transfer, accounts: list[Account]) -> Split | None:
        """None if it is skipped or asked about. A surplus may be a mistake of unit, so it has no answer for all."""
        entry = transfer.entry
        left = {account.subject: self.left[account.subject] for account in accounts}
        named = [row for row in left if isinstance(row, Enrolment) or row.schedule.year in transfer.years]
        own = {row: left[row] for row in named or [accounts[0].subject]}
        if entry.amount <= sum(own.values()):
            return split_over(entry.amount, own)
        check_payment(accounts[0], amount=entry.amount, paid_on=entry.paid_on, allows_surplus=True)
        owed = {one.subject: self.left[one.subject] for one in self.dues[transfer.payer] + self.courses[transfer.payer]}
        splits = splits_by_rule(entry.amount, entry.paid_on, own, owed)
        proposed = proposed_split(splits)
        result = next(iter(splits.values()))
        if proposed and result.parts.keys() <= left.keys():  # only dues, which the preview shows
            return result
        text = _("“%(member)s” paid %(amount)s, but owes only %(balance)s after the other rows.")
        text %= {"member": transfer.payer, "amount": rial(entry.amount), "balance": rial(entry.amount - result.surplus)}
        hint = split_advice(splits) if proposed else f"{text} {split_advice(splits)}"
        choices = split_labels(splits, names_learners=self.sees_courses) | {SKIP: _("Skip it")}
        answer = transfer.line.decide("surplus", str(transfer), choices, hint, proposed=proposed)
        if answer == SKIP:
            transfer.line.skip(_("You chose to skip it."))
        return splits.get(answer)

    def total(self, accounts: list[Account]) -> int:
        return sum(self.left[account.subject] for account in accounts)

    def other_purpose(self, transfer: Transfer, statement: Statement) -> list[Account] | None:
        """None for dues. If it could be something else, the course fees that the user chose; empty to skip it."""
        line = transfer.line
        amount = transfer.entry.amount
        text = statement.description(line)
        key = search_key(text)
        own_name = match_key(transfer.payer.name)
        is_dues = DUES.search(key) or line.has("year") or DUES.search(search_key(statement.head))
        above = "" if DUES.search(key) else search_key(" ".join([statement.head, *statement.texts_above(line)]))
        names_other = any(match_key(word) not in own_name for word in NAMES_COURSE.findall(f"{key} {above}"))
        unpaid = [account for account in self.courses[transfer.payer] if self.left[account.subject]]
        fees = [self.left[account.subject] for account in unpaid]
        equals_fees = amount == sum(fees) or any(amount % fee == 0 and amount <= fee * fees.count(fee) for fee in fees)
        fits_only_fees = self.total(self.dues[transfer.payer]) < amount <= sum(fees)
        if not names_other and (is_dues or not (equals_fees or fits_only_fees)):
            return None
        offered = self.course_choices(unpaid or self.courses[transfer.payer], amount) if self.sees_courses else {}
        choices = {IMPORT: _("Dues"), **{pk: one[0] for pk, one in offered.items()}, SKIP: _("Not dues: skip it")}
        hint = _("This could be a course fee or another payment. What is it for?")
        day = transfer.entry.paid_on
        are_old = all(day - (account.subject.course.starts_on or day) > LONG_AGO for account in unpaid)
        proposed = IMPORT if are_old and not (names_other or fits_only_fees) else ""
        answer = line.decide("purpose", str(transfer), choices, f"{hint} {text[:200]}".strip(), proposed=proposed)
        if answer == SKIP:
            line.skip(_("You chose to skip it."))
        return None if answer == IMPORT else offered[answer][1] if answer in offered else []

    def course_choices(self, unpaid: list[Account], amount: int) -> dict[str, tuple[str, list[Account]]]:
        text = _("Course fee: %(learner)s, %(course)s")
        choices = {
            str(one.subject.pk): (text % {"learner": one.subject.learner, "course": one.subject.course}, [one])
            for one in unpaid
        }
        if len(unpaid) > 1 and amount <= self.total(unpaid):
            choices[ALL_COURSES] = (_("The member’s course fees, oldest first"), unpaid)
        return choices

    def dues_for(self, transfer: Transfer, statement: Statement) -> list[Account]:
        """The accounts in the order in which they are paid."""
        entry = transfer.entry
        accounts = self.dues[transfer.payer]
        if transfer.years and not set(transfer.years) & set(map(year_of, accounts)):
            raise ValidationError(
                {"year": _("This member has no dues for %(year)s.") % {"year": listed(transfer.years)}}
            )
        unpaid = [account for account in accounts if self.left[account.subject]]
        begun = [one for one in unpaid if earliest_payment_day(one.subject) <= entry.paid_on]
        unpaid = begun if begun and not transfer.years else unpaid
        if entry.amount > self.total(unpaid):
            named = [account for account in accounts if year_of(account) in transfer.years]
            current = [one for one in accounts if one.subject.schedule.starts_on <= entry.paid_on]
            return named or unpaid or (current or accounts)[-1:]
        years = transfer.years or self.years_of_receipt(transfer) or years_of_title(statement, unpaid)
        named = [account for account in unpaid if not years or year_of(account) in years]
        if entry.amount > self.total(named) and not self.may_overflow(transfer, years, self.total(named)):
            return []
        equal = [account for account in named if self.left[account.subject] == entry.amount]
        return equal if len(equal) == 1 else named + [account for account in unpaid if account not in named]

    def years_of_receipt(self, transfer: Transfer) -> list[int]:
        """The member may have said which year it is for, in a receipt that awaits confirmation."""
        match = Ledger(self.receipts[transfer.payer.pk]).find(transfer.entry)
        is_equal = match and sum(part.amount for part in match.parts) == transfer.entry.amount
        return [part.row.charge.schedule.year for part in match.parts] if match and is_equal else []

    @staticmethod
    def may_overflow(transfer: Transfer, years: list[int], balance: int) -> bool:
        return transfer.is_wanted(
            "rest",
            _("Only %(balance)s is owed for %(year)s.") % {"balance": rial(balance), "year": listed(years)},
            skip=_("Skip it"),
            keep=_("Use the rest for other years, oldest first"),
            for_all=_("All payments above their year’s balance that you leave unanswered"),
        )


def years_of_title(statement: Statement, unpaid: list[Account]) -> list[int]:
    """A year in a title may be the year of the dues or only of the list. It is asked if it makes a difference."""
    years = statement.mentioned_years
    if not years or all(year_of(account) in years for account in unpaid):
        return []
    key = question_key("year", statement.sheet.name)
    words = {"year": listed(years)}
    choices = {"named": _("Dues for %(year)s") % words, "any": _("The debt that equals the amount, else the oldest")}
    if statement.answers.values.get(key) not in choices:
        title = _("The title or sheet name mentions %(year)s. What are these payments for?") % words
        statement.checked.ask(Missing(key, title, tuple(choices.items())))
    return years if statement.answers.values.get(key) == "named" else []

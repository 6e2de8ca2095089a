"""What a transfer pays first: the years that the file names, else the one debt that it equals, else the oldest."""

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
from spreadsheets.payments.remarks import COURSE
from spreadsheets.payments.statement import Statement
from spreadsheets.payments.transfers import IMPORT, SKIP, Transfer
from spreadsheets.reading.columns import question_key
from trainings.models import Enrolment

DUES = re.compile("عضویت|معوق|dues|membership")
NAMES_COURSE = re.compile(rf"\b(?!دوره (?:عضویت|مالی|1[34]\d\d))(?:{COURSE})")
ALL_COURSES = "courses"


def year_of(account: Account) -> int:
    return int(account.subject.schedule.year)


def filter_by_years(accounts: list[Account], years: list[int]) -> list[Account]:
    return [account for account in accounts if year_of(account) in years]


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
        return splits.get(transfer.ask("surplus", choices, hint))

    def total(self, accounts: list[Account]) -> int:
        return sum(self.left[account.subject] for account in accounts)

    def filter_unpaid(self, accounts: list[Account]) -> list[Account]:
        return [account for account in accounts if self.left[account.subject]]

    def other_purpose(self, transfer: Transfer, statement: Statement) -> list[Account] | None:
        """None for dues. If it could be something else, the course fees that the user chose; empty to skip it."""
        amount = transfer.entry.amount
        description = statement.description(transfer.line)
        key = search_key(description)
        if is_described_as_course(transfer, statement, key):
            return self.ask_purpose(transfer, description)
        is_described_as_dues = DUES.search(key) or transfer.line.has("year") or DUES.search(search_key(statement.head))
        if is_described_as_dues:
            return None
        unpaid_courses = self.filter_unpaid(self.courses[transfer.payer])
        fees = [self.left[account.subject] for account in unpaid_courses]
        fits_only_fees = self.total(self.dues[transfer.payer]) < amount <= sum(fees)
        if fits_only_fees or is_sum_of_fees(amount, fees):
            return self.ask_purpose(transfer, description)
        return None

    def ask_purpose(self, transfer: Transfer, description: str) -> list[Account] | None:
        """Return the course fees that the user chose, None for dues, or an empty list if skipped or unanswered."""
        offered = {}
        if self.sees_courses:
            courses = self.courses[transfer.payer]
            offered = self.course_choices(self.filter_unpaid(courses) or courses, transfer.entry.amount)
        labels = {key: label for key, (label, _accounts) in offered.items()}
        choices = {IMPORT: _("Dues"), **labels, SKIP: _("Not dues: skip it")}
        question = _("This could be a course fee or another payment. What is it for?")
        hint = f"{question} {description[:200]}".strip()
        answer = transfer.ask("purpose", choices, hint, for_all=_("All possible course fees that you leave unanswered"))
        if answer == IMPORT:
            return None
        if answer in offered:
            _label, accounts = offered[answer]
            return accounts
        return []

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
        amount = transfer.entry.amount
        if transfer.years and not filter_by_years(self.dues[transfer.payer], transfer.years):
            raise ValidationError(
                {"year": _("This member has no dues for %(year)s.") % {"year": listed(transfer.years)}}
            )
        unpaid = self.find_payable_dues(transfer)
        if amount > self.total(unpaid):
            return self.choose_overpaid_dues(transfer, unpaid)
        years = transfer.years or self.years_of_receipt(transfer) or years_of_title(statement, unpaid)
        preferred = filter_by_years(unpaid, years) if years else unpaid
        balance = self.total(preferred)
        if amount > balance and not self.may_overflow(transfer, years, balance):
            return []
        return self.order_dues(amount, preferred, unpaid)

    def find_payable_dues(self, transfer: Transfer) -> list[Account]:
        """Return the payer's unpaid dues, without the years that were too far ahead to be paid on the transfer's day.

        Those years stay if the transfer names any year, or if nothing else is unpaid.
        """
        unpaid = self.filter_unpaid(self.dues[transfer.payer])
        if transfer.years:
            return unpaid
        payable = [account for account in unpaid if earliest_payment_day(account.subject) <= transfer.entry.paid_on]
        return payable or unpaid

    def choose_overpaid_dues(self, transfer: Transfer, unpaid: list[Account]) -> list[Account]:
        """Return the accounts for a transfer above the debt: the named years, else the unpaid ones, else the latest."""
        accounts = self.dues[transfer.payer]
        if named := filter_by_years(accounts, transfer.years):
            return named
        if unpaid:
            return unpaid
        begun = [account for account in accounts if account.subject.schedule.starts_on <= transfer.entry.paid_on]
        return (begun or accounts)[-1:]

    def order_dues(self, amount: int, preferred: list[Account], unpaid: list[Account]) -> list[Account]:
        """Put the preferred debts before the other unpaid ones. If just one of them equals the amount, pay only it."""
        equal = [account for account in preferred if self.left[account.subject] == amount]
        if len(equal) == 1:
            return equal
        return preferred + [account for account in unpaid if account not in preferred]

    def years_of_receipt(self, transfer: Transfer) -> list[int]:
        """The member may have said which year it is for, in a receipt that awaits confirmation."""
        match = Ledger(self.receipts[transfer.payer.pk]).find(transfer.entry)
        is_equal = match and sum(part.amount for part in match.parts) == transfer.entry.amount
        return [part.row.charge.schedule.year for part in match.parts] if match and is_equal else []

    @staticmethod
    def may_overflow(transfer: Transfer, years: list[int], balance: int) -> bool:
        choices = {SKIP: _("Skip it"), IMPORT: _("Use the rest for other years, oldest first")}
        hint = _("Only %(balance)s is owed for %(year)s.") % {"balance": rial(balance), "year": listed(years)}
        for_all = _("All payments above their year’s balance that you leave unanswered")
        return transfer.ask("rest", choices, hint, for_all=for_all) == IMPORT


def is_described_as_course(transfer: Transfer, statement: Statement, description_key: str) -> bool:
    """Whether a row's description mentions a course. The headings above count too, unless the row mentions dues."""
    headings = ""
    if not DUES.search(description_key):
        headings = search_key(" ".join([statement.head, *statement.texts_above(transfer.line)]))
    course_words = NAMES_COURSE.findall(f"{description_key} {headings}")
    # A bank's description repeats the payer's name, which may itself contain such a word.
    payer_name = match_key(transfer.payer.name)
    return any(match_key(word) not in payer_name for word in course_words)


def is_sum_of_fees(amount: int, fees: list[int]) -> bool:
    """Whether the amount pays exactly all the fees, one of them, or several equal ones."""
    if amount == sum(fees):
        return True
    return any(amount % fee == 0 and amount <= fee * fees.count(fee) for fee in fees)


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

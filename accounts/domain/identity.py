"""Decide whether an account is that of a named person. An office's email or mobile passes to a successor.

These errors describe an account. Show them only to staff, in that account's session, or to somebody who has just
verified the address.
"""

from dataclasses import dataclass
from enum import StrEnum

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.domain.access import can_open_admin
from accounts.models import User
from accounts.registries import affiliations
from persian.direction import isolate

FIELD = "same_person"


class Answer(StrEnum):
    YES = "yes"
    NO = "no"
    WRONG_ADDRESS = "wrong"


@dataclass(frozen=True)
class Question:
    """Asks whether this is the same person. ``address`` is the one that "No" takes off the account, if any."""

    user: User
    address: str = ""
    for_staff: bool = False

    def value(self, answer: Answer) -> str:
        """The form value of an answer, which holds for this account and this address only."""
        return f"{answer}:{self.user.pk}:{self.address}"

    def read(self, value: str) -> Answer | None:
        return next((answer for answer in Answer if self.value(answer) == value), None)

    @property
    def text(self) -> str:
        """Says what the account has left, because a successor may have put their own name on it."""
        left = affiliations.ended(self.user)
        if left:
            text = _("This is the account of “%(name)s”, which has previously left: %(left)s.")
        else:
            text = _("This is the account of “%(name)s”.")
        sentences = [text % {"name": isolate(self.user), "left": join_names(left)}]
        if self.user.former_names:
            sentences.append(_("Its former names: %(names)s.") % {"names": join_names(self.user.former_names)})
        return " ".join(sentences)

    @property
    def choices(self) -> list[tuple[str, str]]:
        yes = (
            _("Yes. This account has always been this person’s.")
            if self.for_staff
            else _("Yes. It has always been mine.")
        )
        labels = {Answer.YES: yes, Answer.NO: self.describe_no()}
        if self.for_staff and self.address:
            labels[Answer.WRONG_ADDRESS] = _("The address is wrong")
        return [(self.value(answer), label) for answer, label in labels.items()]

    def describe_no(self) -> str:
        if not self.address:
            return _("No, this is someone else.") if self.for_staff else _("No, I am someone else. Sign me out.")
        if self.user.email and self.user.mobile:
            text = _("No. Remove this email or number from the account of “%(name)s”, and open a new account with it.")
        else:
            text = _("No. Close the account of “%(name)s”, and open a new account with this email or number.")
        return text % {"name": isolate(self.user)}

    def error(self, message: str, code: str) -> ValidationError:
        return ValidationError({FIELD: QuestionError(self, message, code)})

    def resolve(self, full_name: str, value: str) -> Answer:
        """Raises the question if it is unanswered, and the account has or had another name, or has left something."""
        if answer := self.read(value):
            return answer
        if self.user.is_named(full_name) and not self.user.former_names and not affiliations.ended(self.user):
            return Answer.YES
        raise self.error(_("Choose an answer to continue."), "unanswered")


class QuestionError(ValidationError):
    """Makes a ``SamePersonForm`` show the question."""

    def __init__(self, question: Question, message: str, code: str) -> None:
        super().__init__(message, code=code)
        self.question = question


def find_account(address: str, full_name: str, same_person: str, *, for_staff: bool) -> User | None:
    """This person's account, or None if they need a new one. Changes nothing. Raises ValidationError."""
    return check_holder(User.objects.find(address), address, full_name, same_person, for_staff=for_staff)


def check_holder(user: User | None, address: str, full_name: str, same_person: str, *, for_staff: bool) -> User | None:
    """``find_account()`` for a caller that has already loaded the account with this address."""
    if user is None:
        return None
    refuse_closed(user, for_staff=for_staff)
    question = Question(user, address, for_staff)
    answer = question.resolve(full_name, same_person)
    if answer == Answer.YES:
        return user
    if answer == Answer.WRONG_ADDRESS:
        raise question.error(_("Nothing was changed. Correct the email or mobile number."), "wrong_address")
    refuse_in_use(question)
    return None


def require_same_person(user: User, full_name: str, same_person: str) -> None:
    """For staff who rename a particular account or give it access. Raises ValidationError."""
    question = Question(user, for_staff=True)
    if question.resolve(full_name, same_person) != Answer.YES:
        text = _(
            "Each person needs their own account: choose theirs, or add it under “Users”. If this account’s email or "
            "number has passed to them, first follow “When someone leaves” in Help."
        )
        raise question.error(text, "other_person")


def refuse_closed(user: User | None, *, for_staff: bool) -> None:
    if user is None or user.is_active:
        return
    if for_staff:
        text = _(
            "This email or number is on the closed account of “%(name)s”. Under “Users”, an administrator can reopen "
            "that account, or delete the email or number from it if someone else has it now."
        ) % {"name": isolate(user)}
    else:
        text = _(
            "This email or number is on a closed account. Ask the secretariat to reopen that account, or to delete the "
            "email or number from it. Then try again."
        )
    raise ValidationError(text, code="closed_account")


def refuse_in_use(question: Question) -> None:
    """Only staff learn what the account still has access to."""
    places = affiliations.current(question.user)
    if can_open_admin(question.user):
        places.append(_("the admin"))
    if not places:
        return
    if question.for_staff:
        text = _(
            "That account keeps its email or number, because it still has access to: %(places)s. End that access "
            "first, or have an administrator change the account’s contact details under “Users”."
        ) % {"places": join_names(places)}
    else:
        text = _(
            "That account keeps its email or number, because it is still in use. Ask the secretariat to end its "
            "access or change its contact details. Then try again."
        )
    raise question.error(text, "in_use")


def join_names(names: list[str]) -> str:
    return _(", ").join(map(isolate, names))

"""Find whose address it is when a different name was typed with it.

Each function returns that person's name, or "" if there is nothing to ask. Show it only to whoever proved the address.
"""

from accounts.models import User, canonical
from accounts.services import confirmed_addresses
from persian.names import is_same_name
from trainings.models import Application, EnrolmentRequest, Learner
from trainings.services.learners import find_learner_row


def find_other_learner(asked: EnrolmentRequest, user: User | None = None) -> str:
    """The learner whom ``complete_request`` would enrol. Before a first enrolment, the account with the address."""
    learner = find_learner_row(full_name=asked.full_name, contact=asked.contact, user=user, firm=None)
    return _other_name(learner or user or _find_account(asked.contact), asked.full_name)


def find_other_applicant(application: Application) -> str:
    """The applicant under whom it would be filed, or else the learner whose courses it would show."""
    earlier = application.vacancy.applications.originals().filter(contact=application.contact).first()
    name = _other_name(earlier, application.full_name)
    if name or not application.shows_courses:
        return name
    return _other_name(Learner.objects.filter(**canonical(application.contact)).first(), application.full_name)


def _find_account(contact: str) -> User | None:
    user: User | None = User.objects.find(contact)
    return user if user and contact in confirmed_addresses(user) else None


def _other_name(holder: Application | Learner | User | None, typed: str) -> str:
    return holder.full_name if holder and not is_same_name(holder.full_name, typed) else ""

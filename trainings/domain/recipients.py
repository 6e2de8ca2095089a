"""Who is notified about a place in a course or about a vacancy. A firm's people come from
``members.domain.recipients``.
"""

from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet

from accounts.models import User
from members.domain.recipients import Recipient, Topic, recipients_of
from members.models import Firm
from post.outcome import can_reach
from trainings.models import Enrolment, Learner, Vacancy


def recipient_at(user: User | None, name: str, addresses: Iterable[str | None], language: str) -> list[Recipient]:
    """One recipient, or none if no address is usable."""
    usable = [address for address in addresses if address and can_reach(address)]
    email, mobile = (next((one for one in usable if ("@" in one) == is_email), "") for is_email in (True, False))
    return [Recipient(user, name, email, mobile, language)] if usable else []


def as_recipients(users: Iterable[User]) -> list[Recipient]:
    return [
        one for user in users for one in recipient_at(user, user.full_name, (user.email, user.mobile), user.language)
    ]


def told_of_place(enrolment: Enrolment, topic: Topic = Topic.JOBS) -> list[Recipient]:
    """The learner. For one without an address: the firm that enrolled them, else the member of staff who did.

    Nobody for a learner who is known only by name, so that pages list them as not told.
    """
    learner = enrolment.learner
    by = enrolment.enrolled_by
    if learner.is_removed or enrolment.course.is_retrospective:
        return []
    if addresses := learner.addresses:
        return recipient_at(None, learner.full_name, addresses, learner.language)
    if not (enrolment.firm_id or learner.added_by_firm_id or learner.user_id):
        return []
    if enrolment.door == Enrolment.Door.FIRM and enrolment.firm:
        people = recipients_of(enrolment.firm, topic, acted=[by], members_only=False)
        return sorted(people, key=lambda person: person.user != by)
    return as_recipients([by] if by and by.is_active and by.is_staff else [])


def unreachable_among(enrolments: QuerySet[Enrolment]) -> list[Enrolment]:
    """The enrolments about which nobody can be notified."""
    rows = enrolments.select_related("course", "learner__user", "firm", "enrolled_by")
    return [row for row in rows if not told_of_place(row)]


def acting_for(learner: Learner) -> list[Any]:
    """Who may open a learner's own page by a link: the learner, or whoever is notified in their place."""
    if addresses := learner.addresses:
        return list(addresses)
    enrolments = learner.enrolments.select_related("course", "learner", "firm", "enrolled_by")
    return [person for enrolment in enrolments for person in told_of_place(enrolment, Topic.MEMBERSHIP)]


def employers_of(vacancy: Vacancy, topic: Topic = Topic.JOBS) -> list[Recipient]:
    """The people of the firm or institution that offers it. Nobody while the firm is not an active member."""
    if vacancy.firm:
        if vacancy.firm.state != Firm.State.ACTIVE:
            return []
        return recipients_of(vacancy.firm, topic, acted=[vacancy.posted_by_id])
    agents = vacancy.institution.agents.current().values("user")
    return as_recipients(User.objects.filter(pk__in=agents, is_active=True).order_by("pk"))

"""Who is involved in a request today: the buyer's people, and the firms that bid on it or asked about it."""

from collections.abc import Iterable

from django.db.models import Q

from accounts.models import User
from council.models import InstitutionAgent
from filing.models import StateChange
from market.models import AnswerPartner, Need, NeedAnswer, NeedQuestion
from market.models.need import POST
from members.domain.recipients import Audience, Recipient, Topic, audience_of, recipient_for
from members.models import Firm


def agents_of(institution: int) -> list[User]:
    rows = InstitutionAgent.objects.current().filter(institution=institution, user__is_active=True)
    return [row.user for row in rows.select_related("user")]


def buyer_people(need: Need) -> list[User]:
    """The buyer's agents; without any, whoever posted the request on its behalf, as long as they may."""
    return agents_of(need.institution_id) or ([need.posted_by] if need.posted_by.has_perm(POST) else [])


def buyer_contact(need: Need) -> User | None:
    """Whom the winner calls: whoever posted the request, unless they have left."""
    agents = agents_of(need.institution_id)
    return need.posted_by if need.posted_by in agents or need.posted_by.has_perm(POST) else next(iter(agents), None)


def as_recipients(users: Iterable[User]) -> list[Recipient]:
    """Those who can be reached."""
    people = [recipient_for(user) for user in users if user.is_active]
    return [person for person in people if person.address]


def involved_firms(need: Need) -> list[Firm]:
    """Bidders, their partners, and firms that asked a question. One query."""
    bids = need.answers.standing()
    partners = AnswerPartner.objects.filter(answer__in=bids.values("pk")).values("firm")
    found = Q(pk__in=bids.values("firm")) | Q(pk__in=partners) | Q(pk__in=need.questions.values("firm"))
    return list(Firm.objects.filter(found).order_by("pk"))


def audience_for(need: Need, firms: Iterable[Firm], *, members_only: bool = True) -> Audience:
    """The firms' recipients, including everybody who wrote, changed or confirmed a bid, or asked. Two queries."""
    labels = [model._meta.label_lower for model in (NeedAnswer, AnswerPartner, NeedQuestion)]
    entries = StateChange.objects.filter(model__in=labels, object_key__startswith=f"{need.number}/")
    authors = (
        entries.order_by().values_list("by", flat=True),
        need.answers.order_by().values_list("filed_by", flat=True),
        need.questions.order_by().values_list("asked_by", flat=True),
    )
    firms = list(firms)
    acted = set(authors[0].union(*authors[1:]).order_by())
    return audience_of(firms, Topic.MARKET, acted={firm.pk: acted for firm in firms}, members_only=members_only)

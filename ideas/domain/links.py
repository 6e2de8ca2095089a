"""Who may follow an idea and answer questions about it, and the link that lets them."""

import datetime as dt
from typing import Any

from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, Holder, PersonalLink
from accounts.registries.address_changes import AddressChange
from ideas.models import CODE_GROUPS, Idea, IdeaDraft
from members.domain.recipients import Topic, link_holders, recipients_of
from persian.codes import canonical_code
from persian.digits import sent_number


def submitters(idea: Any) -> list[Holder]:
    """Who speaks for the idea today: the people of its firm, or the person who submitted it."""
    if idea.firm_id:
        people = recipients_of(idea.firm, Topic.MEMBERSHIP, members_only=False)
        return [Holder(person.user, person.address) for person in people]
    if idea.is_removed or (idea.user and not idea.user.is_active):
        return []
    return [Holder(idea.user, idea.contact)]


def find_idea(key: str) -> Idea | None:
    rows = Idea.objects.select_related("call", "firm", "user", "decision", "agenda_item__meeting__year", "plan__year")
    return rows.filter(pk=sent_number(key)).first()


def idea_with_code(typed: str) -> Any:
    code = canonical_code(typed, CODE_GROUPS)
    return Idea.objects.filter(code=code).only("code", "firm", "user", "contact").first() if code else None


def claim_of_code(typed: str) -> Claim | None:
    """A tracking code identifies the one person it was sent to. A firm's code was sent to several, so names nobody."""
    idea = idea_with_code(typed)
    if idea is None:
        return None
    if idea.firm_id:
        return Claim(idea.key)
    return Claim(idea.key, user_id=idea.user_id) if idea.user_id else Claim(idea.key, address=idea.contact)


TRACK = PersonalLink(
    purpose="idea",
    lifetime=dt.timedelta(days=365),
    find=find_idea,
    holders=lambda idea: link_holders(idea.firm) if idea.firm_id else submitters(idea),
    legacy=claim_of_code,
    refusal=_("Only the submitter or the firm’s current representatives can track this idea."),
)


def token_for(idea: Any, person: Holder) -> str:
    """Somebody without an account gets the tracking code, which they can also type."""
    if idea.firm_id or idea.user_id:
        return TRACK.token(idea.key, user=person.user, address=person.address)
    return str(idea.code)


def follow_address(change: AddressChange) -> None:
    """The person's ideas now belong to the account, so a code in the old mailbox no longer opens them."""
    change.named(Idea.objects.filter(user=None, firm=None), "name").update(user=change.user)
    change.move_contact(Idea.objects.filter(user=change.user))
    change.move_contact(IdeaDraft.objects.filter(user=change.user))

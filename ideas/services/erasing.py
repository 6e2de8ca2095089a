"""Forgetting who had an idea: the idea stays, the person goes."""

from collections.abc import Collection, Iterator
from functools import partial

from django.conf import settings
from django.db import transaction
from django.db.models import Q
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.other_names import NamedRecord, is_among
from accounts.registries.personal_data import addresses_of, blank_letters, names_of
from filing.services import record_change
from ideas.models import Idea, IdeaDraft, removed_contact
from ideas.services.drafts import delete_attachments, delete_drafts
from ideas.services.states import lock_idea
from members.registries.personal_records import PersonalRecord, Producer, by_contact, describe
from persian.digits import localised
from post.models import Message, reference_to


@transaction.atomic
def erase_submitter(*, idea, by):
    """Replace the person by a number, for good: name, address, account, files, what was asked and answered.

    A firm's idea stays the firm's. Letters about it lose their text.
    """
    idea = lock_idea(idea)
    if idea.is_removed:
        return idea
    delete_own_drafts({idea.contact} - {""}, [submitter_name(idea)], idea.user_id)
    delete_attachments(idea.attachments.all())
    if not idea.firm_id:
        with translation.override(settings.LANGUAGE_CODE):
            idea.name = _("Removed person %(number)s") % {"number": localised(idea.pk)}
    idea.contact, idea.user, idea.is_named = removed_contact(idea.pk), None, bool(idea.firm_id and idea.is_named)
    idea.question = idea.answer = ""
    idea.save(update_fields=["name", "contact", "user", "is_named", "question", "answer"])
    blank_letters(Message.objects.filter(key__startswith=f"idea/{idea.pk}/"), to=idea.contact)
    record_change(idea, by=by, old="person", new="number")
    return idea


def erase_person(user):
    """What ``accounts.registries.personal_data`` calls for a user who is removed: also ideas that only bear their
    addresses.
    """
    addresses = addresses_of(user)
    delete_drafts(IdeaDraft.objects.filter(user=user, sent_at=None))
    delete_own_drafts(addresses, names_of(user), user.pk)
    for idea in Idea.objects.filter(Q(user=user) | Q(contact__in=addresses)).order_by("pk"):
        is_own = idea.user_id == user.pk or is_among(submitter_name(idea), names_of(user))
        if is_own:
            erase_submitter(idea=idea, by=None)


def delete_own_drafts(addresses: Collection[str], names: Collection[str], user_id: int | None) -> None:
    """Those at the addresses that were begun in this account, or bear one of the names or none."""
    drafts = IdeaDraft.objects.filter(contact__in=addresses)
    own = [
        draft.pk for draft in drafts if (user_id and draft.user_id == user_id) or is_among(draft.contact_name, names)
    ]
    delete_drafts(drafts.filter(pk__in=own))


def submitter_name(idea: Idea) -> str:
    """A firm's idea bears the firm's name, which says nothing about the person who sent it."""
    return "" if idea.firm_id else idea.name


def names_at(addresses: Collection[str], user: User | None) -> Iterator[NamedRecord]:
    """The account's own ideas and drafts are left out, because its erasure takes them under any name."""
    at_addresses = Q(contact__in=addresses) & (~Q(user=user) if user else Q())
    for idea in Idea.objects.filter(at_addresses):
        yield NamedRecord(submitter_name(idea), Q(about=reference_to(idea)))
    for draft in IdeaDraft.objects.filter(at_addresses):
        yield NamedRecord(draft.contact_name)


def addresses_of_ideas(user):
    """Where the person was written to about ideas of their account."""
    return set(Idea.objects.filter(user=user).values_list("contact", flat=True))


def producer_records(producer: Producer) -> Iterator[PersonalRecord]:
    own = Q(firm__in=producer.records) | Q(user__in=producer.accounts)
    for idea in Idea.objects.filter(own | Q(contact__in=producer.addresses)).order_by("pk"):
        is_own = idea.firm in producer.records or idea.user in producer.accounts
        is_linked = is_own or producer.is_verified(submitter_name(idea), idea.contact)
        yield PersonalRecord(idea, f"{idea.title} · {idea.name}", is_linked, partial(_erase_author, idea, producer))
    for draft in IdeaDraft.objects.filter(own):
        erase = partial(delete_drafts, IdeaDraft.objects.filter(pk=draft.pk))
        yield PersonalRecord(draft, describe("", draft.contact), is_linked=True, erase=erase)
    yield from by_contact(producer, IdeaDraft.objects.filter(sent_at=None).exclude(own), delete_drafts)


def _erase_author(idea: Idea, producer: Producer) -> None:
    """A producer's idea holds a copy of the name, which follows the erased record."""
    erased = erase_submitter(idea=idea, by=producer.by)
    if erased.firm in producer.records:
        Idea.objects.filter(pk=idea.pk).update(name=erased.firm.name, is_named=False)

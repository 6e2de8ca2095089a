"""Forgetting who had an idea: the idea stays, the person goes."""

from collections.abc import Collection, Iterator
from functools import partial

from django.conf import settings
from django.db import transaction
from django.db.models import Q
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.registries.other_names import is_among
from accounts.registries.personal_data import addresses_of, blank_letters, names_of
from filing.services import record_change
from ideas.models import Idea, IdeaDraft, removed_contact
from ideas.services.drafts import delete_attachments, delete_drafts
from ideas.services.states import lock_idea
from members.registries.personal_records import PersonalRecord, Producer, by_contact, describe
from persian.digits import localised
from post.models import Message


@transaction.atomic
def erase_submitter(*, idea, by):
    """Replace the person by a number, for good: name, address, account, files, what was asked and answered.

    A firm's idea stays the firm's. Letters about it lose their text.
    """
    idea = lock_idea(idea)
    if idea.is_removed:
        return idea
    delete_drafts(IdeaDraft.objects.filter(contact=idea.contact).exclude(contact=""))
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
    delete_drafts(IdeaDraft.objects.filter(Q(user=user) | Q(contact__in=addresses), sent_at=None))
    for idea in Idea.objects.filter(Q(user=user) | Q(contact__in=addresses)).order_by("pk"):
        is_own = idea.user_id == user.pk or is_among(submitter_name(idea), names_of(user))
        if is_own:
            erase_submitter(idea=idea, by=None)


def submitter_name(idea: Idea) -> str:
    """A firm's idea bears the firm's name, which says nothing about the person who sent it."""
    return "" if idea.firm_id else idea.name


def names_at(addresses: Collection[str]) -> Iterator[str]:
    """Those on an account's own ideas are left out, because its erasure takes them under any name."""
    ideas = Idea.objects.filter(contact__in=addresses).exclude(user__email__in=addresses)
    return map(submitter_name, ideas.exclude(user__mobile__in=addresses))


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

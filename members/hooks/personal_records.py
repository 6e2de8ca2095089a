"""What firms, their applications and their enquiries hold about a person."""

from collections.abc import Iterator
from functools import partial
from operator import attrgetter

from django.db.models import Q, QuerySet

from accounts.registries.personal_records import Person, PersonalRecord, blank_letters, list_by_contact
from accounts.services.drafts import delete_drafts
from members.domain.contacts import as_written
from members.hooks.contact_records import EDIT, list_contacts, list_public_phones
from members.models import Enquiry, Firm, RegistrationDraft, RepresentativeInvitation
from members.services.erasure import erase_record, is_erasable
from post.models import Message


def find_records(person: Person) -> Iterator[PersonalRecord]:
    for firm in find_firms(person):
        is_own = firm in person.producers
        is_at_own_mobile = firm.is_producer and firm.contact_mobile in person.addresses
        if is_own or is_at_own_mobile:
            yield describe_producer(person, firm)
        if not is_own:
            yield from list_contacts(person, firm)
            yield from list_public_phones(person, firm)
    # A producer's own enquiries, invitations and drafts go with its record.
    of_others = ~Q(firm__in=person.producers)
    yield from list_by_contact(
        person,
        Enquiry.objects.filter(of_others),
        name=attrgetter("name"),
        erase=erase_enquiries,
        messages=lambda enquiry: Q(key__startswith=f"enquiry/{enquiry.pk}/"),
    )
    yield from list_by_contact(
        person,
        RepresentativeInvitation.objects.filter(of_others),
        erase=lambda rows: rows.update(contact=person.tombstone),
        messages=lambda invitation: Q(key=f"firm-invitation/{invitation.pk}"),
    )
    drafts = RegistrationDraft.objects.filter(of_others)
    yield from list_by_contact(person, drafts, name=applicant_name, erase=partial(erase_drafts, person))


def find_firms(person: Person) -> QuerySet[Firm]:
    """The person's firms, and those that have or had one of their addresses."""
    written = as_written(person.addresses)
    is_at_address = Q(contact_email__in=written) | Q(contact_phone__in=written) | Q(public_phone__in=written)
    ids = set(person.firm_ids)
    ids.update(Firm.objects.filter(is_at_address).values_list("pk", flat=True))
    ids.update(Firm.history.filter(is_at_address).values_list("id", flat=True))
    survivors = Firm.objects.filter(pk__in=ids).values("merged_into")
    return Firm.objects.filter(Q(pk__in=ids) | Q(pk__in=survivors), merged_into=None).order_by("pk")


def describe_producer(person: Person, firm: Firm) -> PersonalRecord:
    """A producer is known by its mobile number, so that goes only with the whole record."""
    is_own = firm in person.producers
    return PersonalRecord(
        firm,
        firm.name,
        [firm.contact_email, firm.contact_mobile] if is_own else [firm.contact_mobile],
        partial(erase_record, firm, by=person.by) if is_own or is_erasable(firm) else None,
        is_linked=is_own,
        messages=Q(facts__firm=firm.pk) if is_own else Q(facts__firm=firm.pk, to=firm.contact_mobile, owner=None),
        title=firm.tracking_code,
        permissions=(EDIT,),
    )


def applicant_name(draft: RegistrationDraft) -> str:
    """A draft of a known firm bears the name of its contact, which says nothing about who typed it."""
    return "" if draft.firm_id else draft.contact_name


def erase_enquiries(enquiries: QuerySet[Enquiry]) -> None:
    """With the messages that carried them to the firm; those of release 0.2.0 are known only by their keys."""
    for pk in enquiries.values_list("pk", flat=True):
        blank_letters(Message.objects.filter(key__startswith=f"enquiry/{pk}/"))
    enquiries.delete()


def erase_drafts(person: Person, drafts: QuerySet[RegistrationDraft]) -> None:
    delete_drafts(drafts.filter(sent_at=None), "documents")
    drafts.update(contact=person.tombstone, payload={})

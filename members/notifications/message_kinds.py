"""The messages of the members app, and what must still hold when each is sent."""

from typing import Any

from django.contrib.auth.backends import ModelBackend
from django.utils.translation import gettext_lazy as _

from members.domain.recipients import is_recipient, is_still_with_firm
from members.models import (
    Enquiry,
    EnquiryReply,
    Firm,
    FirmReturn,
    RegistrationDraft,
    RepresentativeInvitation,
    ReturnRound,
)
from post import kinds
from post.models import Message


def fact(message: Message, name: str) -> Any:
    return (message.facts or {})[name]


def goes_to_the_firm(message: Message) -> bool:
    return is_recipient(message.to, fact(message, "firm"))


def goes_to_a_member(message: Message) -> bool:
    return is_recipient(message.to, fact(message, "firm"), members_only=True)


def invitation_is_open(message: Message) -> bool:
    return bool(RepresentativeInvitation.objects.open().filter(pk=message.about_id).exists())


def profile_is_unconfirmed(message: Message) -> bool:
    firms = Firm.objects.filter(pk=message.about_id, confirmed_until=fact(message, "until"))
    return firms.exists() and goes_to_a_member(message)


def survey_is_unanswered(message: Message) -> bool:
    survey = ReturnRound.objects.open().filter(pk=message.about_id).first()
    if survey is None or FirmReturn.objects.filter(year=survey.year_id, firm=fact(message, "firm")).exists():
        return False
    return goes_to_a_member(message)


def survey_staff() -> Any:
    """The users who can close a survey or change its deadline."""
    return ModelBackend().with_perm("members.open_returnround").filter(is_staff=True, is_sample=False)


def survey_is_closing(message: Message) -> bool:
    surveys = ReturnRound.objects.open().filter(pk=message.about_id, warned_on=fact(message, "warned_on"))
    return bool(surveys.exists() and survey_staff().filter(pk=message.owner_id).exists())


def enquiry_exists(message: Message) -> bool:
    return Enquiry.objects.filter(pk=message.about_id).exists()


def enquiry_goes_to_the_firm(message: Message) -> bool:
    return enquiry_exists(message) and goes_to_the_firm(message)


def reply_exists(message: Message) -> bool:
    return EnquiryReply.objects.filter(pk=message.about_id).exists()


def draft_is_unsent(message: Message) -> bool:
    return RegistrationDraft.objects.filter(pk=message.about_id, contact=message.to, sent_at=None).exists()


def is_still_removed(message: Message) -> bool:
    return not goes_to_the_firm(message)


REVIEW = kinds.register("members.review", _("Membership decision"), check=goes_to_the_firm)
COLLEAGUES = kinds.register("members.colleagues", _("Change to a firm’s representatives"), check=goes_to_the_firm)
FROM_STAFF = kinds.register("members.from_staff", _("Message to one member"), check=goes_to_the_firm)
REMOVED = kinds.register("members.removed", _("Removal from a firm"), check=is_still_removed)
INVITATION = kinds.register("members.invitation", _("Invitation to represent a firm"), check=invitation_is_open)
CONFIRMATION = kinds.register("members.confirmation", _("Profile confirmation request"), check=profile_is_unconfirmed)
SURVEY_REMINDER = kinds.register("members.survey_reminder", _("Annual survey reminder"), check=survey_is_unanswered)
SURVEY_CLOSED = kinds.register("members.survey_closed", _("Annual survey closed early"), check=goes_to_a_member)
SURVEY_CLOSING = kinds.register("members.survey_closing", _("Annual survey about to close"), check=survey_is_closing)
WITHDRAWN = kinds.register("members.withdrawn", _("Notice of a mistake by the secretariat"))
ENQUIRY = kinds.register("members.enquiry", _("Enquiry to a firm"), check=enquiry_goes_to_the_firm)
ENQUIRY_COPY = kinds.register("members.enquiry_copy", _("Copy of an enquiry"), check=enquiry_exists)
ENQUIRY_REPLY = kinds.register("members.enquiry_reply", _("Reply to an enquiry"), check=reply_exists)
REGISTRATION = kinds.register("members.registration", _("Registration link and code"), check=draft_is_unsent)
RECEIPT = kinds.register("members.receipt", _("Membership application received"), check=goes_to_the_firm)

kinds.register_legacy(r"firm-(review|joining|confirmation)/|return/|enquiry/[^/]+/\d", is_still_with_firm)
kinds.register_legacy(r"firm-invitation/\d+$", lambda _message: False)  # their links no longer open

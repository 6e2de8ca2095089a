"""Notifications to a firm's representatives: reviews, new colleagues, invitations and annual confirmation."""

from django.utils.functional import lazy
from django.utils.timezone import localdate
from django.utils.translation import gettext_lazy as _

from council.domain.addresses import absolute_lazy
from members.domain.confirmation_links import confirmation_token
from members.domain.recipients import Recipient, Topic, recipients_of
from members.domain.surveys.verdict_links import verdict_url
from members.models import Firm, FirmReview, Representative, RepresentativeInvitation, ReturnRound
from members.models.invitation import MESSAGE_KEY
from members.notifications import message_kinds as kinds
from persian.jalali import format_day
from post.models import Message
from post.outcome import Outcome
from post.services import send_letter

Act = FirmReview.Act
SUBJECTS = {
    Act.ASKED: _("More information is needed for the application from %(firm)s"),
    Act.APPROVED: _("%(firm)s is now a member of the cluster"),
    Act.REJECTED: _("The application from %(firm)s was not accepted"),
    Act.CHANGE_ACCEPTED: _("The change request from %(firm)s was accepted"),
    Act.CHANGE_REFUSED: _("The change request from %(firm)s was not accepted"),
    Act.SUSPENDED: _("The membership of %(firm)s has been suspended"),
    Act.RESUMED: _("The membership of %(firm)s has been reactivated"),
    Act.LEFT: _("%(firm)s has left the cluster"),
    Act.REINSTATED: _("The membership of %(firm)s has been restored"),
    Act.ADDED: _("%(firm)s was added as a member of the cluster"),
    Act.EDITED: _("The secretariat changed the details of %(firm)s"),
    Act.CONSENT: _("The secretariat updated the publication consent for %(firm)s"),
    Act.SURVEY: _("The secretariat entered the annual survey response for %(firm)s"),
    Act.REJOINED: _("%(firm)s is a member of the cluster again"),
    Act.MERGED: _("Two records of %(firm)s were merged"),
    Act.REOPENED: _("The application from %(firm)s is being reviewed again"),
    Act.ADMISSION_UNDONE: _("The admission of %(firm)s to the cluster was undone"),
    Act.REDATED: _("The secretariat corrected the joining date of %(firm)s"),
    Act.SURVEY_DELETED: _("The secretariat deleted the annual survey response for %(firm)s"),
}


def tell_representatives(review: FirmReview, *, survey: ReturnRound | None = None) -> int:
    """One message for each of the firm's recipients, in the firm's language. Returns their number.

    Called in the transaction that wrote the review; its number makes the key, so that nothing is sent twice. With
    ``survey``, the message also asks for the member's verdict, which staff cannot enter.
    """
    firm = review.firm
    people = recipients_of(firm, Topic.MEMBERSHIP)
    desk = absolute_lazy("members:desk_firm", firm.tracking_code)
    if review.act in (Act.APPROVED, Act.REJOINED):
        desk = absolute_lazy("accounts:home")
    for person in people:
        context = {
            "firm": firm,
            "review": review,
            "has_account": person.user is not None,
            "url": desk if person.user else absolute_lazy("members:register_start"),
            "verdict_url": lazy(verdict_url, str)(firm, survey, person) if survey else "",
        }
        send_letter(
            person,
            "members/email/review",
            context,
            language=firm.language,
            subject=SUBJECTS[Act(review.act)],
            key=f"firm-review/{review.pk}/{person.key}",
            kind=kinds.REVIEW,
            about=review,
            facts={"firm": firm.pk},
        )
    return len(people)


def outcome_of(review: FirmReview) -> Outcome:
    """What was queued about a decision, for the page that reports it."""
    queued = Message.objects.about(review).count()
    return Outcome(queued=queued, unreachable=() if queued else (str(review.firm),))


def tell_of_joining(review: FirmReview, firm: Firm, *, joined: list[Representative]) -> None:
    """Somebody who registered a firm again now represents the existing one. A message names one newcomer at most."""
    new = [row.user for row in joined]
    people = recipients_of(firm, Topic.MEMBERSHIP)
    for person, newcomer in [(one, user) for one in people for user in ([one.user] if one.user in new else new)]:
        words = _("You now represent %(firm)s") if person.user in new else _("%(firm)s has a new representative")
        context = {
            "firm": firm,
            "review": review,
            "is_new": person.user in new,
            "names": newcomer,
            "url": absolute_lazy("members:desk_people", firm.tracking_code),
        }
        send_letter(
            person,
            "members/email/joined",
            context,
            language=firm.language,
            subject=words,
            key=f"firm-joining/{review.pk}/{person.key}/{new.index(newcomer)}",
            kind=kinds.COLLEAGUES,
            about=review,
            facts={"firm": firm.pk},
            author=newcomer,
        )


def send_invitation(invitation: RepresentativeInvitation, token: str, *, is_takeover: bool = False) -> Message:
    """The signed link with which a colleague becomes a representative, in the language of the firm."""
    firm = invitation.firm
    return send_letter(
        invitation.contact,
        "members/email/takeover" if is_takeover else "members/email/invitation",
        {
            "firm": firm,
            "inviter": invitation.invited_by,
            "url": absolute_lazy("members:desk_join", token),
            "until": lambda: format_day(localdate(invitation.expires_at)),
        },
        language=firm.language,
        subject=_("Invitation to represent %(firm)s in the cluster"),
        key=f"{MESSAGE_KEY}{invitation.pk}",
        secret_until=invitation.expires_at,
        kind=kinds.INVITATION,
        about=invitation,
        author=invitation.invited_by,
    )


def confirmation_key(firm: Firm, person: Recipient, occasion: str) -> str:
    """One message for each person, each term of the firm, and each occasion in it."""
    return f"firm-confirmation/{firm.pk}/{person.key}/{firm.confirmed_until}/{occasion}"


def ask_to_confirm(firm: Firm, person: Recipient, occasion: str, *, is_over: bool) -> Message:
    """Ask a representative, or the contact of a member without an account, to confirm the firm's profile by link."""
    context = {
        "firm": firm,
        "day": lambda: format_day(firm.confirmed_until),
        "is_over": is_over,
        "link": absolute_lazy("members:confirm", confirmation_token(firm, person.user, person.address)),
    }
    return send_letter(
        person,
        "members/email/confirmation",
        context,
        subject=_("Is the profile of %(firm)s still correct?"),
        key=confirmation_key(firm, person, occasion),
        kind=kinds.CONFIRMATION,
        about=firm,
        facts={"firm": firm.pk, "until": str(firm.confirmed_until)},
    )

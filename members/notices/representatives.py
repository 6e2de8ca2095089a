"""Notifications to a firm's representatives: reviews, new colleagues, invitations and annual confirmation."""

from django.utils import translation
from django.utils.timezone import localdate
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council.documents.addresses import absolute
from council.models import Cluster
from members import message_kinds as kinds
from members.confirmation_links import confirmation_token
from members.models import Firm, FirmReview, Representative, RepresentativeInvitation, ReturnRound
from members.recipients import Recipient, Topic, recipients_of
from members.verdict_links import verdict_url
from persian.jalali import format_day
from post.models import Message
from post.outcome import Outcome
from post.services import send_letter

Act = FirmReview.Act
SUBJECTS = {
    Act.ASKED: gettext_lazy("More information is needed for the application from %(firm)s"),
    Act.APPROVED: gettext_lazy("%(firm)s is now a member of the cluster"),
    Act.REJECTED: gettext_lazy("The application from %(firm)s was not accepted"),
    Act.CHANGE_ACCEPTED: gettext_lazy("The change request from %(firm)s was accepted"),
    Act.CHANGE_REFUSED: gettext_lazy("The change request from %(firm)s was not accepted"),
    Act.SUSPENDED: gettext_lazy("The membership of %(firm)s has been suspended"),
    Act.RESUMED: gettext_lazy("The membership of %(firm)s has been reactivated"),
    Act.LEFT: gettext_lazy("%(firm)s has left the cluster"),
    Act.REINSTATED: gettext_lazy("The membership of %(firm)s has been restored"),
    Act.ADDED: gettext_lazy("%(firm)s was added as a member of the cluster"),
    Act.EDITED: gettext_lazy("The secretariat changed the details of %(firm)s"),
    Act.CONSENT: gettext_lazy("The secretariat updated the publication consent for %(firm)s"),
    Act.SURVEY: gettext_lazy("The secretariat entered the annual survey response for %(firm)s"),
    Act.REJOINED: gettext_lazy("%(firm)s is a member of the cluster again"),
    Act.MERGED: gettext_lazy("Two records of %(firm)s were merged"),
    Act.REOPENED: gettext_lazy("The application from %(firm)s is being reviewed again"),
    Act.ADMISSION_UNDONE: gettext_lazy("The admission of %(firm)s to the cluster was undone"),
    Act.REDATED: gettext_lazy("The secretariat corrected the joining date of %(firm)s"),
    Act.SURVEY_DELETED: gettext_lazy("The secretariat deleted the annual survey response for %(firm)s"),
}


def tell_representatives(review: FirmReview, *, survey: ReturnRound | None = None) -> int:
    """One message for each of the firm's recipients, in the firm's language. Returns their number.

    Called in the transaction that wrote the review; its number makes the key, so that nothing is sent twice. With
    ``survey``, the message also asks for the member's verdict, which staff cannot enter.
    """
    firm = review.firm
    people = recipients_of(firm, Topic.MEMBERSHIP)
    with translation.override(firm.language):
        desk = absolute("members:desk_firm", firm.tracking_code)
        if review.act in (Act.APPROVED, Act.REJOINED):
            desk = absolute("accounts:home")
        for person in people:
            context = {
                "person": person.name,
                "firm": firm,
                "review": review,
                "has_account": person.user is not None,
                "url": desk if person.user else absolute("members:register_start"),
                "verdict_url": verdict_url(firm, survey, person) if survey else "",
                "cluster": Cluster.objects.first(),
            }
            send_letter(
                person.address,
                "members/email/review",
                context,
                subject=SUBJECTS[Act(review.act)] % {"firm": firm},
                key=f"firm-review/{review.pk}/{person.key}",
                kind=kinds.REVIEW,
                about=review,
                facts={"firm": firm.pk},
                owner=person.user,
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
        with translation.override(firm.language):
            words = _("You now represent %(firm)s") if person.user in new else _("%(firm)s has a new representative")
            context = {
                "person": person.name,
                "firm": firm,
                "review": review,
                "is_new": person.user in new,
                "names": str(newcomer),
                "url": absolute("members:desk_people", firm.tracking_code),
                "cluster": Cluster.objects.first(),
            }
            send_letter(
                person.address,
                "members/email/joined",
                context,
                subject=words % {"firm": firm},
                key=f"firm-joining/{review.pk}/{person.key}/{new.index(newcomer)}",
                kind=kinds.COLLEAGUES,
                about=review,
                facts={"firm": firm.pk},
                owner=person.user,
                author=newcomer,
            )


def send_invitation(invitation: RepresentativeInvitation, token: str, *, is_takeover: bool = False) -> Message:
    """The signed link with which a colleague becomes a representative, in the language of the firm."""
    firm = invitation.firm
    with translation.override(firm.language):
        return send_letter(
            invitation.contact,
            "members/email/takeover" if is_takeover else "members/email/invitation",
            {
                "firm": firm,
                "inviter": invitation.invited_by,
                "cluster": Cluster.objects.first() if is_takeover else None,
                "url": absolute("members:desk_join", token),
                "until": format_day(localdate(invitation.expires_at)),
            },
            subject=_("Invitation to represent %(firm)s in the cluster") % {"firm": firm},
            key=f"firm-invitation/{invitation.pk}",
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
    with translation.override(person.language):
        context = {
            "firm": firm,
            "person": person.name,
            "day": format_day(firm.confirmed_until),
            "is_over": is_over,
            "link": absolute("members:confirm", confirmation_token(firm, person.user, person.address)),
        }
        subject, key = _("Is the profile of %(firm)s still correct?"), confirmation_key(firm, person, occasion)
        return send_letter(
            person.address,
            "members/email/confirmation",
            context,
            subject=subject % {"firm": firm},
            key=key,
            kind=kinds.CONFIRMATION,
            about=firm,
            facts={"firm": firm.pk, "until": str(firm.confirmed_until)},
            owner=person.user,
        )

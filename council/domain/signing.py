"""The personal link by which a member votes in a ballot."""

import datetime as dt

from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, Holder, PersonalLink, read_legacy
from council.domain.calling.guests import Guest
from council.domain.voters import voter_of
from council.models import BallotPaper


def paper_of(token: str) -> int | None:
    """The paper that a link of release 0.2.0 names; None for a forged one."""
    key = read_legacy(token, "council.ballots")
    return int(key) if key else None


def legacy_claim(token: str) -> Claim | None:
    key = paper_of(token)
    return Claim(str(key)) if key else None


def find_paper(key: str) -> BallotPaper | None:
    papers = BallotPaper.objects.select_related("ballot__decision__agenda_item", "ballot__rule", "seat__institution")
    return papers.filter(pk=key).first()


def holders_of(paper: BallotPaper) -> list[Holder]:
    guest = voter_of(paper).guest
    return guest.holders if guest else []


BALLOT_LINK = PersonalLink(
    purpose="ballot",
    lifetime=dt.timedelta(days=400),  # a ballot can be extended to the end of its year
    find=find_paper,
    holders=holders_of,
    refusal=_("The member this ballot was sent to no longer holds a voting seat. A vote already cast still counts."),
    legacy=legacy_claim,
)


def token_of(paper: BallotPaper, guest: Guest | None = None) -> str:
    holder = (guest or voter_of(paper).guest or Guest((paper.seat,))).holder
    sent = dt.datetime.combine(paper.ballot.sent_on, dt.time(), timezone.get_default_timezone())
    return BALLOT_LINK.token(paper.pk, user=holder.user, address=holder.address, expires=sent + BALLOT_LINK.lifetime)

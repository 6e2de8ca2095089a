"""The link by which a member without an account gives its verdict, once staff have entered its survey response."""

import datetime as dt
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as _

from accounts.domain.links import PersonalLink
from council.domain.addresses import absolute
from members.domain.recipients import Recipient, Topic, recipients_of
from members.models import Firm, ReturnRound


@dataclass(frozen=True)
class Respondent:
    firm: Firm
    survey: ReturnRound


def find_respondent(key: str) -> Respondent | None:
    firm_id, survey_id = map(int, key.split("-"))
    firm = Firm.objects.surviving(pk=firm_id)
    survey = ReturnRound.objects.select_related("year").filter(pk=survey_id).first()
    return Respondent(firm, survey) if firm and survey else None


VERDICT_LINK = PersonalLink(
    purpose="verdict",
    lifetime=dt.timedelta(days=90),
    find=find_respondent,
    holders=lambda respondent: recipients_of(respondent.firm, Topic.MEMBERSHIP),
    refusal=_("You no longer represent this firm."),
)


def verdict_url(firm: Firm, survey: ReturnRound, person: Recipient) -> str:
    """Representatives find the questions in the survey form itself."""
    if person.user:
        return str(absolute("members:firm_return", firm.tracking_code, survey.year.year))
    return str(absolute("members:verdict", VERDICT_LINK.token(f"{firm.pk}-{survey.pk}", address=person.address)))

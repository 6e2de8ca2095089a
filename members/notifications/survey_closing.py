"""The warning to staff that a survey is about to close by itself."""

import datetime as dt

from django.utils import translation
from django.utils.translation import gettext as _

from council.domain.addresses import absolute
from members.domain.surveys.outliers import responses_to_check
from members.models import Firm, ReturnRound
from members.notifications.message_kinds import SURVEY_CLOSING, survey_staff
from persian.digits import localised
from persian.jalali import format_day
from post.outcome import best_address
from post.services import send_letter


def warn_staff(survey: ReturnRound, closes_on: dt.date) -> None:
    asked = Firm.objects.asked_for(survey.year).count()
    doubtful = len(responses_to_check(survey))
    for user in [] if survey.is_sample else survey_staff():
        with translation.override(user.language):
            facts = {"year": localised(survey.year.year), "day": format_day(closes_on)}
            context = {
                "person": user.full_name,
                "responded": localised(survey.response_count),
                "asked": localised(asked),
                "doubtful": localised(doubtful) if doubtful else "",
                "link": absolute("admin:members_returnround_change", survey.pk),
            }
            send_letter(
                best_address([user.email, user.mobile]),
                "members/email/survey_closing",
                context,
                subject=_("The %(year)s survey closes automatically on %(day)s") % facts,
                key=f"survey-closing/{survey.pk}/{survey.warned_on}/{user.pk}",
                kind=SURVEY_CLOSING,
                about=survey,
                facts={"warned_on": str(survey.warned_on)},
                owner=user,
            )

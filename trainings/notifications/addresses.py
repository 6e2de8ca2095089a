"""The last message to an address that staff replaced. It may be a stranger's, so it names nobody."""

import datetime as dt

from django.utils.translation import gettext_lazy as _

from council.domain.addresses import absolute_lazy
from post.services import send_letter
from trainings.models import Learner
from trainings.notifications.message_kinds import OLD_ADDRESS


def learner_key(learner: Learner) -> str:
    """The key prefix of messages about the learner rather than a course."""
    return f"learner/{learner.pk}/"


def tell_old_address(learner: Learner, address: str, at: dt.datetime) -> None:
    send_letter(
        address,
        "trainings/email/address",
        {"list_url": absolute_lazy("trainings:course_list")},
        subject=_("This email or mobile number has been removed from our course records"),
        language=learner.language,
        key=f"{learner_key(learner)}address/{at.isoformat()}",
        at_once=True,
        kind=OLD_ADDRESS,
    )

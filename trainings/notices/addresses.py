"""The last message to an address that staff replaced. It may be a stranger's, so it names nobody."""

import datetime as dt

from django.utils import translation
from django.utils.translation import gettext as _

from council.documents.addresses import absolute
from trainings.message_kinds import OLD_ADDRESS
from trainings.models import Learner
from trainings.notices.places import write_to


def learner_key(learner: Learner) -> str:
    """The key prefix of messages about the learner rather than a course."""
    return f"learner/{learner.pk}/"


def tell_old_address(learner: Learner, address: str, at: dt.datetime) -> None:
    with translation.override(learner.language):
        write_to(
            address,
            "address",
            kind=OLD_ADDRESS,
            subject=_("This email or mobile number has been removed from our course records"),
            key=f"{learner_key(learner)}address/{at.isoformat()}",
            list_url=absolute("trainings:course_list"),
        )

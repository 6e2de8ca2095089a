"""With a coarse clock, consecutive saves can have the same time."""

import time_machine
from django.utils import timezone

from council.domain.calling.changes import said_by
from council.models import Invitation
from tests.support import build


def test_invitation_has_the_last_save(db):
    with time_machine.travel(timezone.now(), tick=False):
        meeting = build.meeting(place="Hall")
        meeting.place = "Library"
        meeting.save()
        invitation = Invitation(invited_at=timezone.now())

    assert said_by(invitation, meeting).place == "Library"

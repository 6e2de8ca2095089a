"""One person's browser sends several forms of one meeting at once: each draft is kept or dropped, none fails."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connection

from council.admin.editor import drafts
from council.models import EditorDraft
from tests.support import build

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]
TIMES = 150


def test_saves_and_drafts_of_one_person_at_once_wait_for_each_other():
    meeting, user = build.meeting(), build.user()

    def save_often(number):
        """What two of the views do with the draft: a save that is refused keeps it, the next one drops it."""
        try:
            for _time in range(TIMES):
                drafts.keep(meeting=meeting, user=user, fields={"guests": str(number)})
                drafts.settle(meeting=meeting, user=user, posted={}, used=())
        finally:
            connection.close()

    with ThreadPoolExecutor(4) as crowd:
        list(crowd.map(save_often, range(4)))

    assert not EditorDraft.objects.exists()

"""Send confirms what the preview showed, and a plain announcement reaches a person once."""

import pytest

from notices import services
from notices.models import Notice
from notices.notifications.sending import queue_batch
from post.delivery import deliver_due
from post.models import Message
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]


@pytest.fixture
def sector():
    """One of two firms is in it. One person represents both."""
    sector = build_firms.section()
    person = build.user(email="both@example.org", language="en")
    build_firms.representative(build_firms.firm(sections=[sector]), person)
    build_firms.representative(build_firms.firm(), person)
    return sector


def preview(client, audience):
    return submit_form(client, "/en/notices/new/", {"audience": audience, "title": "News", "text": "Text"})


@pytest.mark.parametrize(("change", "count"), [({"audience": "all"}, "2 firms"), ({"text": "Other"}, "1 firm")])
def test_changed_form_is_previewed_again(staff_client, sector, change, count):
    page = preview(staff_client, f"section-{sector.pk}").form("title").submit(change | {"send": "1"})

    assert "Nothing was sent or saved" in page.text
    assert f"This will be sent to {count}" in page.text
    assert not Notice.objects.exists()

    page.form("title").submit({"send": "1"}).accepted()
    assert Notice.objects.count() == 1


def test_announcement_is_sent_once(staff_client, sector):
    preview(staff_client, "all").form("title").submit({"send": "1"})
    services.write_letters()

    assert Message.objects.count() == 1


def test_once_across_batches(sector):
    notice = Notice.objects.create(title="News", text="Text", by=build.user())
    for _batch in range(3):
        queue_batch(notice, 1)

    assert Message.objects.count() == 1


def test_correction_is_sent_once(staff_client, sector):
    notice = build_notices.notice(title="News")
    services.write_letters()
    deliver_due()

    submit_form(staff_client, f"/en/notices/{notice.pk}/correct/", {"text": "Other"})
    services.write_letters()

    assert list(Message.objects.order_by("pk").values_list("subject", flat=True)) == ["News", "Corrected: News"]


def test_gathering_asks_each_firm(sector):
    build_notices.notice(day=5)
    services.write_letters()

    assert Message.objects.count() == 2

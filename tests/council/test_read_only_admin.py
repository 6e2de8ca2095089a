"""Admin pages as somebody sees them who may read but not change."""

import pytest
from django.contrib.auth.models import Permission

from accounts.models import User
from council.models import Cluster
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def reader(client):
    user = User.objects.create(email="reader@example.org", is_staff=True)
    user.user_permissions.set(Permission.objects.filter(content_type__app_label="council", codename__startswith="view"))
    client.force_login(user)
    return user


def test_inputs_and_empty_values_are_not_shown_as_none(client, reader):
    build.meeting()

    for path in (f"seat/{build.seat().pk}", f"cluster/{Cluster.objects.get().pk}"):
        page = client.get(f"/en/admin/council/{path}/change/").text
        assert 'class="readonly"' in page
        assert ">None<" not in page


def test_the_history_names_empty_and_deleted_links_and_links_to_no_forbidden_page(client, reader):
    meeting, seat = build.meeting(), build.seat()
    for chair in (None, seat, None):
        meeting.presider = chair
        meeting.save()
    seat.delete()
    meeting.history.update(history_user=reader)

    page = client.get(f"/en/admin/council/meeting/{meeting.pk}/history/").text

    assert "from <bdi>—</bdi> to <bdi>a deleted record</bdi>" in page
    assert f"/accounts/user/{reader.pk}/" not in page

"""A coming meeting's papers, behind an invitation and on a member's dashboard."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from lxml import html

from council import services
from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token
from council.models import Invitation, Meeting, MeetingFile, Seat
from council.services.moving import copy_papers
from filing.models import StateChange, Withholding
from persian.jalali import today
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF

pytestmark = pytest.mark.usefixtures("db", "english")
DAY = dt.timedelta(days=1)


def called():
    return build.meeting(held_on=today() + 7 * DAY, state="called")


def invite(meeting, seat):
    Invitation.objects.create(meeting=meeting, seat=seat, person=seat.person)
    return answer_token(meeting, Guest((seat,)))


def upload():
    return SimpleUploadedFile("paper.pdf", PDF)


def add_paper(meeting, caption="Budget", is_shared=True, **more):
    return services.add_file(meeting=meeting, upload=upload(), by=None, caption=caption, is_shared=is_shared, **more)


def confidential_item(meeting):
    return build.decision(build.agenda_item(meeting), confidential_until=today()).agenda_item


def listed(response):
    links = html.fromstring(response.text).xpath("//main//a[contains(@href, '/papers/') or contains(@href, '/files/')]")
    return {link.text_content(): link.get("href") for link in links}


def invitation(token):
    return Client().get(reverse("council:answer", args=[token]))


def fetch(token, paper):
    return Client().get(reverse("council:invitation_paper", args=[token, paper.pk]))


def files_url(meeting):
    return reverse("admin:council_meeting_files", args=[meeting.pk])


def assert_closed(token, paper, status=404):
    assert listed(invitation(token)) == {}
    assert fetch(token, paper).status_code == status


@pytest.fixture
def meeting():
    return called()


@pytest.fixture
def token(meeting):
    return invite(meeting, build.seat(email="guest@example.org"))


def test_invitation_opens_uploaded_paper(desk, meeting, token):
    submit_form(desk, files_url(meeting), {"upload": upload(), "caption": "Budget"})
    response = Client().get(listed(invitation(token))["Budget"])
    assert response.getvalue() == PDF
    assert "no-store" in response["Cache-Control"]
    assert "sandbox" in response["Content-Security-Policy"]


def test_office_without_messages_is_told(desk, meeting, request):
    assert "invitees receive no link" not in desk.get(files_url(meeting)).text
    request.getfixturevalue("no_messages")
    assert "invitees receive no link" in desk.get(files_url(meeting)).text
    Meeting.objects.update(state="confirmed")
    assert "invitees receive no link" not in desk.get(files_url(meeting)).text


def test_unticked_paper_stays_closed(desk, meeting, token):
    submit_form(desk, files_url(meeting), {"upload": upload(), "is_shared": None})
    assert_closed(token, MeetingFile.objects.get())


def test_service_shares_nothing_by_default(meeting, token):
    assert_closed(token, services.add_file(meeting=meeting, upload=upload(), by=None))


def test_confidential_paper_stays_closed(desk, meeting, token):
    assert_closed(token, add_paper(meeting, item=confidential_item(meeting)))
    assert "not shared while it is confidential" in desk.get(files_url(meeting)).text


def test_confidential_item_hides_no_others(meeting, token):
    confidential_item(meeting)
    add_paper(meeting, "Of an item", item=build.agenda_item(meeting))
    add_paper(meeting, "General")
    assert list(listed(invitation(token))) == ["General", "Of an item"]


def test_withheld_paper_stays_closed(meeting, token):
    paper = add_paper(meeting)
    Withholding.objects.create(file=paper.file, role="staff", reason="Personal data")
    assert_closed(token, paper)


def test_scan_stays_closed(meeting, token):
    paper = add_paper(meeting)
    MeetingFile.objects.update(kind="scan")
    assert_closed(token, paper)


def test_other_meetings_paper_stays_closed(token):
    assert_closed(token, add_paper(called()))


@pytest.mark.parametrize("state", ["called", "held"])
def test_papers_outlast_replies(client, meeting, token, state):
    add_paper(meeting)
    Meeting.objects.update(state=state, held_on=today() - DAY)
    for response in (invitation(token), client.post(reverse("council:answer", args=[token]), {"answer": "yes"})):
        assert response.status_code == 410
        assert client.get(listed(response)["Budget"]).getvalue() == PDF


@pytest.mark.parametrize("state", ["draft", "cancelled", "confirmed", "published"])
def test_other_states_open_nothing(meeting, token, state):
    paper = add_paper(meeting)
    Meeting.objects.update(state=state)
    assert_closed(token, paper)


def test_seat_ended_before_meeting(meeting, token):
    Seat.objects.update(valid_to=today() - DAY)
    assert_closed(token, add_paper(meeting), status=403)


def test_seat_ended_after_meeting(meeting, token):
    paper = add_paper(meeting)
    Meeting.objects.update(state="held", held_on=today() - 3 * DAY)
    Seat.objects.update(valid_to=today())
    assert fetch(token, paper).getvalue() == PDF
    Seat.objects.update(valid_to=today() - DAY)
    assert_closed(token, paper)


def test_staff_share_and_stop(desk, meeting, token):
    paper = add_paper(meeting, is_shared=False)
    submit_form(desk, files_url(meeting), button="Share with the invitees")
    assert fetch(token, paper).getvalue() == PDF
    submit_form(desk, files_url(meeting), button="Stop sharing")
    assert_closed(token, paper)


def test_sharing_twice_is_audited_once(meeting, staff):
    paper = add_paper(meeting, is_shared=False)
    before = StateChange.objects.count()
    services.share_file(row=paper, is_shared=True, by=staff)
    services.share_file(row=paper, is_shared=True, by=staff)
    assert StateChange.objects.count() == before + 1


def test_final_minutes_refuse_sharing(meeting, staff):
    paper = add_paper(meeting, is_shared=False)
    Meeting.objects.update(state="confirmed")
    with pytest.raises(ValidationError, match="are closed"):
        services.share_file(row=paper, is_shared=True, by=staff)


def test_copies_keep_the_answer(meeting):
    add_paper(meeting)
    add_paper(meeting, "Notes", is_shared=False)
    second = called()
    copy_papers(meeting.files.all(), second, None)
    assert dict(second.files.values_list("caption", "is_shared")) == {"Budget": True, "Notes": False}


def test_only_stopping_covers_copies(meeting, token, staff):
    paper = add_paper(meeting)
    second = called()
    copy_papers(meeting.files.all(), second, None)
    for is_shared in (False, True):
        services.share_file(row=second.files.get(), is_shared=is_shared, by=staff)
        assert_closed(token, paper)


@pytest.mark.parametrize(("has_role", "captions"), [(True, ["Budget", "Notes", "Price"]), (False, ["Budget"])])
def test_dashboard_lists_readable_papers(client, meeting, seat, has_role, captions):
    invite(meeting, seat)
    add_paper(meeting)
    add_paper(meeting, "Notes", is_shared=False)
    add_paper(meeting, "Price", item=confidential_item(meeting))
    if not has_role:
        seat.user.groups.clear()
    client.force_login(seat.user)
    links = listed(client.get(reverse("council:desk")))
    assert list(links) == captions
    assert {client.get(url).getvalue() for url in links.values()} == {PDF}


def test_dashboard_omits_dead_links(client, meeting):
    seat = build.seat(user=build.user(), valid_to=today())
    invite(meeting, seat)
    add_paper(meeting)
    client.force_login(seat.user)
    response = client.get(reverse("council:desk"))
    assert "Your term ends before this meeting." in response.text
    assert listed(response) == {}

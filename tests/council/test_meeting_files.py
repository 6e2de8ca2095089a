"""Files at a meeting and its items, and the signed scan: public with the minutes, closed where a decision is."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from council import services
from council.models import Decision, Meeting, MeetingFile, Minutes
from filing.models import StateChange
from tests.council.build_minutes import FAR, rich_meeting
from tests.council.build_proposals import publish
from tests.council.pdf_text import text_of as pdf_text
from tests.support import build
from tests.support.papers import PDF
from tests.support.responses import shown_messages
from tests.support.word_text import Word

pytestmark = pytest.mark.django_db
PATH = "/council/meetings/1403-02/"


def paper(name="report.pdf", more=b""):
    return SimpleUploadedFile(name, PDF + more)


def page_of(meeting):
    return reverse("admin:council_meeting_files", args=[meeting.pk])


def opens(client, row):
    response = client.get(reverse("filing:file", args=[row.file_id]))
    assert not response.streaming or response.getvalue().startswith(PDF)
    return response.status_code


@pytest.fixture
def held(facilitator):
    return rich_meeting(state=Meeting.State.HELD, by=facilitator)


def test_papers_of_an_item_and_of_the_meeting_are_added_on_one_page(desk, held, facilitator):
    item = held.agenda.first()

    form = desk.get(f"{page_of(held)}?item={item.pk}").context["form"]
    desk.post(page_of(held), {"upload": paper(), "caption": "گزارش شش‌ماهه", "agenda_item": item.pk})
    answer = desk.post(page_of(held), {"upload": paper("list.pdf", b"2")}, follow=True)

    assert form["agenda_item"].value() == str(item.pk)
    assert shown_messages(answer)[-1] == "فایل ذخیره شد."
    rows = MeetingFile.objects.values_list("agenda_item", "caption", "file__name", "kind", "added_by")
    assert list(rows) == [
        (item.pk, "گزارش شش‌ماهه", "report.pdf", "paper", facilitator.pk),
        (None, "", "list.pdf", "paper", facilitator.pk),
    ]
    assert StateChange.objects.filter(object_key="1403-02", new="file added").count() == 2
    assert "فایل‌ها (۱)" in desk.get(f"/admin/council/meeting/{held.pk}/board/").text


def test_who_may_open_them_follows_the_publication(client, held, facilitator, council_member):
    row = services.add_file(meeting=held, upload=paper(), by=facilitator, item=held.agenda.first())

    before = opens(client, row)
    client.force_login(council_member)
    as_member = opens(client, row)
    client.logout()
    publish(held)

    assert (before, as_member, opens(client, row)) == (404, 200, 200)


def test_page_pdf_and_word_file_name_the_papers_and_the_page_opens_them(client, held, facilitator):
    first = services.add_file(meeting=held, upload=paper(), by=facilitator, item=held.agenda.first(), caption="Report")
    services.add_file(meeting=held, upload=paper("list.pdf", b"2"), by=facilitator)
    publish(held)

    page = client.get(PATH).text
    document = Minutes.objects.get().document

    assert reverse("filing:file", args=[first.file_id]) in page
    assert all(name in page for name in ("Report", "list.pdf"))
    assert all(name in pdf_text(client.get(f"/en{PATH}minutes.pdf").content) for name in ("Report", "list.pdf"))
    assert all(name in Word(client.get(f"{PATH}minutes.docx").content).text() for name in ("Report", "list.pdf"))
    assert document["agenda"][0]["files"] == [{"name": "report.pdf", "caption": "Report", "sha256": first.file.sha256}]
    assert [row["name"] for row in document["files"]] == ["list.pdf"]


def test_papers_of_an_item_with_a_confidential_decision_are_as_confidential(client, held, facilitator):
    secret = held.agenda.last()  # its second decision is confidential until 2099
    row = services.add_file(meeting=held, upload=paper("price.pdf"), by=facilitator, item=secret)
    publish(held)

    assert opens(client, row) == 404
    assert "price.pdf" not in client.get(PATH).text
    client.force_login(facilitator)
    assert opens(client, row) == 200


# The signed scan ---------------------------------------------------------------
def open_meeting(facilitator):
    """Confirmed minutes without anything confidential."""
    build.rule()
    meeting = build.meeting(2)
    build.attendance(meeting, build.seat("زهرا کریمی", "chair"))
    decision = build.decision(build.agenda_item(meeting), by_consensus=True)
    services.adopt_decision(decision=decision, by=facilitator)
    return services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)


def test_the_scan_stands_beside_the_pdf_once_the_minutes_are_published(client, facilitator):
    meeting = open_meeting(facilitator)
    client.force_login(facilitator)
    client.post(page_of(meeting), {"upload": paper("signed.pdf")})
    row = MeetingFile.objects.get()
    client.logout()
    before = opens(client, row)
    services.move_meeting(meeting=meeting, state="published", by=facilitator)

    page = client.get(PATH).text

    assert (row.kind, before, opens(client, row)) == ("scan", 404, 200)
    assert f'href="{reverse("filing:file", args=[row.file_id])}"' in page
    assert "صورت‌جلسه امضاشده (تصویر)" in page
    assert "files" not in Minutes.objects.get().document


def test_a_scan_of_minutes_that_hold_a_confidential_decision_stays_closed(client, held, facilitator):
    publish(held)
    assert Decision.objects.get(number="1403/02-02").confidential_until == FAR
    row = services.add_scan(meeting=held, upload=paper("signed.pdf"), by=facilitator)

    assert opens(client, row) == 404
    assert "صورت‌جلسه امضاشده" not in client.get(PATH).text


def test_a_scan_waits_for_the_confirmation_and_a_paper_comes_before_it(held, facilitator):
    with pytest.raises(ValidationError) as early:
        services.add_scan(meeting=held, upload=paper(), by=facilitator)
    assert early.value.code == "open"
    row = services.add_file(meeting=held, upload=paper(), by=facilitator)
    publish(held)

    with pytest.raises(ValidationError):
        services.add_file(meeting=held, upload=paper(), by=facilitator)
    with pytest.raises(ValidationError):
        services.drop_file(row=row, by=facilitator)

    assert list(MeetingFile.objects.all()) == [row]


def test_a_wrong_scan_is_taken_away_also_later(client, facilitator):
    meeting = open_meeting(facilitator)
    row = services.add_scan(meeting=meeting, upload=paper(), by=facilitator)
    client.force_login(facilitator)

    answer = client.post(reverse("admin:council_meeting_file_drop", args=[meeting.pk, row.pk]), follow=True)

    assert shown_messages(answer) == ["فایل حذف شد."]
    assert MeetingFile.objects.count() == 0


def test_a_file_that_is_none_of_the_accepted_kinds_is_refused_in_the_form(desk, held):
    answer = desk.post(page_of(held), {"upload": SimpleUploadedFile("run.exe", b"MZ\x90\x00"), "caption": "شرح"})

    assert answer.context["form"].errors
    assert answer.context["form"]["caption"].value() == "شرح"
    assert MeetingFile.objects.count() == 0


def test_who_may_only_read_adds_and_removes_nothing(client, held, council_member, facilitator):
    row = services.add_file(meeting=held, upload=paper(), by=facilitator)
    client.force_login(council_member)

    assert client.post(page_of(held), {"upload": paper()}).status_code == 403
    drop = reverse("admin:council_meeting_file_drop", args=[held.pk, row.pk])
    assert client.post(drop).status_code == 403
    assert MeetingFile.objects.count() == 1

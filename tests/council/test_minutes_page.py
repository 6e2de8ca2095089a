"""The public page of confirmed minutes: it reads the frozen document, and says all that the document says."""

import re

import pytest

from council import services
from council.models import Institution, Meeting
from tests.council.build_minutes import rich_meeting
from tests.reports.shown import section
from tests.support import build
from tests.support.responses import compact_html

pytestmark = pytest.mark.django_db
PATH = "/council/meetings/1403-02/"


def rows_of(page, heading):
    """The cells of the table under a heading, without markup."""
    table = page.split(heading)[1].split("<tbody")[1].split("</tbody>")[0]
    return [
        [" ".join(re.sub(r"<[^>]+>", "", cell).split()) for cell in re.findall(r"<t[hd].*?</t[hd]>", row)]
        for row in re.findall(r"<tr.*?</tr>", table)
    ]


def test_the_page_says_who_was_there_when_and_as_what(client):
    rich_meeting()
    page = compact_html(client.get(PATH))

    assert rows_of(page, 'id="attendance"') == [
        ["زهرا کریمی", "رئیس", "شرکت شهرک‌ها", "حاضر"],
        ["علی رضایی", "نهاد پشتیبان", "آموزش فنی", "حاضر جانشین: مریم صالحی"],
        ["سارا امینی", "فعال خوشه", "—", "حاضر ورود: ۱۰:۴۵ خروج: ۱۲:۰۰"],
        ["حسین نوری", "دبیر (عامل توسعه خوشه)", "—", "غیبت موجه"],
        ["مهدی چنانی", "مهمان · استاد دانشگاه", "شرکت شهرک‌ها", "حاضر"],
    ]
    assert "۳ از ۴ عضو حاضر بودند حد نصاب ۳ نفر بود" in section(client.get(PATH), "figures").text
    assert "زهرا کریمی رئیس جلسه" in section(client.get(PATH), "facts").text


def test_the_page_shows_votes_what_is_to_be_done_and_how_to_check(client):
    meeting = rich_meeting()
    page = compact_html(client.get(PATH))

    assert "۲ موافق، ۱ مخالف، ۰ ممتنع" in page
    assert section(client.get(PATH), "follow").one("li").text == "۳۱ خرداد ۱۴۰۳ فهرست شرکت‌ها سارا امینی (فعال خوشه) باز"
    assert meeting.minutes.sha256 in page.replace("<wbr>", "")
    for path in [f"{PATH}minutes.pdf", f"{PATH}minutes.docx"]:
        assert f'href="{path}"' in page
        assert client.get(path).status_code == 200
    assert "papers" not in page


def test_the_state_of_an_action_item_is_that_of_today(client):
    rich_meeting()
    Meeting.objects.get().action_items.filter(number=1).update(state="done", closed_on=build.APPROVAL_DAY)

    assert section(client.get(PATH), "follow").one(class_="st").text == "انجام شد"


def test_the_page_reads_the_document_and_not_the_rows(client):
    """A row that was changed past every rule does not change what the public reads."""
    meeting = rich_meeting()
    before = client.get(PATH).text

    meeting.agenda.update(title="دیگر", text="دیگر")
    meeting.attendances.update(status="absent")
    Institution.objects.update(name="نهاد دیگر")

    assert client.get(PATH).text == before
    assert "نهاد دیگر" not in before


def test_the_draft_says_so_and_leads_to_the_papers(client, council_member):
    meeting = rich_meeting(state="held")
    client.force_login(council_member)

    page = compact_html(client.get(PATH))

    assert "پیش‌نویس: مطالب زیر فقط برای افراد دارای دسترسی به پیش‌نویس‌ها قابل مشاهده است" in page
    assert f'href="/admin/council/meeting/{meeting.pk}/papers/"' in page
    assert "بررسی اصالت" not in page


def test_a_reported_meeting_offers_its_source_and_no_pdf(client):
    build.meeting(1, state="published", source=build.source())

    page = compact_html(client.get("/council/meetings/1403-01/"))

    assert "minutes.pdf" not in page
    assert 'href="#source"' in page
    assert "مهمان" not in page


@pytest.mark.parametrize("rows", [1, 3])
def test_frozen_minutes_take_the_same_queries_however_long_they_are(client, django_assert_num_queries, rows):
    meeting = build.meeting(2)
    for _row in range(rows):
        build.agenda_item(meeting)
        seat = build.seat(institution=build.institution())
        build.attendance(meeting, seat)
        build.action_item(meeting, seat=seat)
    for state in ("confirmed", "published"):
        services.move_meeting(meeting=meeting, state=state, by=None)
    with django_assert_num_queries(8):  # one for paper decisions, as the meeting predates the setup
        client.get(PATH)


def test_the_english_page_speaks_english_and_marks_what_is_persian(client):
    rich_meeting()
    page = compact_html(client.get(f"/en{PATH}"))

    assert rows_of(page, 'id="attendance"')[0] == ["Zahra Karimi", "chair", "Towns Company", "present"]
    assert '<bdi class="long">Budget</bdi></h3>' in page
    assert "1,200,000 rials." in page
    assert re.search(r'<p lang="fa" dir="rtl">\s*میانگین پیشرفت ۴۵٫۳ درصد است\.\s*<small[^>]*>\(in Persian\)', page)

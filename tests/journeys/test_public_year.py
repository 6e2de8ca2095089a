"""The public follows the year: from the home page to a year, a plan, its reports, their evidence and the decision."""

import re

import pytest

from council.models import ProgramYear, Seat
from tests.reports.build_year import SHAHRIVAR, evidence, small_year
from tests.reports.shown import bar_of, section, sections, shown, texts
from tests.support import build

pytestmark = pytest.mark.django_db
PAGE = "/progress/1403/plans/1/?as_of=1403-06-31"
HISTORY = "/progress/1403/plans/1/history/?as_of=1403-06-31"


def test_the_home_page_shows_this_years_figure_plans_and_decisions(client):
    build.year(1402, state=ProgramYear.State.CLOSED)
    build.year(state="closed")
    small_year()

    response = client.get("/")

    page = shown(response)
    assert page.one("h1").text == "خوشه آزمایشی"
    assert sections(response) == ["plans", "join", "decisions"]
    assert texts(page.one(id="figures"), class_="figure") == ["۹٫۰٪"]
    plans = page.one("section", id="plans")
    assert texts(plans, class_="st") == ["بدون گزارش نهایی تأییدشده"] * 2
    assert bar_of(plans.one("ol").all(class_="meter")[0])["fill"] == "15%"
    assert ("مصوبه ۱۴۰۳/۰۱-۰۱", "/council/decisions/1403-01-01/") in page.one("section", id="decisions").links()


def test_the_decisions_of_the_year_lead_to_decision_and_source(client):
    small_year()

    rows = section(client.get(SHAHRIVAR), "decisions").one("ul")

    assert rows.links() == [
        ("مصوبه ۱۴۰۳/۰۱-۰۱", "/council/decisions/1403-01-01/"),
        ("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source"),
    ]


def link(node, words):
    """The address behind these words."""
    return dict(node.links())[words]


def last_number(row):
    return re.findall(r"[۰-۹]+٫[۰-۹]|—", row[-1])[0]


def test_a_figure_can_be_followed_to_report_verifier_decision_and_minutes(client, supervisor):
    small_year(supervisor=supervisor)
    home = shown(client.get(SHAHRIVAR))

    headline = last_number([home.one(class_="answer-figures").text])
    year_sum = section(client.get(home.one(id="gantt").attributes["href"]), "made")
    plan = client.get(link(year_sum, "برنامه یکم"))
    history = client.get(section(plan, "activity-1").links()[-1][1])
    report = section(history, "activity-1")
    decision_address, minutes_address = (address for _words, address in section(history, "story").links())

    assert last_number(year_sum.rows()[-1]) == headline == "۹٫۰"
    assert year_sum.rows()[1][-1] == "۹٫۰ ۶۰ × ۱۵٫۰"
    assert "۱۵٫۰" in section(plan, "headline").text
    assert "تأییدشده با ۳۰٫۰\u200f٪" in report.text
    assert "بررسی: مشاور-ناظر فنی" in report.text
    assert "۱۴۰۳/۰۱-۰۱" in shown(client.get(decision_address)).one("main").one("header").text
    assert client.get(minutes_address).status_code == 200
    assert any(address == decision_address for _words, address in shown(client.get(minutes_address)).links())


def test_the_facts_lead_to_institutions_decision_and_minutes(client):
    made = small_year()
    made.one.partners.add(build.institution("tvto", "فنی و حرفه‌ای"))

    facts, details = (section(client.get(url), "facts") for url in (PAGE, HISTORY))

    assert facts.links() == [("شرکت میزبان", "/council/institutions/host/"), ("۲۶ اردیبهشت ۱۴۰۳", f"{HISTORY}#story")]
    assert details.text == "همکاران فنی و حرفه‌ای وزن ۶۰ از ۱۰۰"
    assert details.links() == [("فنی و حرفه‌ای", "/council/institutions/tvto/")]


def test_every_report_says_who_verified_or_returned_it_when_and_why(client, facilitator, supervisor):
    build.seat("مینا ناظری", Seat.Role.SUPERVISOR, user=supervisor, is_voting=False)
    made = small_year(facilitator=facilitator, supervisor=supervisor)

    page = shown(client.get(HISTORY))

    reports = {
        entry.pk: page.one("li", id=f"entry-{entry.pk}") for entry in (made.returned, made.waiting, made.verified)
    }
    assert reports[made.returned.pk].text == (
        "۳۱ شهریور گزارش‌شده ۹۰٫۰\u200f٪ برگشت‌خورده دلیل: سندی پیوست نشده است. "
        "ثبت: عامل توسعه خوشه، ۳۱ شهریور ۱۴۰۳ · بررسی: مینا ناظری، مشاور-ناظر فنی، ۲ مهر ۱۴۰۳"
    )
    assert reports[made.waiting.pk].text == (
        "۳۱ تیر گزارش‌شده ۸۰٫۰\u200f٪ در انتظار بررسی ناظر مانع: نماینده معرفی نشد. اقدام اصلاحی: دو نشست دیگر "
        "ثبت: عامل توسعه خوشه، ۱ مرداد ۱۴۰۳"
    )
    assert reports[made.verified.pk].text == (
        "۵ خرداد گزارش‌شده ۴۰٫۰\u200f٪ تأییدشده با ۳۰٫۰\u200f٪ دو جلسه برگزار شد. دلیل: یک صورت‌جلسه پیوست نیست. "
        "ثبت: عامل توسعه خوشه، ۵ خرداد ۱۴۰۳ · بررسی: مینا ناظری، مشاور-ناظر فنی، ۲۰ خرداد ۱۴۰۳"
    )
    assert [node.attributes["id"] for node in page.one(id="activity-1").all("li")] == [
        f"entry-{made.waiting.pk}", f"entry-{made.verified.pk}",
    ]  # fmt: skip


def test_evidence_shows_caption_and_hash_to_all_and_the_file_to_whom_it_is_released(client, facilitator):
    made = small_year(facilitator=facilitator)
    closed = evidence(made.verified, facilitator, caption="فهرست حضور", sha256="c" * 64)
    released = evidence(made.verified, facilitator, caption="صورت‌جلسه", is_public=True, sha256="d" * 64)

    report = section(client.get(HISTORY), f"entry-{made.verified.pk}")
    checksums = section(client.get(HISTORY), "activity-1").one("details")
    client.force_login(facilitator)
    mine = section(client.get(HISTORY), f"evidence-{closed.pk}")

    assert [report.one(id=f"evidence-{row.pk}").text for row in (closed, released)] == [
        "مستندات: فهرست حضور (PDF · ۲۲۰ کیلوبایت · غیرعمومی)",
        "مستندات: صورت‌جلسه (PDF · ۲۲۰ کیلوبایت)",
    ]
    assert [code.text for code in checksums.all("code")] == ["c" * 64, "d" * 64]
    assert report.links() == [("صورت‌جلسه", f"/files/{released.file_id}/")]
    assert mine.links() == [("فهرست حضور", f"/files/{closed.file_id}/")]

"""Money on the public pages: sums worked out by hand, each number leading to where the same number is made.

Plan 1: the company gives 1,000 in cash (decision 1403/01-01, 26 Ordibehesht), paid 300 on 1 Tir and 400 on 1 Mehr, and
a mistaken 200 that was reversed; the school gives 500 in kind, paid 500 on 1 Mehr. Plan 2: the school gives 2,500 in
cash by a decision of 10 Mehr, nothing paid. Plan 2 also has a pledge of 700 by the company that no decision approved.

On 31 Shahrivar: approved 1,500, paid 300 (20.0 percent). Today: approved 4,000, paid 1,200 (30.0 percent), 700 in cash
and 500 in kind; of the company 1,000 and 700 (70.0), of the school 3,000 and 500 (16.7).
"""

import csv
from functools import cache
from io import StringIO
from types import SimpleNamespace

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.domain.budget import money
from actionplans.models import Funding, PaymentReversal
from council.models import Decision
from council.registries.panels import decision_panels, proposal_panels
from filing.uploads import store_file
from tests.reports.build_year import SHAHRIVAR, at, day, small_year
from tests.reports.shown import bar_of, ranked, section, shown, texts
from tests.support import build

pytestmark = pytest.mark.django_db
YEAR, PLAN, MONEY = "/progress/1403/", "/progress/1403/plans/1/history/", "/progress/1403/money/"
NOW = "2024-12-20T12:00+03:30"  # 30 Azar 1403


@pytest.fixture(autouse=True)
def in_azar():
    with time_machine.travel(NOW, tick=False):
        yield


@pytest.fixture
def paid(supervisor):
    """The rows of this module's first lines, by name."""
    made = small_year(supervisor=supervisor)
    company = build.institution("company", "شرکت", name_en="Company")
    school = build.institution("school", "آموزشگاه", name_en="School")
    meeting = build.meeting(2, held_on=day(7, 10), state="published")
    later = build.adopted_decision(build.agenda_item(meeting))
    given = {"approved": 1_000, "pledged": 1_000, "decision": made.decision}
    cash = build.funding(made.one, institution=company, subject="خرید تجهیزات", **given)
    kind = build.funding(
        made.one, institution=school, kind="in_kind", approved=500, pledged=500, decision=made.decision
    )
    build.funding(made.two, institution=school, approved=2_500, pledged=2_500, decision=later)
    pledge = build.funding(made.two, institution=company, pledged=700)
    build.payment(cash, 300, paid_on=day(4, 1), note="پیش‌پرداخت")
    build.payment(cash, 400, paid_on=day(7, 1))
    mistaken = build.payment(cash, 200, paid_on=day(7, 2))
    PaymentReversal.objects.create(payment=mistaken, reason="دو بار ثبت شده بود.", by=build.user())
    build.payment(kind, 500, paid_on=day(7, 1))
    return SimpleNamespace(**vars(made) | {"later": later, "pledge": pledge, "cash": cash})


def tables(part):
    """The rows of each table of a section."""
    return [
        [[cell.text for cell in row.children if hasattr(cell, "tag")] for row in table.all("tr")]
        for table in part.all("table")
    ]


def exact_total(response):
    return texts(section(response, "money").one(class_="answer"), class_="note")[0]


def test_the_year_sums_what_was_approved_and_paid_by_institution_and_by_plan(client, paid):
    response = client.get(f"/en{MONEY}")

    assert texts(section(response, "money"), "li") == [
        "1,200 rials paid, of 4,000 approved 1,200 of 4,000 rials (30.0%).",
        "700 rials in cash 700 rials",
        "500 rials in kind 500 rials",
    ]
    assert ranked(section(response, "money-funders")) == [
        ["School", "16.7%", "500 of 3,000; all in kind"],
        ["Company", "70.0%", "700 of 1,000"],
    ]
    assert ranked(section(response, "money-plans")) == [
        ["2. برنامه دوم", "—", "2,500 approved; no payments recorded"],
        ["1. Plan one", "80.0%", "1,200 of 1,500; including 500 in kind"],
    ]


def test_the_yearly_page_says_what_was_paid_of_the_budget_and_leads_to_the_rest(client, paid):
    response = client.get(YEAR)
    part = section(response, "money-funders")

    assert section(response, "paid").text == "۱٬۲۰۰ ریال پرداختی شامل ۵۰۰ غیرنقدی، از ۴٬۰۰۰ ریال مصوب"
    assert texts(part, "li") == ["شرکت ۷۰۰ از ۱٬۰۰۰", "آموزشگاه ۵۰۰ از ۳٬۰۰۰ تماماً غیرنقدی"]
    assert [bar_of(bar) for bar in part.one("ul").all(class_="meter")] == [
        {"track": "33.3%", "fill": "23.3%"}, {"track": "100%", "fill": "16.7%"},
    ]  # fmt: skip
    assert section(response, "money").links()[0] == ("مبالغ دقیق", MONEY)


def test_a_page_of_an_earlier_day_counts_what_was_decided_and_paid_by_then(client, paid):
    response = client.get(f"/en{MONEY}?as_of=1403-06-31")
    plans = section(response, "money-plans")

    assert texts(section(response, "money"), "li") == [
        "300 rials paid, of 1,500 approved 300 of 1,500 rials (20.0%). All payments were in cash."
    ]
    assert ranked(plans) == [["1. Plan one", "20.0%", "300 of 1,500"]]
    assert plans.links() == [("1. Plan one", f"/en{PLAN}?as_of=1403-06-31#money")]
    assert "Each institution’s page shows its totals to date." in response.text


def test_payments_in_kind_are_named(client):
    made = small_year()
    build.payment(build.funding(made.one, 500, kind="in_kind", decision=made.decision), 100, paid_on=day(7, 1))

    assert exact_total(client.get(f"/en{MONEY}")) == "100 of 500 rials (20.0%). All payments were in kind."


def test_the_bars_are_scaled_to_the_largest_budget(client, paid, council_member):
    client.force_login(council_member)

    bars = shown(client.get(MONEY)).all("svg", class_="meter")

    assert [bar_of(bar) for bar in bars] == [
        {"track": "100%", "fill": "30%"},
        {"track": "83.3%"},  # 2,500 of 3,000
        {"track": "50%", "fill": "40%"},
        {"track": "100%", "fill": "16.7%"},
        {"track": "33.3%", "fill": "23.3%"},
    ]


def test_a_year_and_a_plan_without_money_have_no_such_block(client):
    small_year()

    for path in (YEAR, PLAN, "/council/institutions/host/", "/council/decisions/1403-01-01/"):
        page = shown(client.get(path))
        assert page.all("section", id="money") == []
        assert page.all("a", href="#money") == []
    assert "money.csv" not in client.get(YEAR).content.decode()


def test_the_plan_shows_its_commitments_with_their_decisions_and_every_payment(client, paid):
    part = section(client.get(PLAN), "money")

    assert tables(part) == [
        [
            ["نهاد", "نوع", "تعهد اولیه", "تصویب‌شده", "پرداخت‌شده", "مصوبه"],
            ["شرکت خرید تجهیزات", "نقدی", "۱٬۰۰۰", "۱٬۰۰۰", "۷۰۰", "۱۴۰۳/۰۱-۰۱"],
            ["آموزشگاه", "غیرنقدی", "۵۰۰", "۵۰۰", "۵۰۰", "۱۴۰۳/۰۱-۰۱"],
            ["جمع", "", "", "۱٬۵۰۰", "۱٬۲۰۰", "شامل ۵۰۰ غیرنقدی"],
        ],
        [
            ["تاریخ و نهاد", "نوع", "مبلغ", "جمع تجمعی", "یادداشت"],
            ["۱ تیر ۱۴۰۳ شرکت", "نقدی", "۳۰۰", "۳۰۰", "—"],
            ["۱ مهر ۱۴۰۳ شرکت", "نقدی", "۴۰۰", "۷۰۰", "—"],
            ["۱ مهر ۱۴۰۳ آموزشگاه", "غیرنقدی", "۵۰۰", "۱٬۲۰۰", "—"],
            ["۲ مهر ۱۴۰۳ شرکت", "نقدی", "۲۰۰", "۱٬۲۰۰", "برگشت‌خورده دو بار ثبت شده بود."],
        ],
    ]
    assert part.links()[:2] == [
        ("شرکت", "/council/institutions/company/#money"),
        ("۱۴۰۳/۰۱-۰۱", "/council/decisions/1403-01-01/"),
    ]


def test_the_plan_page_of_an_earlier_day_stops_there(client, paid):
    part = section(client.get(f"{PLAN}?as_of=1403-06-31"), "money")

    assert tables(part)[0][-1] == ["جمع", "", "", "۱٬۵۰۰", "۳۰۰", ""]
    assert [row[2] for row in tables(part)[1][1:]] == ["۳۰۰"]


def test_money_that_comes_after_the_years_end_counts_on_the_page_of_today(client, paid):
    with time_machine.travel("2025-04-20T12:00+03:30", tick=False):
        build.payment(paid.cash, 50, paid_on=day(1, 20, 1404))

        assert exact_total(client.get(MONEY)).startswith("۱٬۲۵۰ از")
        assert exact_total(client.get(f"{MONEY}?as_of=1403-12-29")).startswith("۱٬۲۰۰ از")


def test_an_institution_shows_its_commitments_year_by_year_with_the_years_number(client, paid):
    other = build.plan(1, title="برنامه سال پیش", year=build.year(1402))
    build.approve(other)
    decision = build.adopted_decision(build.agenda_item(build.meeting(1, held_on=day(2, 1, 1402), year=other.year)))
    build.funding(other, institution=build.institution("school"), approved=90, pledged=90, decision=decision)

    part = section(client.get("/council/institutions/school/"), "money")

    assert tables(part) == [
        [
            ["برنامه عمل", "نوع", "تعهد اولیه", "تصویب‌شده", "پرداخت‌شده", "مصوبه"],
            ["۱. برنامه یکم", "غیرنقدی", "۵۰۰", "۵۰۰", "۵۰۰", "۱۴۰۳/۰۱-۰۱"],
            ["۲. برنامه دوم", "نقدی", "۲٬۵۰۰", "۲٬۵۰۰", "—", "۱۴۰۳/۰۲-۰۱"],
            ["جمع", "", "", "۳٬۰۰۰", "۵۰۰", "تماماً غیرنقدی"],
        ],
        [
            ["برنامه عمل", "نوع", "تعهد اولیه", "تصویب‌شده", "پرداخت‌شده", "مصوبه"],
            ["۱. برنامه سال پیش", "نقدی", "۹۰", "۹۰", "—", "۱۴۰۲/۰۱-۰۱"],
            ["جمع", "", "", "۹۰", "—", ""],
        ],
    ]


def test_each_number_leads_to_where_the_same_number_is_made(client, paid):
    """Year → institution and year → plan carry the same sums; plan → decision carries the same commitment."""
    year = shown(client.get(MONEY)).one("main")
    links = dict(year.links())
    approved_and_paid = {name: note.partition("؛")[0].split(" از ")[::-1] for name, _share, note in ranked(year)}

    path, _hash, anchor = links["آموزشگاه"].partition("#")
    there = shown(client.get(path)).one("table", id=anchor)
    assert [cell.text for cell in there.all("tr")[-1].all("td")][2:4] == approved_and_paid["آموزشگاه"]
    path, _hash, anchor = links["۱. برنامه یکم"].partition("#")
    plan = section(client.get(path), anchor)
    assert tables(plan)[0][-1][3:5] == approved_and_paid["۱. برنامه یکم"]
    decision = section(client.get(dict(plan.links())["۱۴۰۳/۰۱-۰۱"]), "money")
    assert "شرکت: ۱٬۰۰۰ ریال نقدی" in decision.text
    assert "جمع: ۱٬۵۰۰ ریال." in decision.text


def test_every_link_of_the_money_blocks_leads_somewhere(client, paid):
    opened = cache(client.get)  # many lead to the same page
    for page in [
        YEAR,
        MONEY,
        SHAHRIVAR,
        PLAN,
        f"/en{PLAN}",
        "/council/institutions/school/",
        "/council/decisions/1403-01-01/",
    ]:
        parts = ["money-plans", "money-funders"] if page == MONEY else ["money"]
        links = [link for part in parts for link in section(opened(page), part).links()]
        assert links, page
        for words, address in links:
            path, _hash, anchor = address.partition("#")
            target = opened(path)
            assert target.status_code == 200, (page, words, address)
            assert not anchor or shown(target).all(id=anchor), (page, words, address)


def test_a_proposal_shows_its_pledges_to_those_who_read_them_only(client, paid, council_member):
    proposal = build.decision()
    Funding.objects.filter(pk=paid.pledge.pk).update(decision=proposal)
    nobody = client.get(YEAR).wsgi_request.user

    [panel] = proposal_panels.of(proposal, council_member)
    assert panel["template"] == "reports/proposal_money.html"
    assert [row["amount"] for row in panel["context"]["rows"]] == ["۷۰۰ ریال"]
    assert proposal_panels.of(proposal, nobody) == []
    assert decision_panels.of(proposal, council_member) == []
    assert proposal_panels.of(Decision.objects.get(pk=paid.decision.pk), council_member) == []


def test_the_file_has_a_row_for_each_commitment(client, paid, council_member):
    response = client.get("/progress/1403/money.csv?as_of=1403-06-31")
    english = client.get("/en/progress/1403/money.csv")
    client.force_login(council_member)
    for_members = rows(client.get("/en/progress/1403/money.csv"))

    assert response.headers["Content-Disposition"] == 'attachment; filename="money-1403-1403-06-31.csv"'
    assert rows(response) == [
        ["برنامه عمل", "عنوان", "نهاد", "نوع", "موضوع", "تعهدشده به ریال", "مصوب به ریال", "پرداخت‌شده به ریال",
         "مصوبه", "در تاریخ"],
        ["1", "برنامه یکم", "شرکت", "نقدی", "خرید تجهیزات", "1000", "1000", "300", "1403/01-01", "1403-06-31"],
        ["1", "برنامه یکم", "آموزشگاه", "غیرنقدی", "", "500", "500", "0", "1403/01-01", "1403-06-31"],
    ]  # fmt: skip
    assert rows(english)[1] == [
        "1", "Plan one", "Company", "in cash", "خرید تجهیزات", "1000", "1000", "700", "1403/01-01", "2024-12-20",
    ]  # fmt: skip
    assert (len(rows(english)), for_members[:-1], for_members[-1][5:9]) == (4, rows(english), ["700", "", "", ""])


def rows(response):
    return list(csv.reader(StringIO(response.content.decode().removeprefix("\ufeff"))))


def test_a_bad_day_of_the_file_is_refused_and_no_year_is_not_found(client, paid):
    assert client.get("/progress/1403/money.csv?as_of=1402-01-01").status_code == 400
    assert client.get("/progress/1390/money.csv").status_code == 404


def test_names_and_notes_never_become_a_formula(client, paid):
    Funding.objects.filter(pk=paid.cash.pk).update(subject="=1+1")

    assert rows(client.get("/progress/1403/money.csv"))[1][4] == "'=1+1"


def test_a_sample_is_marked_on_the_page_and_in_the_file(client, supervisor):
    made = small_year(supervisor=supervisor, is_sample=True)
    build.funding(made.one, approved=5, pledged=5, decision=made.decision, institution=made.one.lead)

    for path in (YEAR, PLAN, "/council/institutions/host/", "/council/decisions/1403-01-01/"):
        assert shown(client.get(path)).all("aside", class_="sample"), path
    assert [row[-1] for row in rows(client.get("/progress/1403/money.csv"))] == ["نمونه", "بله"]


def test_visits_stand_in_the_story_and_the_reports(client, supervisor):
    made = small_year(supervisor=supervisor)
    visit = build.visit([made.one], visited_on=day(5, 5), findings="کارگاه برپا بود.", findings_en="It was there.")
    build.verification(made.waiting, percent=70, by=supervisor, visit=visit, at=at(day(5, 6)), reason="یک سند کم بود.")

    page = shown(client.get(PLAN))

    assert page.one(id=f"visit-{visit.pk}").text.endswith(
        "کارگاه برپا بود. در این بازدید یک گزارش از این برنامه بررسی شد."
    )
    link = ("در بازدید ۵ مرداد ۱۴۰۳", f"#visit-{visit.pk}")
    assert link in page.one("li", id=f"entry-{made.waiting.pk}").links()
    assert link not in page.one("li", id=f"entry-{made.verified.pk}").links()
    assert "during the visit on 26 July 2024" in section(client.get(f"/en{PLAN}"), "reports").text


@pytest.mark.parametrize(("is_public", "links"), [(True, 1), (False, 0)])
def test_the_file_of_a_visit_is_a_link_only_where_it_may_be_opened(client, supervisor, is_public, links):
    made = small_year(supervisor=supervisor)
    file = store_file(SimpleUploadedFile("بازدید.txt", b"seen"), by=supervisor)
    visit = build.visit([made.one], file=file, is_file_public=is_public)

    part = section(client.get(PLAN), f"visit-{visit.pk}")
    assert len(part.links()) == links
    assert ("غیرعمومی" in part.text) is not is_public
    client.force_login(supervisor)
    assert part.links() or section(client.get(PLAN), f"visit-{visit.pk}").links()


def test_the_sums_of_many_rows_are_exact():
    lines = [
        money.Line(funding=Funding(kind=kind), pledged=10**16, approved=10**16, paid=10**16 - 1)
        for kind in ("cash", "in_kind", "in_kind")
    ]

    assert money.Sums.of(lines) == money.Sums(3 * 10**16, 3 * 10**16, 3 * 10**16 - 3, 10**16 - 1, 2 * 10**16 - 2)

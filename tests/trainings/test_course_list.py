"""The list of courses: what stands in it, its filters and counts, its cost."""

import datetime as dt

import pytest
import time_machine

from tests.persian.hostile import ONE_OF_EACH
from tests.reports.shown import shown
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Course, CourseSession, Enrolment

pytestmark = pytest.mark.django_db
MEHR_1 = dt.datetime(2026, 9, 23, 8, tzinfo=dt.UTC)  # 1405/07/01


@pytest.fixture
def autumn():
    """Three courses seen on 1 Mehr 1405: open in Ahvaz, later in Dezful, ended in Ahvaz; and a draft."""
    with time_machine.travel(MEHR_1, tick=False):
        uni = build.institution("uni", "دانشگاه آزمایشی", name_en="Test university")
        tvto = build.institution("tvto", "اداره فنی", name_en="Vocational office")
        yield {
            "open": build_trainings.course(
                title="برنامه‌نویسی", title_en="Programming", city="اهواز", seats=3, provider=uni, hours=16
            ),
            "later": build_trainings.course(
                title="جوشکاری", title_en="Welding", city="دزفول", provider=tvto, kind="skill", days=(40,),
                opens_on=dt.date(2026, 10, 1), closes_on=dt.date(2026, 10, 20),
            ),
            "ended": build_trainings.course(title="حسابداری", state="closed", city="اهواز", provider=tvto, days=(-20,)),
            "draft": build_trainings.course(title="نانوشته", state="draft"),
        }  # fmt: skip


def titles(response):
    return [node.text for node in shown(response).all("h3")]


def choices(response, name):
    return [node.text for node in shown(response).one("select", name=name).all("option")]


def test_a_card_says_what_one_chooses_by(client, autumn):
    learners = [build_trainings.learner() for _number in range(2)]
    build_trainings.enrolment(autumn["open"], learners[0])

    card = shown(client.get("/trainings/?open=1")).one("li", class_="course")

    assert card.text.startswith("۸ مهر ۱۴۰۵ تا ۱۱ مهر ۱۴۰۵ برنامه‌نویسی")
    assert [fact.text for fact in card.all("dd")] == ["دانشگاه آزمایشی", "اهواز", "۱۶ ساعت"]
    assert card.one("div", class_="offer-foot").one("p").text == "رایگان ۲ جای خالی"


def test_an_open_course_shows_its_fee_and_past_ones_are_folded_unless_asked_for(client, autumn):
    build_trainings.course(title="پولی", fee=2_000_000, days=(5,))

    page, filtered = shown(client.get("/en/trainings/")), shown(client.get("/en/trainings/?provider=tvto"))

    assert [fee.text for fee in page.one("section", id="open").all("b")] == ["2,000,000 rials", "Free"]
    assert page.one("details", id="past").one("h3").text == "حسابداری"
    assert ["open" in one.one("details", id="past").attributes for one in (page, filtered)] == [False, True]


def test_drafts_are_in_no_list_and_open_courses_come_first(client, autumn, staff):
    assert titles(client.get("/trainings/")) == ["برنامه‌نویسی", "جوشکاری", "حسابداری"]
    assert titles(client.get("/en/trainings/")) == ["Programming", "Welding", "حسابداری"]
    client.force_login(staff)
    assert titles(client.get("/trainings/")) == ["برنامه‌نویسی", "جوشکاری", "حسابداری"]


def test_each_filter_narrows_the_list(client, autumn):
    expected = {
        "open=1": ["برنامه‌نویسی"],
        "kind=skill": ["جوشکاری"],
        "provider=tvto": ["جوشکاری", "حسابداری"],
        "city=اهواز": ["برنامه‌نویسی", "حسابداری"],
        "month=1405-07": ["برنامه‌نویسی"],
        "month=۱۴۰۵-۰۸": ["جوشکاری"],
        "provider=tvto&city=اهواز": ["حسابداری"],
        "provider=uni&kind=skill": [],
        "city=هیچ‌جا": [],
    }

    assert {query: titles(client.get(f"/trainings/?{query}")) for query in expected} == expected


def test_the_counts_follow_the_other_filters(client, autumn):
    page = client.get("/trainings/?provider=tvto")

    assert choices(page, "city") == ["همه", "اهواز (۱)", "دزفول (۱)"]
    assert choices(page, "provider") == ["همه", "اداره فنی (۲)", "دانشگاه آزمایشی (۱)"]
    assert choices(page, "month") == ["همه", "آبان ۱۴۰۵ (۱)", "شهریور ۱۴۰۵ (۱)"]
    assert choices(client.get("/en/trainings/"), "month") == [
        "All", "October – November 2026 (1)", "September – October 2026 (1)", "August – September 2026 (1)",
    ]  # fmt: skip


def test_what_is_asked_for_stays_chosen_where_it_leads_to_nothing(client, autumn):
    page = shown(client.get("/trainings/?city=هیچ‌جا&open=1"))

    assert [node.text for node in page.one("select", name="city").all("option", selected=None)][-1] == "هیچ‌جا (۰)"
    assert page.one("div", class_="empty").one("h2").text == "دوره‌ای پیدا نشد"
    assert "checked" in page.one("input", name="open").attributes


def test_what_does_not_exist_is_not_found(client, autumn):
    queries = ["kind=none", "provider=none", "month=1405-13", "month=abc", "month=-1"]

    assert [query for query in queries if client.get(f"/trainings/?{query}").status_code != 404] == []


def test_no_parameter_is_a_fault(client, case):
    for text in ONE_OF_EACH:
        typed = text.encode("utf-8", "surrogatepass")
        for name in ("open", "kind", "provider", "city", "month", "page"):
            with case(name=name, text=text[:30]):
                assert client.get("/trainings/", {name: typed}).status_code in (200, 404)


def test_the_standing_of_a_course_in_each_state(client):
    cases = {
        "۱ جای خالی": {"seats": 1},
        "فهرست انتظار": {"seats": 1, "taken": 1},
        "پایان مهلت ثبت‌نام": {"closes_on": build_trainings.today() - dt.timedelta(days=1)},
        "در حال برگزاری": {"state": "running"},
        "لغو شد": {"state": "cancelled", "cancelled_because": "مدرس نیامد"},
        "پایان‌یافته": {"state": "closed"},
    }
    for title, fields in cases.items():
        build_trainings.course(title=title, **fields)

    cards = shown(client.get("/trainings/")).all("li", class_="course")

    assert {card.one("h3").text: card.one("span", class_="st").text for card in cards} == {case: case for case in cases}


def test_a_lapsed_offer_is_a_free_place_though_no_clock_ran(client):
    course = build_trainings.course(seats=1)
    build_trainings.enrolment(course, state=Enrolment.State.OFFERED)

    assert shown(client.get("/trainings/")).one("span", class_="st").text == "فهرست انتظار"
    with time_machine.travel(build_trainings.timezone.now() + dt.timedelta(hours=49), tick=False):
        assert shown(client.get("/trainings/")).one("span", class_="st").text == "۱ جای خالی"


def test_an_empty_list_says_what_will_come(client):
    page = shown(client.get("/trainings/"))

    assert page.one("div", class_="empty").one("h2").text == "هنوز دوره‌ای اعلام نشده است"


def test_twenty_stand_on_a_page_and_the_filters_travel(client):
    for _number in range(21):
        build_trainings.course(kind="skill", days=(7,))

    first, second = (client.get(f"/trainings/?kind=skill&page={page}") for page in (1, 2))

    assert (len(titles(first)), len(titles(second))) == (20, 1)
    assert shown(first).one("a", rel="next").attributes["href"] == "?kind=skill&page=2"


@pytest.mark.parametrize("rows", [1, 10])
def test_the_list_takes_five_queries(client, django_assert_num_queries, rows):
    for number in range(rows):
        course = build_trainings.course(days=(7,), provider=build.institution(f"place-{number}"), city=f"شهر {number}")
        build_trainings.enrolment(course)
    with django_assert_num_queries(5):
        client.get("/trainings/")
    with django_assert_num_queries(5):
        client.get("/trainings/?open=1&kind=ict&provider=place-0")


@pytest.mark.parametrize("rows", [50, 500])
def test_the_list_asks_the_same_of_ten_times_the_courses(client, django_assert_num_queries, rows):
    first = build_trainings.course(days=(7,))
    values = {
        field.attname: getattr(first, field.attname) for field in Course._meta.concrete_fields if not field.primary_key
    }
    made = Course.objects.bulk_create(Course(**values | {"slug": f"copy-{number}"}) for number in range(rows))
    CourseSession.objects.bulk_create(
        CourseSession(course=course, day=course.starts_on, starts_at=dt.time(9), ends_at=dt.time(12)) for course in made
    )
    with django_assert_num_queries(5):
        client.get("/trainings/?page=3")


def test_the_list_holds_nothing_of_who_looked_before(client, firm_a):
    build_trainings.course()
    client.force_login(firm_a)
    own = client.get("/trainings/")
    client.logout()
    public = client.get("/trainings/")

    assert own.headers["Cache-Control"] == "private, no-cache"
    assert (public.headers["Cache-Control"], public.headers["Vary"]) == (
        "public, max-age=0, s-maxage=9",
        "Cookie",
    )
    assert ("csrf" in public.text, firm_a.full_name in public.text, public.cookies) == (False, False, {})
    assert client.get("/trainings/", headers={"If-None-Match": public.headers["ETag"]}).status_code == 304

"""A section of the cluster as a place: what belongs to it, the ways to the whole lists, and what is kept back."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from council.models import Cluster
from market.models import Finding
from tests.market import build_findings, build_needs
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db
PAGE = "/sections/1/"


@pytest.fixture
def world():
    """Two sections; of each kind one row in the first, one in the second, and one that is not public."""
    build.cluster()
    build.year()
    ours = build_firms.section(1, "نرم‌افزار", text="متن دبیرخانه", market="بازار <b>صنعت</b>")
    theirs = build_firms.section(2, "سخت‌افزار")
    branch = build_firms.capability("software", section=ours)
    leaf = build_firms.capability("web", parent=branch)
    other = build_firms.capability("repair", section=theirs)
    for section, name in ((ours, "خودی"), (theirs, "بیگانه")):
        build_firms.firm(f"شرکت {name}", sections=[section])
        build_trainings.course(title=f"دوره {name}").sections.add(section)
        build_findings.approved_plan(section.order, title=f"برنامه {name}").sections.add(section)
        build_findings.finding(Finding.State.ACCEPTED, title=f"کمبود {name}", section=section)
    build_trainings.course(title="درس خودی").capabilities.add(leaf)
    taught = build_trainings.course(title="دوره بیگانه برگزیده")
    taught.capabilities.add(leaf)
    taught.sections.add(theirs)
    build_needs.need(title="نیاز خودی", capabilities=[leaf])
    build_needs.need(title="نیاز خودی برگزیده", capabilities=[other]).sections.add(ours)
    build_needs.need(title="نیاز بیگانه", capabilities=[other])
    build_firms.firm("پنهان شرکت", sections=[ours], is_listed=False)
    build_firms.firm("پنهان بخش", sections=[ours], shows_sections=False)
    build_trainings.course("draft", title="پنهان دوره").sections.add(ours)
    build_findings.finding(title="پنهان یافته", section=ours)
    build_needs.need("draft", title="پنهان نیاز", capabilities=[leaf])
    return ours


def test_a_section_shows_what_belongs_to_it_and_leads_to_the_whole_lists(client, world):
    page = client.get(PAGE)
    text = page.content.decode()

    assert "متن دبیرخانه" in text
    assert "بازار &lt;b&gt;صنعت&lt;/b&gt;" in text
    names = ["شرکت خودی", "دوره خودی", "درس خودی", "برنامه خودی", "کمبود خودی", "نیاز خودی", "نیاز خودی برگزیده"]
    assert [name for name in names if name not in text] == []
    assert "بیگانه" not in text
    assert "پنهان" not in text
    links = [(fact["figure"], fact["url"]) for fact in page.context["facts"]]
    assert links == [
        ("۱", "/members/?section=1"),
        ("۲", "/market/needs/?section=1"),
        ("۲", "/trainings/?section=1"),
        ("۱", "/market/findings/?section=1"),
        ("۱", "/progress/1403/plans/?section=1"),
    ]
    for _figure, url in links:
        whole = client.get(url).content.decode()
        assert "خودی" in whole, url
        assert "بیگانه" not in whole, url


def test_what_stands_in_two_sections_counts_once_in_each(client):
    build.cluster()
    both = [build_firms.section(1, "نرم‌افزار"), build_firms.section(2, "سخت‌افزار")]
    course, need = build_trainings.course(), build_needs.need()
    course.sections.add(*both)
    need.sections.add(*both)

    figures = {fact["url"]: fact["figure"] for fact in client.get(PAGE).context["facts"]}

    assert (figures["/trainings/?section=1"], figures["/market/needs/?section=1"]) == ("۱", "۱")
    assert client.get("/trainings/?section=1").context["courses"] == [course]
    assert list(client.get("/market/needs/?section=1").context["page"]) == [need]


def test_an_empty_section_says_what_will_stand_there_and_one_that_is_not_there_is_not_found(client, world):
    build_firms.section(3, "محتوا")

    assert "هنوز موردی در این بخش" in client.get("/sections/3/").content.decode()
    for page in ("/sections/4/", "/sections/99999999999999999999/"):
        assert client.get(page).status_code == 404
    for page in ("/trainings/", "/market/needs/", "/progress/1403/plans/"):
        for typed in ("9", "x", "²", "9" * 50, "%00"):
            assert client.get(f"{page}?section={typed}").status_code == 404, (page, typed)
        assert client.get(f"{page}?section=۱").status_code == 200


def test_the_page_costs_ten_queries_with_one_row_or_many(client, world):
    def cost():
        with CaptureQueriesContext(connection) as captured:
            client.get(PAGE)
        return len(captured)

    before = cost()
    for number in range(4):
        build_firms.firm(sections=[world])
        build_trainings.course().sections.add(world)
        build_findings.finding(Finding.State.ACCEPTED, section=world)
        build_needs.need(title=f"نیاز {number}").sections.add(world)

    assert (before, cost()) == (10, 10)


def test_pages_that_name_a_section_lead_to_it(client, world):
    firm = build_firms.firm("شرکت نام‌دار", sections=[world])
    pages = ["/", "/members/", f"/members/{firm.slug}/", "/market/findings/1/"]
    pages += ["/market/needs/1/", "/market/needs/2/", "/progress/1403/plans/1/history/", "/sitemap-sections.xml"]
    pages += [f"/trainings/{world.courses.exclude(state='draft').get().slug}/"]

    assert [page for page in pages if PAGE not in client.get(page).content.decode()] == []


def test_a_buyer_is_asked_for_the_section_only_where_the_capabilities_do_not_say_it(client, world):
    user = build.user()
    build_needs.buyer(user)
    client.force_login(user)

    assert 'name="sections"' not in client.get("/market/needs/mine/new/").content.decode()
    build_firms.capability("games")
    assert 'name="sections"' in client.get("/market/needs/mine/new/").content.decode()


def test_with_the_market_off_a_section_shows_no_requests_or_findings(client, world):
    Cluster.objects.update(modules={"market": False})

    assert "/market/" not in client.get(PAGE).text

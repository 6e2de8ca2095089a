"""Cards and order of the directory, and the blocks of a firm's page."""

import pytest

from council.services.modules import switch_modules
from members.models import DirectoryEntry, Network, NetworkMember
from members.views.directory import searching
from members.views.directory.cards import fitting_tags, initials, monogram
from members.views.directory.confirming import publish_what_expired
from persian.jalali import today
from reports.domain.reading.home_reading import read_partners
from tests.members import build_firms
from tests.reports.shown import section, sections, shown, texts
from tests.support import build
from tests.trainings import build_jobs, build_trainings

pytestmark = pytest.mark.django_db
NAMES = {"آریا": "Zagros", "بهار": "", "پارس": "arvand", "هنر": "Bita"}
ENGLISH_ORDER = ["arvand", "Bita", "Zagros", "بهار"]


def order_on(client, url):
    text = shown(client.get(url)).one("main").text
    return sorted(ENGLISH_ORDER, key=text.index)


def test_initials():
    expected = {"Abadan Developers House": "AD", "ArjanWeb": "AW", "karun": "KA", "The Mat & Rug Shop": "MR"}
    expected |= {"داده‌پردازی کارون": "د", "شرکت «آریا»": "آ", "IT کارون": "I", "شرکت": "ش", "X": "X", "+": "+"}

    assert {name: initials(name) for name in expected} == expected


def test_slug_picks_the_tint():
    assert monogram("Karun", "karun")["tint"] == monogram("کارون", "karun")["tint"]
    assert len({monogram("Karun", f"karun-{number}")["tint"] for number in range(20)}) == 3


@pytest.mark.parametrize(("lengths", "count"), [([], 0), ([50, 1], 1), ([18, 18, 1], 2), ([18, 19, 1], 1)])
def test_tags_fit_36_characters(lengths, count):
    assert len(fitting_tags(["x" * length for length in lengths])) == count


def test_card_counts_further_capabilities(client):
    capabilities = [build_firms.capability(key, key * 20, name_en=key * 20) for key in "abc"]
    build_firms.firm(name_en="Karun Net", about_en="Cabling.", capabilities=capabilities)

    cards = shown(client.get("/en/members/")).one("ul", class_="firms")

    assert cards.text == f"KN Karun Net Ahvaz 10 to 49 people Cabling. {'a' * 20} +2"


@pytest.mark.engines
@pytest.mark.parametrize(("query", "cap"), [("", 1000), ("?q=ahvaz", 1000), ("?q=ahvaz", 1)])
def test_english_order_across_pages(client, monkeypatch, query, cap):
    monkeypatch.setattr(searching, "PER_PAGE", 2)
    monkeypatch.setattr(searching, "CAP", cap)
    for name, english in NAMES.items():
        build_firms.firm(name, name_en=english)

    first = client.get(f"/en/members/{query}")
    second = client.get(first.context["following"])
    back = client.get(second.context["previous"])

    assert texts(shown(first), "h3") == ENGLISH_ORDER[:2]
    assert texts(shown(second), "h3") == ENGLISH_ORDER[2:]
    assert texts(shown(back), "h3") == ENGLISH_ORDER[:2]


def test_page_beyond_the_end_restarts(client):
    build_firms.firm("آریا")

    assert texts(shown(client.get("/members/?after=0-425-1")), "h3") == ["آریا"]


def test_other_firm_lists_in_english_order(client):
    sector = build_firms.section()
    network = Network.objects.create(key="buyers", kind="business", legal_form="consortium", name="خرید")
    for name, english in NAMES.items():
        firm = build_firms.firm(name, name_en=english, sections=[sector])
        NetworkMember.objects.create(network=network, firm=firm, joined_on=today())

    assert order_on(client, "/en/members/networks/buyers/") == ENGLISH_ORDER
    assert order_on(client, "/en/sections/1/") == ENGLISH_ORDER
    assert order_on(client, "/en/search/?q=ahvaz") == ENGLISH_ORDER


def test_institutions_and_networks_in_english_order(client):
    for number, (name, english) in enumerate(NAMES.items()):
        build.institution(name=name, name_en=english)
        Network.objects.create(key=f"n{number}", kind="business", legal_form="consortium", name=name, name_en=english)

    assert order_on(client, "/en/council/institutions/") == ENGLISH_ORDER
    assert order_on(client, "/en/members/networks/") == ENGLISH_ORDER


def test_partners_and_filters_in_english_order(client, english):
    plan = build.activity().plan
    build.approve(plan)
    for name, name_en in NAMES.items():
        partner = build.institution(name=name, name_en=name_en, is_support_institution=True)
        plan.partners.add(partner)
        build_trainings.course(provider=partner)

    decisions = shown(client.get("/en/council/decisions/?year=1403")).all("details", name="filter")[-1]
    courses = shown(client.get("/en/trainings/")).one("select", name="provider")

    assert texts(decisions, "bdi") == ENGLISH_ORDER
    assert texts(courses, "option")[1:] == [f"{name} (1)" for name in ENGLISH_ORDER]
    assert [str(partner) for partner in read_partners()] == ENGLISH_ORDER
    assert order_on(client, "/en/progress/1403/plans/1/history/") == ENGLISH_ORDER


@pytest.mark.engines
def test_worker_sorts_migrated_entries(client):
    for name, english in NAMES.items():
        build_firms.firm(name, name_en=english)
    DirectoryEntry.objects.update(sort_text_en="")

    publish_what_expired()

    assert order_on(client, "/en/members/") == ENGLISH_ORDER


def test_page_lists_own_open_vacancies(client):
    firm = build_firms.firm()
    build_jobs.vacancy(firm, title_en="Later", ends_in=9)
    build_jobs.vacancy(firm, title_en="Sooner", ends_in=0)
    build_jobs.vacancy(firm, title_en="Expired", ends_in=-1)
    build_jobs.vacancy(title_en="Elsewhere")

    assert texts(section(client.get(f"/en/members/{firm.slug}/"), "jobs"), "a") == ["Sooner", "Later"]


def test_no_vacancies_without_the_module(client):
    build.cluster()
    firm = build_firms.firm()
    build_jobs.vacancy(firm)
    switch_modules(choices={"jobs": False})

    assert sections(client.get(f"/members/{firm.slug}/")) == []


def test_sector_shown_without_capabilities(client):
    firm = build_firms.firm(sections=[build_firms.section(name_en="Software")])

    response = client.get(f"/en/members/{firm.slug}/")

    assert sections(response) == []
    assert "Sector: Software" in section(response, "facts").text

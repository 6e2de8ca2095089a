"""Whatever a producer takes part in, no public page, file or API says anything of them without consent."""

import re
from collections import Counter

import pytest
from django.utils import timezone

from market.models import AnswerPartner, Need
from members.models import JointAction
from members.services.staff_entry import edit_member
from notices.models import NoticeReply
from opendata.tables import TABLES
from search.indexing import refresh_entries
from tests.editions import build_editions
from tests.ideas import build_ideas
from tests.market import build_cases, build_joint, build_needs
from tests.members import build_firms
from tests.members.staff_pages import browser_of
from tests.notices import build_notices
from tests.support import build
from tests.trainings import build_jobs, build_trainings

NAME = "گلنسا"
PERSONAL = {"name_en": "Golnesa", "contact_phone": "09137654321", "address": "کوچه نرگس", "about": "جاجیم‌باف"}
PERSONAL |= {"city": "ابرکوه", "website": "https://jajim.example", "public_phone": "03532820000", "slug": "golnesa"}
NEVER = ["9137654321", "۹۱۳۷۶۵۴۳۲۱", "نرگس"]
WORDS = [NAME, "Golnesa", "golnesa", "جاجیم", "ابرکوه", "jajim", "3532820000", *NEVER]
STARTS = [
    "/", "/en/", "/sitemap.xml", "/feed.atom", "/jobs/feed.atom", "/en/jobs/", "/market/needs/feed.atom",
    "/trainings/feed.atom", "/members/firms.csv", "/members/networks/one/", "/market/needs/1/", "/jobs/1/",
    "/search/?q=کارآموز", "/progress/1403/editions/1/", "/progress/1403/editions/1/snapshot.json",
    *(f"/api/v1/{name}" for name in TABLES), *(f"/open-data/{name}.csv" for name in TABLES),
]  # fmt: skip
SAME_PAGE = re.compile(r"\d+|=[^&]*")  # addresses that differ only in these show the same kind of page


@pytest.fixture
def producer(db):
    """Takes part in everything, and has agreed to everything but being listed."""
    made, capability = build_editions.ready_year(), build_firms.capability()
    lists = {"sections": [build_firms.section()], "capabilities": [capability]}
    consents = build_firms.SHOWN | {"is_listed": False}
    firm = build_firms.producer(NAME, active_since=build_firms.LONG_AGO, **lists, **consents, **PERSONAL)
    others = [build_firms.firm(active_since=build_firms.LONG_AGO, **lists) for _number in range(5)]
    for member in (firm, *others):
        build_firms.firm_return(member, made.year)
    network = build_joint.network(firm, *others)
    JointAction.objects.create(network=network, done_on=made.year.start, title="نمایشگاه")
    won = build_needs.need(Need.State.DECIDED, [capability], outcome="local")
    bid = build_needs.answer(won, firm, state="chosen")
    facts = {"network": network, "share": 10, "task": "رنگ", "confirmed_at": timezone.now()}
    AnswerPartner.objects.create(answer=bid, firm=others[0], **facts)
    asked = {"text": "چه رنگی؟", "answer": "سرخ", "answered_at": timezone.now(), "asked_by": build.user()}
    build_needs.need(capabilities=[capability]).questions.create(firm=firm, **asked)
    build_cases.row(firm=firm, names_buyer=True, released_at=timezone.now())
    build_ideas.idea("adopted", firm=firm)
    build_jobs.vacancy(firm)
    build_trainings.enrolment(build_trainings.course(), build_trainings.learner(NAME, added_by_firm=firm), firm=firm)
    NoticeReply.objects.create(notice=build_notices.notice(day=3), firm=firm, is_coming=True, names=NAME)
    build_editions.publish(build_editions.frozen(made))
    refresh_entries()
    return firm


def public_pages():
    """What a visitor reaches by links and through the sitemap: two of each kind of page."""
    visitor, waiting, seen, kinds = browser_of(None), list(STARTS), set(), Counter()
    while waiting:
        address = waiting.pop(0)
        kind = SAME_PAGE.sub("", address)
        if address in seen or (kinds[kind] >= 2 and address not in STARTS):
            continue
        seen.add(address)
        kinds[kind] += 1
        page = visitor.open(address) if address in STARTS else visitor.get(address)
        yield page
        links = page.links + re.findall(r"<loc>https://[^/]+([^<]+)", page.source)
        waiting += [link for link in links if not link.startswith(("/en/", "/static/", "/accounts/", "/admin/"))]


def found_in(pages, words):
    return {page.url: found for page in pages if (found := [word for word in words if word in page.source])}


@pytest.mark.long
def test_nothing_of_a_producer_is_public_without_consent(producer, staff):
    visitor, pages = browser_of(None), list(public_pages())
    assert len(pages) > 100
    assert found_in(pages, [*WORDS, producer.tracking_code]) == {}
    for address in ("/members/golnesa/", "/members/golnesa/write/", "/api/v1/firms/golnesa"):
        assert visitor.get(address).status == 404
    searches = [visitor.open(address, {"q": "گلنس"}) for address in ("/search/", "/members/")]
    assert found_in(searches, WORDS) == {}
    assert not [link for link in searches[0].links if link.startswith("/jobs/1")]

    edit_member(firm=producer, values={"is_listed": True}, by=staff, seen=0, channel="paper")
    refresh_entries()

    pages = [visitor.open(address) for address in [*STARTS, "/members/golnesa/"]]
    named = {"/members/golnesa/", "/members/networks/one/", "/jobs/1/", "/api/v1/firms", "/api/v1/jobs"}
    assert named <= set(found_in(pages, [NAME])), "With consent the same pages do name the producer."
    assert found_in(pages, NEVER) == {}

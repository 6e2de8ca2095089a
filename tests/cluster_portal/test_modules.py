"""A module that is off leaves menus, dashboard, search, help and messages. Its data and published pages stay."""

import pytest
from django.core import mail
from django.core.management import call_command

from cluster_portal.help import PAGES
from core import modules
from council.models import Cluster, Section
from council.services.modules import switch_modules
from filing.models import StateChange
from ideas.models import Idea
from notices.following.subjects import offered_topics
from post import kinds
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from post.tasks import clock
from search.models import Kind
from tests import build
from tests.addresses import named_addresses
from tests.ideas import build_ideas
from tests.market import build_needs
from tests.members import build_firms
from tests.simulation.browser import Browser

pytestmark = pytest.mark.django_db
PAGE = "/en/admin/modules/"


@pytest.fixture(autouse=True)
def cluster(db):
    return build.cluster()


def as_user(user=None):
    return Browser(user, before_request=lambda: None)


def switch_off(*keys):
    switch_modules(choices=dict.fromkeys(keys, False))


def off():
    return [module.key for module in modules.switched_off()]


def test_every_declared_name_matches_something():
    known = {
        "urls": named_addresses(),
        "published": named_addresses(),
        "always_open": named_addresses(),
        "message_kinds": kinds.registered(),
        "jobs": clock.jobs(),
        "search_kinds": Kind.values,
        "help_pages": PAGES,
    }
    unmatched = [
        (module.key, part, pattern)
        for module in modules.registered().values()
        for part, names in known.items()
        for pattern in getattr(module, part)
        if not any(modules.matches(name, [pattern]) for name in names)
    ]
    assert unmatched == []


def test_a_portal_that_never_chose_has_its_old_modules_on():
    assert {"market", "tenders", "jobs", "ideas", "handover", "surveys", "english"}.isdisjoint(off())


def test_staff_switch_a_module_off_and_on_and_the_audit_log_says_so(staff):
    browser = as_user(staff)

    browser.open(PAGE).find_form("ideas").submit({"ideas": None})
    without = browser.open("/en/admin/").links + browser.open("/en/").links
    browser.open(PAGE).find_form("ideas").submit({"ideas": "on"})
    again = browser.open("/en/admin/").links + browser.open("/en/").links

    assert set(again) - set(without) == {"/en/ideas/", "/en/admin/ideas/idea/"}
    entries = StateChange.objects.filter(model="council.cluster").order_by("pk").values_list("new", "why", "by")
    assert list(entries) == [
        ("module switched off", "module ideas", staff.pk),
        ("module switched on", "module ideas", staff.pk),
    ]


def test_a_page_left_open_does_not_undo_a_colleagues_choice(staff):
    form = as_user(staff).open(PAGE).find_form("ideas")
    switch_off("jobs")

    form.submit({"ideas": None})

    assert {"jobs", "ideas"} <= set(off())


def test_tenders_go_with_the_market_and_cannot_return_alone(staff):
    browser = as_user(staff)
    browser.open(PAGE).find_form("market").submit({"market": None})

    refused = browser.open(PAGE).find_form("market").submit({"tenders": "on"})

    assert "“Tenders” needs “Market”" in refused.text
    assert off()[:2] == ["market", "tenders"]


def test_only_who_may_change_the_cluster_can_switch(supervisor):
    assert as_user(supervisor).post(PAGE).status == 403
    assert Cluster.objects.get().modules is None


def test_a_published_page_stays_with_a_banner_and_leaves_home_page_sitemap_and_search():
    need, visitor = build_needs.need(title="Looms wanted"), as_user()
    call_command("tick")
    path = f"/en/market/needs/{need.number}/"
    places = ["/en/", "/sitemap-needs.xml", "/en/search/?q=looms"]
    assert [place for place in places if path in visitor.open(place).source] == places

    switch_off("market")

    page = visitor.open(path)
    assert ("Looms wanted" in page.text, "Archived page." in page.source) == (True, True)
    assert [place for place in places if path in visitor.open(place).source] == []


def test_search_does_not_offer_the_pages_of_a_module_that_is_off():
    call_command("tick")
    assert "/en/ideas/submit/" in as_user().open("/en/search/?q=idea").links

    switch_off("ideas")

    assert [link for link in as_user().open("/en/search/?q=idea").links if "/ideas/" in link] == []


def test_a_form_sent_after_the_switch_saves_nothing_and_returns_what_was_typed():
    switch_off("ideas")

    page = as_user().post("/en/ideas/submit/", {"title": "A shared dye workshop"})

    assert (page.status, Idea.objects.count()) == (409, 0)
    assert "The cluster does not currently use “Ideas”." in page.text
    assert "A shared dye workshop" in page.source


def test_dashboard_and_help_leave_it_out_and_its_rows_return(facilitator):
    idea, browser = build_ideas.idea(title="A shared dye workshop"), as_user(facilitator)
    build.approve(build.activity(build.plan()).plan)
    assert any("/ideas/idea/?" in link for link in browser.open("/en/admin/").links)

    switch_off("ideas")

    assert [link for path in ("", "help/") for link in browser.open(f"/en/admin/{path}").links if "idea" in link] == []
    assert "This module is switched off" in browser.open("/en/admin/help/ideas/").text
    assert idea.title not in browser.open("/en/admin/find/?q=workshop").text
    switch_modules(choices={"ideas": True})
    assert idea.title in browser.open("/en/admin/ideas/idea/").text


def test_queued_messages_of_the_module_are_dropped_and_others_leave(monkeypatch):
    monkeypatch.setattr(kinds, "find", lambda _name: None)  # the kinds' own checks do not decide here
    for name in ("ideas.draft", "members.notice"):
        kind = kinds.Kind(name, name)
        send_later(key=name, channel="mail", to="a@example.org", subject=name, body="…", kind=kind)
    switch_off("ideas")

    deliver_due()

    assert [sent.subject for sent in mail.outbox] == ["members.notice"]
    assert not Message.objects.filter(state=Message.State.WAITING).exists()


def test_its_scheduled_jobs_pause_but_expired_drafts_are_still_deleted(monkeypatch):
    ran = []
    jobs = {name: lambda name=name: ran.append(name) for name in ("yearly returns", "drafts of ideas")}
    monkeypatch.setattr("post.management.commands.tick.jobs", lambda: jobs)
    switch_off("surveys", "ideas")

    call_command("tick")

    assert ran == ["drafts of ideas"]


def test_its_topics_cannot_be_followed():
    assert "jobs" in offered_topics()

    switch_off("jobs")

    assert "jobs" not in offered_topics()
    assert "This service is not available" in as_user().open("/en/notices/follow/jobs/").text


def test_a_firm_is_not_asked_for_a_survey_that_is_off(firm_a):
    build_firms.representative(user=firm_a)
    build_firms.return_round()
    assert "Annual survey" in as_user(firm_a).open("/en/accounts/").text

    switch_off("surveys")

    assert "Annual survey" not in as_user(firm_a).open("/en/accounts/").text


def test_english_fields_are_hidden_and_keep_their_values(staff):
    section = build_firms.section(name_en="Weaving", text_en="Two\nlines")
    switch_off("english")

    page = as_user(staff).open(f"/en/admin/council/section/{section.pk}/change/")
    page.find_form("name").submit({"name": "بافندگی"})

    assert "in English" not in page.text
    assert Section.objects.values_list("name", "name_en", "text_en").get() == ("بافندگی", "Weaving", "Two\nlines")

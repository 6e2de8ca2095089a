"""A module that is off leaves menus, dashboard, search, help and messages. Its data and published pages stay."""

import re
from urllib.parse import urlsplit

import pytest
from django.core import mail
from django.core.management import call_command
from django.urls import resolve
from django.utils import translation

from cluster_portal.help import PAGES
from core import modules
from council.models import Cluster, Section
from council.services.modules import switch_modules
from filing.models import StateChange
from ideas.models import Idea
from market.models import Need
from members.domain.surveys.verdict import Answer, Question
from members.domain.surveys.verdict_links import VERDICT_LINK
from members.models import VerdictBallot
from notices.registries.subjects import offered_topics
from post import kinds
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from post.tasks import clock
from search.models import Kind
from tests.ideas import build_ideas
from tests.market import build_needs
from tests.members import build_firms
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.addresses import named_addresses
from tests.test_architecture import ROOT, rooms_files
from tests.trainings import build_jobs

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster")]
PAGE = "/en/admin/modules/"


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
        "code": [".".join(path.relative_to(ROOT).with_suffix("").parts) for path in rooms_files()],
        "message_kinds": kinds.registered(),
        "jobs": clock.jobs(),
        "search_kinds": Kind.values,
        "help_pages": PAGES,
    }
    patterns = [
        (module.key, part, pattern)
        for module in modules.registered().values()
        for part in known
        for pattern in getattr(module, part)
    ]
    unmatched = [
        (key, part, pattern)
        for key, part, pattern in patterns
        if not any(modules.matches(name, [pattern]) for name in known[part])
    ]
    assert patterns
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


def test_archived_pages_offer_nothing_to_submit(staff):
    need, vacancy, call = build_needs.need(), build_jobs.vacancy(), build_ideas.call()
    asked = build_ideas.idea(Idea.State.ASKED, question="Which dyes?")
    paths = [
        *("/en/market/", "/en/market/needs/", f"/en/market/needs/{need.number}/", "/en/market/cases/"),
        *("/en/jobs/", f"/en/jobs/{vacancy.number}/", "/en/ideas/", f"/en/ideas/calls/{call.slug}/"),
        *(f"/en/ideas/track/{asked.code}/", "/en/dues/"),
    ]
    switch_off("market", "jobs", "ideas")

    for browser in (as_user(), as_user(staff)):
        for page in map(browser.open, paths):
            assert "Archived page." in page.source
            assert not re.search(
                "Open for bids|Open now|call is open|Get alerts|Send reply|Submit bid|to reply", page.text
            )
            assert closed_links(page) == []


def closed_links(page):
    with translation.override("en"):
        names = {resolve(urlsplit(link).path).view_name for link in page.links if link.startswith("/en/")}
    owners = {name: modules.blocking("urls", name) for name in names}
    return [name for name, module in owners.items() if module and not modules.matches(name, module.published)]


def test_without_tenders_none_can_be_announced_but_an_announced_one_can_be_corrected(facilitator):
    tender, browser = build_needs.need(setad_number="1103000001000001"), as_user(facilitator)
    paths = ["/en/market/needs/mine/", f"/en/market/needs/mine/{tender.number}/", "/en/admin/market/need/"]

    switch_off("tenders")

    assert [closed_links(browser.open(path)) for path in paths] == [[], [], []]
    assert browser.post("/en/market/needs/mine/purchase/").status == 409
    assert browser.open(f"{paths[1]}correct/").find_form("title")


def test_staff_confirm_before_they_switch_off_what_people_wait_on(staff):
    build_needs.need(), build_needs.need(Need.State.DRAFT), build_jobs.vacancy(), build_firms.return_round()
    build_ideas.idea(), build_ideas.idea(), build_ideas.call(), build_ideas.call(opens_in=-9, closes_in=-2)
    keys = ("market", "jobs", "ideas", "surveys")

    asked = as_user(staff).open(PAGE).find_form("ideas").submit(dict.fromkeys(keys))

    assert asked.tree.xpath("//*[@id='unfinished']/ul/li/text()") == [
        "Requests and tenders without an outcome: 1",
        "Open vacancies: 1",
        "Ideas without a decision: 2",
        "Open calls for ideas: 1",
        "Open annual surveys: 1",
    ]
    assert set(keys).isdisjoint(off())
    asked.find_form("confirmed").submit({"confirmed": "on"})
    assert set(keys) <= set(off())


def test_tick_covers_only_the_shown_work(staff):
    build_jobs.vacancy()
    build_ideas.idea()
    asked = as_user(staff).open(PAGE).find_form("jobs").submit({"jobs": None})

    again = asked.find_form("confirmed").submit({"ideas": None, "confirmed": "on"})

    assert "Ideas without a decision: 1" in again.text
    assert "confirmed" not in again.find_form("confirmed").values
    assert {"jobs", "ideas"}.isdisjoint(off())


def test_a_verdict_link_takes_no_answers_while_surveys_are_off(firm_a):
    firm, survey = build_firms.representative(user=firm_a).firm, build_firms.return_round()
    token = VERDICT_LINK.token(f"{firm.pk}-{survey.pk}", user=firm_a)
    form = as_user().open(f"/en/members/desk/opinion/{token}/").find_form(f"verdict-{Question.values[0]}")
    switch_off("surveys")

    page = form.submit({f"verdict-{Question.values[0]}": Answer.values[0]})

    assert (page.status, VerdictBallot.objects.count()) == (409, 0)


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

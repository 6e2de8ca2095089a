"""After the sign-off: the network's years, its names, and what stops."""

import datetime as dt
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from accounts.registries import waiting
from actionplans.notifications.message_kinds import visit_is_still_due
from actionplans.notifications.visits import remind_of_visits
from actionplans.services.opening import open_year
from core import governance
from council.models import Cluster, ProgramYear
from council.registries.redating import DateChange
from council.services import adopt_decision, revoke_decision
from handover import services
from handover.hooks.subjects import follow_date
from post.models import Message
from tests.council.build_council import ready
from tests.handover import build_handover
from tests.market.build_findings import approved_plan
from tests.reports.shown import section, shown
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def sign_off(by):
    """On 15 May 2024, in the third and last year of the programme."""
    decision = ready()
    services.propose_closing(decision=decision, exception="One task is left.", by=by)
    return adopt_decision(decision=decision, by=by)


def save_names(client, **values):
    url = reverse("admin:council_names")
    return client.post(url, form_with(client.get(url), "since") | values)


def test_years_open_without_a_limit_only_after_the_sign_off(staff):
    build.year()
    with pytest.raises(ValidationError, match="lasts 3 years"):
        open_year(by=staff)
    sign_off(staff)

    opened = [open_year(by=staff) for _year in range(9)]

    assert (opened[-1].ordinal, {year.is_network_year for year in opened}) == (12, {True})
    assert [(year.year, year.is_network_year) for year in ProgramYear.objects.of_programme()] == [(1403, False)]


def test_a_year_of_an_extended_programme_is_the_networks_if_it_begins_after_the_sign_off(staff_client, staff):
    cluster, later = build.cluster(years=5), build.year(1404, "planning")
    decision = sign_off(staff)
    profile = staff_client.get(reverse("admin:council_cluster_change", args=[cluster.pk]))
    assert (later.is_network_year, ProgramYear.objects.of_programme().count()) == (True, 1)
    assert "first_year" not in form_with(profile, "province")

    revoke_decision(decision=decision, by=staff, why="A mistake")

    assert (later.is_network_year, ProgramYear.objects.of_programme().count()) == (False, 2)


def test_the_clusters_date_is_migrated_and_follows_a_correction(staff):
    decision, june = sign_off(staff), dt.date(2024, 6, 1)
    Cluster.objects.update(handed_over_on=None)

    import_module("handover.migrations.0009_date_on_cluster").copy_date(apps, None)
    assert governance.handed_over_on() == build.APPROVAL_DAY

    list(follow_date(DateChange(decision=decision, old=decision.adopted_on, new=june, reason="A typo", by=staff)))
    assert governance.handed_over_on() == june


def test_pages_say_who_has_run_the_cluster_since_when(client, staff):
    build.cluster(handover_due_year=1403)
    build_handover.criterion(3, as_of=build.APPROVAL_DAY)
    build_handover.network(name_en="Another network")
    build_handover.duty(receiver=build_handover.network(name_en="Weavers’ Association"))
    sign_off(staff)
    open_year(by=staff)

    for url in ("/en/", "/en/handover/", "/en/progress/1403/", "/en/progress/1404/"):
        response = client.get(url)
        assert section(response, "run-by").text == "Weavers’ Association has run the cluster since 15 May 2024."
        assert [text for text in ("handover is due", "ready for handover") if text in shown(response).text] == []
    assert "One of the network’s own years." in shown(response).text
    assert "has run the cluster" not in shown(client.get("/en/progress/1403/?as_of=1403-01-20")).text


def test_the_programmes_reminders_stop(staff, supervisor):
    build.year()
    build_handover.criterion()
    build_handover.duty()
    titles = {"Supervision visit due", "Handover criteria to assess", "Overdue handover tasks"}

    def tasks():
        return {item.title for user in (staff, supervisor) for item in waiting.items_for(user) if item.count}

    with time_machine.travel("2024-09-01T08:00Z"):
        remind_of_visits()
    queued = Message.objects.get(key__startswith="visit-due/")
    assert (titles - tasks(), visit_is_still_due(queued)) == (set(), True)

    sign_off(staff)

    with time_machine.travel("2024-12-01T08:00Z"):
        remind_of_visits()
    assert (titles & tasks(), visit_is_still_due(Message.objects.get(key__startswith="visit-due/"))) == (set(), False)
    assert {"Steps after the handover", "Plan the year 1404"} <= tasks()


def test_names_apply_from_their_date_and_can_be_removed(staff_client, staff):
    sign_off(staff)
    plan = approved_plan()
    build.funding(plan, approved=1_000_000, decision=plan.approved_by)
    build.seat("Old", "supervisor", valid_to=build.APPROVAL_DAY)
    build.seat("New", "supervisor", valid_from=dt.date(2024, 9, 22), firm_name="Loom Works")

    save_names(staff_client, since="1403/07/01")

    def text(url):
        return shown(staff_client.get(url)).text

    earlier, members = text("/en/progress/1403/money/?as_of=1403-06-31"), text("/en/council/")
    assert "a council decision" in earlier
    assert "Board" in shown(staff_client.get("/en/progress/1403/?as_of=1403-06-31")).one("nav", class_="nav").text
    assert "a board decision" in text("/en/progress/1403/money/?as_of=1403-07-01")
    assert "New Inspector Loom Works" in members
    assert "Old Technical supervisor" in members
    assert "council" not in (members + text("/en/admin/")).lower()
    assert "شورا" not in text("/council/")
    staff_client.post("/en/admin/council/cluster/names/", {"remove": "2024-09-22"})
    assert "Council members" in text("/en/council/")


@pytest.mark.usefixtures("cluster")
def test_a_name_cannot_hold_markup_or_placeholders(staff_client):
    for name in ("<b>board", "100%", "{board}", 'a"b', ""):
        assert save_names(staff_client, body_en=name).status_code == 422
    assert Cluster.objects.get().governance_names is None


@pytest.mark.parametrize("is_open", [False, True])
def test_checklist_leads_to_the_networks_year(staff_client, staff, time_machine, is_open):
    build.cluster()
    sign_off(staff)
    if is_open:
        build.year(1404, state="planning")
    time_machine.move_to(dt.datetime(2024, 6, 1, tzinfo=dt.UTC))
    staff_client.force_login(staff)
    url = staff_client.get(reverse("admin:handover_next_steps")).context["rows"][-1]["url"]

    page = staff_client.get(url, follow=True)

    assert ("/year/1404/" in page.request["PATH_INFO"]) if is_open else (page.context["next_year"] == 1404)


def test_the_checklist_is_ticked_by_what_happens_after_the_sign_off(staff_client, staff, supervisor, administrator):
    build.cluster(host_institution=build.institution())
    User.objects.update(joined_at=dt.datetime(2023, 1, 1, tzinfo=dt.UTC))
    sign_off(staff)

    def ticks():
        return {row["is_done"] for row in staff_client.get(reverse("admin:handover_next_steps")).context["rows"]}

    assert ticks() == {False}
    for user in (staff, administrator):
        build_handover.officer(build_handover.network(), user)
    build.seat(user=supervisor, valid_from=build.LAST_DAY_1403)
    build.rule(valid_from=build.LAST_DAY_1403)
    save_names(staff_client)
    Cluster.objects.update(host_institution=build.institution(kind="network"))
    build.year(1404)
    assert ticks() == {True}

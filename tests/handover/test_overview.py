"""The Handover screen."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.domain import roles
from council.models import Cluster, Decision
from handover.models import Criterion
from persian.jalali import today
from tests.handover import build_handover
from tests.support import build
from tests.support.forms import submit_form
from tests.support.screens import content, filled_buttons, links, table_rows, words

pytestmark = pytest.mark.django_db
PAGE = "/en/admin/handover/overview/"


@pytest.fixture
def desk(client, staff):
    client.force_login(staff)
    return client


def rows(client):
    return [words(row) for row in table_rows(client.get(PAGE))]


def offered(client):
    return links(content(client.get(PAGE)))


def is_unfolded(client):
    return 'finish" open>' in client.get(PAGE).text


def task(state="planned", **fields):
    values = {"title_en": "Mail", "due_on": today() + dt.timedelta(days=1)}
    return build_handover.duty(state, **values | fields)


def test_empty_portal(desk):
    assert filled_buttons(desk.get(PAGE)) == ["Add a task"]
    assert "Tasks accepted" not in desk.get(PAGE).text
    assert not is_unfolded(desk)


def test_default_criteria_are_shown_then_added(desk):
    url = offered(desk)["Add the default criteria"]
    assert "At least two business networks are active" in desk.get(url).text
    assert not Criterion.objects.exists()

    page = submit_form(desk, url, button="Add the default criteria")

    assert "10 criteria were added" in page.text
    assert "Add the default criteria" not in offered(desk)


def test_default_criteria_are_added_once(desk):
    url = offered(desk)["Add the default criteria"]
    desk.post(url)

    assert "have already been added" in desk.get(url).text


def test_search_finds_tasks_and_criteria(desk):
    task(title_en="Newsletter dispatch")
    build_handover.criterion(text_en="Newsletter income")

    found = links(content(desk.get("/en/admin/find/", {"q": "newsletter"})))

    assert {"Newsletter dispatch", "Newsletter income"} <= set(found)


def test_rows_say_when_and_by_whom(desk):
    joint, handed = task("shadowing"), task("transferred")

    assert f"Done jointly since {joint.shadowing_on.day} " in rows(desk)[0]
    assert str(handed.transferred_by) in rows(desk)[1]


def test_figures(desk):
    task()
    task("accepted")
    build_handover.criterion(score=3)
    build_handover.criterion(score=1)
    build_handover.criterion(score=4, must_have=False)

    expected = "Tasks accepted 1 of 2 Required criteria met 1 of 2 Readiness 66.7% assessed 21 Sep 2024"
    assert expected in words(content(desk.get(PAGE)))


def test_readiness_is_unknown_before_an_assessment(desk):
    build_handover.criterion()

    assert "Readiness — Not assessed" in words(content(desk.get(PAGE)))


def test_task_steps_ask_first(desk):
    duty = task()
    for label in ("Start working jointly", "Hand over"):
        assert "This cannot be undone." in desk.get(offered(desk)[label]).text
        submit_form(desk, offered(desk)[label], button=label)

    duty.refresh_from_db()
    assert duty.state == "transferred"
    assert rows(desk)[0].endswith("Awaiting the network")


def test_step_taken_meanwhile_has_no_button(desk):
    page = desk.get(reverse("admin:handover_step", args=[task("shadowing").pk, "begin"]))

    assert "<button" not in content(page)


def test_overdue_and_returned_tasks(desk):
    task("shadowing", returned_because="No keys", due_on=today() - dt.timedelta(days=1))
    task(due_on=today())

    assert "Reason for return: No keys Returned Overdue" in rows(desk)[0]
    assert rows(desk)[1].endswith("Planned Start working jointly")


def test_rows_name_their_network_if_there_are_several(desk):
    task(receiver=build_handover.network(name_en="North"))
    assert "North" not in rows(desk)[0]
    assert "To North" in words(content(desk.get(PAGE)))

    task()

    assert "to North" in rows(desk)[0]


def test_criteria(desk):
    confirmed = {"confirmed_by": build.adopted_decision()}
    build_handover.criterion(score=3, text_en="Board", **confirmed)
    build_handover.criterion(score=0, text_en="Fair", must_have=False, **confirmed)
    build_handover.criterion(text_en="Income", threshold=None)

    assert rows(desk) == [
        "Income To be confirmed by the council Not assessed No pass score yet",
        "Fair (optional) Score 0 of 4 Pass score 3",
        "Board Score 3 of 4 Met",
    ]


def test_confirmation_needs_an_adopted_decision(desk):
    build_handover.criterion()

    assert "Record confirmation" not in offered(desk)


@pytest.mark.parametrize(
    ("role", "filled", "buttons"),
    [
        ("council_member", [], set()),
        ("supervisor", ["Assess"], {"Assess"}),
        ("facilitator", [], {"Start working jointly", "Propose the sign-off"}),
        ("staff", ["Record confirmation"], {"Start working jointly", "Propose the sign-off", "Checklist (PDF)"}),
        ("administrator", [], {"Checklist (PDF)", "Transfer roles"}),
    ],
)
def test_buttons_follow_permissions(client, person_in, role, filled, buttons):
    task()
    build_handover.criterion()
    build.adopted_decision()
    client.force_login(person_in(role))
    restricted = {"Assess", "Start working jointly", "Propose the sign-off", "Checklist (PDF)", "Transfer roles"}

    assert filled_buttons(client.get(PAGE)) == filled
    assert restricted & set(offered(client)) == buttons


def test_treasurer_is_refused(client):
    treasurer = build.user(is_staff=True)
    treasurer.groups.add(Group.objects.get(name=roles.TREASURER))
    client.force_login(treasurer)

    assert client.get(PAGE).status_code == 403
    assert client.get(reverse("admin:handover_duty_changelist")).status_code == 403


def test_finish_unfolds_when_nothing_is_outstanding(desk):
    task("accepted")
    build_handover.criterion(score=3)
    assert not is_unfolded(desk)

    Criterion.objects.update(confirmed_by=build.adopted_decision())

    assert is_unfolded(desk)
    assert filled_buttons(desk.get(PAGE)) == ["Propose the sign-off"]


def test_only_an_open_proposal_is_linked(desk):
    build_handover.closing(build.decision())
    assert "Open proposal" in offered(desk)

    Decision.objects.update(state="rejected")

    assert "Open proposal" not in offered(desk)


def test_sign_off_links_to_its_decision(desk):
    decision = build.adopted_decision()
    build_handover.closing(decision, state="closed", closed_on=decision.adopted_on, exception="No account yet")

    assert is_unfolded(desk)
    assert offered(desk)[f"Decision {decision.number}"] == f"/en/admin/council/decision/{decision.pk}/change/"
    assert "No account yet" in desk.get(PAGE).text
    assert filled_buttons(desk.get(PAGE)) == ["See the steps"]


def test_handed_over_cluster_records_it(desk):
    build.cluster()
    assert "Record the handover" not in offered(desk)

    Cluster.objects.update(stage="handed_over")

    assert is_unfolded(desk)
    assert filled_buttons(desk.get(PAGE)) == ["Record the handover"]
    assert desk.get(offered(desk)["Record the handover"]).context["subject"] == "handover"


@pytest.mark.parametrize("count", [1, 3])
def test_query_count(desk, django_assert_num_queries, count):
    build_handover.closing(build.decision())
    for _row in range(count):
        task("accepted")
        task("transferred")
        task(holder_seat=build.seat())
        build_handover.criterion(score=2)

    with django_assert_num_queries(11):
        desk.get(PAGE)


@pytest.mark.parametrize(
    ("name", "asked", "query"),
    [
        ("board", {"waits": "overdue"}, "?waits=overdue"),
        ("duty_changelist", {}, ""),
        ("criterion_changelist", {}, ""),
        ("handoverclosing_changelist", {}, "?show=finish"),
        ("pack", {}, "?show=finish"),
    ],
)
def test_old_urls_redirect(desk, name, asked, query):
    assert desk.get(reverse(f"admin:handover_{name}"), asked).url == reverse("admin:handover_overview") + query

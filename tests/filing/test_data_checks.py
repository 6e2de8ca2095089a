"""Records to review: listed while a check finds them, until they are fixed or marked as reviewed."""

import pytest
from django.urls import reverse

from accounts.registries import waiting
from council.models import Institution
from filing import data_checks
from filing.models import StateChange
from post.tasks import clock
from tests.support import build
from tests.support.forms import submit_form

PAGE = "/admin/records-to-review/"


def without_website():
    for row in Institution.objects.filter(website="").order_by("pk"):
        yield data_checks.Finding(row.key, f"{row.key} has no website", "/admin/council/institution/", "Add it")


@pytest.fixture
def found(db, monkeypatch):
    monkeypatch.setattr(data_checks, "_checks", {})
    data_checks.register(data_checks.DataCheck("websites", "Websites", "council.change_institution", without_website))
    return [build.institution(key=key) for key in ("first", "second")]


def listed(client):
    return [finding.key for _check, findings in client.get(PAGE).context["groups"] for finding in findings]


def on_dashboard(user):
    return [item.count for item in waiting.items_for(user) if item.url == reverse("admin:data_review")]


def test_a_finding_leaves_the_list_and_the_dashboard_once_fixed_or_reviewed(client, staff, found):
    client.force_login(staff)
    clock.jobs()["check stored records"]()
    assert (listed(client), on_dashboard(staff)) == (["first", "second"], [2])

    Institution.objects.filter(key="first").update(website="https://example.org")
    assert (listed(client), on_dashboard(staff)) == (["second"], [1])

    for _twice in range(2):
        assert client.post(PAGE, {"check": "websites", "finding": "second"}).status_code == 302
    assert (listed(client), on_dashboard(staff)) == ([], [])
    assert list(StateChange.objects.filter(new="reviewed").values_list("by", "why")) == [(staff.pk, "second")]


def test_only_who_has_the_permission_of_a_check_sees_or_reviews_its_findings(client, supervisor, found):
    data_checks.scan()
    client.force_login(supervisor)
    assert (client.get(PAGE).status_code, on_dashboard(supervisor)) == (403, [])

    data_checks.register(data_checks.DataCheck("other", "Other", "council.view_institution", list))
    assert listed(client) == []
    assert client.post(PAGE, {"check": "websites", "finding": "first"}).status_code == 403
    assert len(data_checks.open_findings("websites")) == 2


def test_closed_module_gives_no_advice(db, staff):
    cluster = build.cluster()
    assert "market.differing_cases" in [check.name for check in data_checks.checks_for(staff)]

    cluster.modules = {"market": False}
    cluster.save()

    assert "market.differing_cases" not in [check.name for check in data_checks.checks_for(staff)]


def test_review_can_be_undone(staff_client, staff, found):
    for row in found:
        data_checks.acknowledge(name="websites", key=row.key, by=staff)
    data_checks.scan()
    assert "?reopen=websites/second" in staff_client.get(f"{PAGE}?reviewed=1").text

    submit_form(staff_client, f"{PAGE}?reopen=websites/second", {"why": "Wrong row"})

    assert listed(staff_client) == ["second"]
    assert on_dashboard(staff) == [1]


def test_dashboard_runs_no_check(staff, found, django_assert_num_queries):
    data_checks.scan()
    data_checks.count_for(staff)  # reads the permissions

    with django_assert_num_queries(1):
        assert data_checks.count_for(staff) == 2


def test_review_page_corrects_the_count(staff_client, staff, found):
    data_checks.scan()
    build.institution(key="third")
    assert on_dashboard(staff) == [2]

    staff_client.get(PAGE)

    assert on_dashboard(staff) == [3]


def test_review_page_keeps_counts_of_other_checks(client, staff, supervisor, found):
    data_checks.register(data_checks.DataCheck("other", "Other", "council.view_institution", list))
    data_checks.scan()
    client.force_login(supervisor)

    client.get(PAGE)

    assert on_dashboard(staff) == [2]

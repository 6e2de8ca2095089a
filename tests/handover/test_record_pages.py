"""The record pages of criteria and tasks."""

import pytest
from django.contrib.auth.models import Permission
from lxml import html

from tests.handover import build_handover
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db


def url_of(row, page="change"):
    return f"/en/admin/handover/{row._meta.model_name}/{row.pk}/{page}/"


def texts(response, path):
    return [node.text_content().strip() for node in html.fromstring(response.text).xpath(path)]


def main_buttons(response):
    return texts(response, "//*[@class='page-actions']//a[contains(@class, 'primary')]")


def test_criterion_lists_scores_and_evidence(client, supervisor):
    criterion = build_handover.criterion()
    score = criterion.assessments.create(score=2, note="<b>Seen</b>", as_of=build_handover.DAY, by=supervisor)
    proof = build_handover.evidence(score)
    client.force_login(supervisor)

    page = client.get(url_of(criterion))

    assert "2 of 4" in page.text
    assert "&lt;b&gt;Seen" in page.text
    assert proof.caption in texts(page, "//a")
    assert main_buttons(page) == ["Record score"]


def test_scores_need_their_permission(client):
    reader = build.user(is_staff=True)
    reader.user_permissions.add(Permission.objects.get(codename="view_criterion"))
    client.force_login(reader)

    page = client.get(url_of(build_handover.criterion(score=2)))

    assert page.status_code == 200
    assert "2 of 4" not in page.text


def test_criterion_badge(client, staff, case):
    client.force_login(staff)
    results = {"Not assessed": (None, 3), "Not met": (2, 3), "Met": (3, 3), "No pass score yet": (3, None)}
    for expected, (score, threshold) in results.items():
        with case(expected=expected):
            page = client.get(url_of(build_handover.criterion(score=score, threshold=threshold)))
            assert texts(page, "//span[contains(@class, 'status')]") == [expected]


def test_confirmed_criterion_offers_reopening(client, staff):
    client.force_login(staff)

    page = client.get(url_of(build_handover.criterion(confirmed_by=build.adopted_decision())))

    assert main_buttons(page) == []
    assert "Reopen for editing" in page.text


def test_task_offers_its_next_step(client, staff, case):
    client.force_login(staff)
    network = build_handover.network()
    for state, buttons in {"planned": ["Start working jointly"], "shadowing": ["Hand over"], "accepted": []}.items():
        with case(state=state):
            assert main_buttons(client.get(url_of(build_handover.duty(state, receiver=network)))) == buttons


def test_task_is_edited_from_its_record(client, staff):
    duty = build_handover.duty()
    client.force_login(staff)

    page = submit_form(client, url_of(duty) + "?edit", {"title_en": "Run the website"}, button="Save")

    assert page.errors == []
    assert "Run the website" in page.text

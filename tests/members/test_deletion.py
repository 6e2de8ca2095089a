"""“Delete: entered by mistake”, for a firm."""

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.db.models import Q
from django.utils import timezone, translation

from accounts.registries import mistakes
from filing import frozen
from filing.models import StateChange, StoredFile
from members.models import DirectoryCell, Firm, Network
from members.notifications.staff import write_to_member
from members.services.deletion import delete_firm
from members.services.logos import set_logo
from members.services.merging import merge_firms
from persian.jalali import today
from post.models import Message
from tests.ideas import build_ideas
from tests.market import build_needs
from tests.members import build_firms, build_review
from tests.members.staff_pages import browser_of, url
from tests.reach import build_reach
from tests.support import build
from tests.support.forms import submit_form
from tests.support.images import image
from tests.trainings import certifying
from trainings.models import CourseFeedback

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture
def firm():
    return build_firms.firm("Test", sections=[build_firms.section()], contact_email="a@example.org", language="en")


def preview(user, firm):
    return browser_of(user).open(url("admin:members_firm_mistake", firm.pk)).text


def test_firm_goes_with_its_parts(staff_client, staff, firm, firm_a):
    build_firms.representative(firm, firm_a)
    build_review.document(firm)
    build_reach.visit(firm)
    build_reach.gathering([firm])
    build_ideas.idea(firm=firm)
    for upload in (image(), None):
        set_logo(firm=firm, upload=upload, by=staff)
    merge_firms(keep=firm, duplicate=build_firms.firm(), by=staff)
    entries, text = StateChange.objects.count(), preview(staff, firm)

    submit_form(staff_client, url("admin:members_firm_mistake", firm.pk), {"why": "A trial"}, twice=True)

    connection.check_constraints()
    assert "Visits to firms (1)" in text
    assert "This cannot be undone." in text
    assert not Firm.objects.exists()
    assert not Firm.history.exists()
    assert not StoredFile.objects.exists()
    assert not DirectoryCell.objects.exclude(count=0).exists()
    assert StateChange.objects.count() == entries + 1
    assert StateChange.objects.first().why == "Test: A trial"


def test_only_those_who_were_told_hear(staff, firm):
    untold = build_firms.firm(contact_email="b@example.org")
    write_to_member(firm, text="Welcome", by=staff)
    Message.objects.update(state="sent", sent_at=timezone.now())
    write_to_member(untold, text="Welcome", by=staff)

    for one in (firm, untold):
        delete_firm(firm=one, by=staff, why="A trial")

    assert list(Message.objects.order_by("pk").values_list("to", "state")) == [
        ("a@example.org", "sent"),
        ("b@example.org", "dropped"),
        ("a@example.org", "waiting"),
    ]


def test_refused_by_name(staff, firm, case):
    obstacles = {
        "Survey responses": lambda: build_firms.firm_return(firm),
        "Solar roofs": lambda: build_ideas.idea("scored", firm=firm, title="Solar roofs"),
        "Shared stand": lambda: build_reach.joint_action([firm, build_firms.firm()], title="Shared stand"),
    }
    for name, make in obstacles.items():
        with case(name=name):
            make()
            assert name in preview(staff, firm)
            with translation.override("en"), pytest.raises(ValidationError, match=name):
                delete_firm(firm=firm, by=staff, why="A trial")
            assert Firm.objects.filter(pk=firm.pk, entry__isnull=False).exists()


def test_frozen_report_refuses(staff, firm, monkeypatch):
    visit = build_reach.visit(firm)
    monkeypatch.setattr(frozen, "_finders", [lambda row: ["Report 1403"] if row == visit else []])
    with pytest.raises(ValidationError, match="Report 1403"):
        delete_firm(firm=firm, by=staff, why="A trial")


def test_preview_hides_sealed_rows(staff, firm, monkeypatch):
    monkeypatch.setitem(mistakes.RULES, "reach.Visit.firm", mistakes.Refuse(sealed=lambda: Q(visited_on=today())))
    before = preview(staff, firm)
    build_reach.visit(firm)
    assert preview(staff, firm) == before
    with translation.override("en"), pytest.raises(ValidationError, match="confidential"):
        delete_firm(firm=firm, by=staff, why="A trial")


def test_unreadable_rows_are_only_counted(administrator):
    assert mistakes.describe([build_ideas.idea()], administrator) == ["Ideas (1)"]


def test_bid_is_named_by_its_request(staff, firm):
    build_needs.answer(build_needs.need("closed", title="Fifty pallets"), firm)
    assert "Fifty pallets" in preview(staff, firm)


def test_feedback_is_only_counted():
    enrolment, answers = certifying.taught(certifying.ended_course()), dict.fromkeys(CourseFeedback.QUESTIONS, 3)
    feedback = CourseFeedback.objects.create(enrolment=enrolment, kind="after", **answers)
    [line] = mistakes.describe([feedback], build.user(is_superuser=True))
    assert line.endswith("(1)")


def test_frozen_report_protects_a_network(staff_client, monkeypatch):
    named, other = (Network.objects.create(key=key, name=key, kind="business") for key in ("named", "other"))
    monkeypatch.setattr(frozen, "_finders", [lambda row: ["Report 1403"] if row == named else []])
    refused = staff_client.post(url("admin:members_network_delete", named.pk), {"post": "yes"})
    staff_client.post(url("admin:members_network_delete", other.pk), {"post": "yes"})
    assert "Report 1403" in refused.text
    assert Network.objects.get() == named


def test_shared_file_stays(staff, firm):
    file = build_review.document(firm).file
    build_firms.firm(logo=file)
    delete_firm(firm=firm, by=staff, why="A trial")
    assert StoredFile.objects.get() == file


def test_producer_name_is_not_logged(staff):
    delete_firm(firm=build_firms.producer(), by=staff, why="A trial")
    assert StateChange.objects.get().why == "A trial"


def test_needs_reason_and_role(desk, staff, firm):
    assert desk.post(url("admin:members_firm_mistake", firm.pk), {"why": "A trial"}).status_code == 403
    with pytest.raises(ValidationError, match="Enter a reason"):
        delete_firm(firm=firm, by=staff, why=" ")

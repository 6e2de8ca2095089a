"""Joining, rejoining and merging respect what the firm said last. A clean application needs one confirmation."""

import pytest

from filing.data_checks import open_findings
from members.models import DirectoryEntry, Firm, FirmReview
from members.services.leaving import leave_cluster
from members.services.merging import merge_firms
from members.services.profile import switch
from members.services.rejoining import readmit_with
from members.services.suspension import suspend_firm
from ops.loading.loading import remove_sample
from tests.members import build_firms, build_review, registering
from tests.members.staff_pages import browser_of, messages_of, url
from tests.support import build

pytestmark = pytest.mark.django_db
HIDDEN = dict.fromkeys(build_firms.SHOWN, False)
NEW = {"address": "New Street", "contact_email": "new@example.org", "about": "Rugs"}
CHECK = "members.dropped_answers"


def apply(**fields):
    return build_review.application("Karun", user=build.user(), language="en", **fields)


def review_page(staff, application):
    return browser_of(staff).open(url("admin:members_review", application.pk))


def join(staff, application, firm, **sides):
    values = {f"{firm.tracking_code}-detail-{name}": side for name, side in sides.items()}
    values |= {"act": "send", "verdict": "join", f"look_alike-{firm.tracking_code}": "same"}
    page = review_page(staff, application).form("verdict").submit(values)
    firm.refresh_from_db()
    return page


def merge(staff, duplicate, firm, **sides):
    page = browser_of(staff).open(url("admin:members_firm_merge", firm.pk), {"duplicate": duplicate.pk})
    page = page.form("seen").submit({f"detail-{name}": side for name, side in sides.items()})
    firm.refresh_from_db()
    return page


@pytest.mark.parametrize(("unite", "state"), [(join, "active"), (join, "left"), (merge, "active")])
def test_a_newer_refusal_wins_and_the_reviewer_chooses_the_details(staff, unite, state):
    firm = build_firms.firm("Karun", state=state, address="Old Street", about="Kilims")

    unite(staff, apply(**HIDDEN, **NEW), firm, about="keep").accepted()

    assert (firm.state, firm.is_listed, DirectoryEntry.objects.count()) == ("active", False, 0)
    assert {name: getattr(firm, name) for name in NEW} == NEW | {"about": "Kilims"}


def test_the_applicant_is_told_the_truth_and_keeps_the_document(staff):
    firm, application = build_firms.firm("Karun", is_sample=True), apply(**HIDDEN)
    document = build_review.document(application)

    join(staff, application, firm).accepted()

    text = browser_of(None).open(url("members:register_track", application.tracking_code)).text
    assert f"{application.tracking_code} Status approved" in text
    assert list(firm.documents.all()) == [document]


def test_the_message_says_what_is_public_and_nothing_of_documents(staff):
    firm = build_firms.firm("Karun")

    join(staff, apply(**HIDDEN), firm).accepted()

    [(_to, body)] = messages_of("members.colleagues")
    assert ("documents" in body, "Not listed in the public directory." in body) == (False, True)


@pytest.mark.parametrize("is_represented", [False, True])
def test_an_applicant_widens_consent_only_if_nobody_else_represents_the_firm(staff, is_represented):
    firm = build_firms.firm("Karun", about="Secret", **HIDDEN)
    if is_represented:
        build_firms.representative(firm)

    join(staff, apply(), firm).accepted()

    assert list(DirectoryEntry.objects.values_list("about", flat=True)) == ([] if is_represented else [""])


@pytest.mark.parametrize("is_listed", [False, True])
def test_what_the_firm_chose_after_the_application_stands(staff, is_listed):
    firm, application = build_firms.firm("Karun", is_listed=not is_listed), apply(is_listed=not is_listed)
    switch(firm=firm, name="is_listed", is_on=is_listed, by=staff)

    join(staff, application, firm).accepted()

    assert firm.is_listed == is_listed


@pytest.mark.parametrize("is_listed", [False, True])
def test_a_duplicate_that_staff_entered_changes_no_consent(staff, is_listed):
    firm, duplicate = build_firms.firm(is_listed=is_listed), build_firms.firm(is_listed=not is_listed)
    FirmReview.objects.create(firm=duplicate, round=1, act="added")

    assert merge_firms(keep=firm, duplicate=duplicate, by=staff).firm.is_listed == is_listed


@pytest.mark.parametrize(
    ("was_listed", "answers", "order"),
    [(False, (True, False), (0, 1)), (False, (True, False), (1, 0)), (True, (False, True), (0, 1))],
)
def test_the_later_of_two_applications_counts_whenever_they_are_reviewed(staff, was_listed, answers, order):
    firm, user = build_firms.firm("Karun", is_listed=was_listed), build.user()
    FirmReview.objects.create(firm=firm, round=1, act="added")
    applications = [build_review.application("Karun", user=user, is_listed=answer) for answer in answers]

    for index in order:
        merge_firms(keep=firm, duplicate=applications[index], by=staff)

    assert DirectoryEntry.objects.exists() == answers[-1]


@pytest.mark.parametrize("state", ["left", "active"])
def test_an_imported_list_never_overrules_the_firms_refusal(staff, state):
    firm, imported = build_firms.firm(state=state, **HIDDEN), build_firms.firm(state="applied")
    FirmReview.objects.create(firm=imported, round=1, act="imported")

    if state == "left":
        step = readmit_with(firm, imported, by=staff)
    else:
        step = merge_firms(keep=imported, duplicate=firm, by=staff)

    assert (step.firm.state, step.firm.is_listed) == ("active", False)


def test_a_producer_cannot_be_left_without_a_mobile_number(staff):
    firm, application = build_firms.producer("Karun"), apply(contact_phone="06133330000")

    assert join(staff, application, firm).status == 422
    join(staff, application, firm, contact_phone="keep").accepted()


def test_an_application_that_an_earlier_release_closed_is_listed_until_it_is_merged(staff, english):
    firm, closed = build_firms.firm("Karun"), apply(state="rejected", **HIDDEN, **NEW)
    same = [{"look_alike": firm.tracking_code, "found": "same"}]
    FirmReview.objects.create(firm=closed, round=1, act="joined", note="Phoned", checklist=same)
    assert "rejected" not in browser_of(None).open(url("members:register_track", closed.tracking_code)).text

    [finding] = open_findings(CHECK)
    browser_of(staff).open(finding.url).form("seen").submit().accepted()

    firm.refresh_from_db()
    assert "still public" in finding.problem
    assert (firm.is_listed, firm.address, open_findings(CHECK)) == (False, "New Street", [])


def test_an_earlier_merge_is_listed_only_if_it_ignored_a_refusal():
    firm, refused, agreed = build_firms.firm(), apply(**HIDDEN), apply()
    for record in (refused, agreed):
        record.state, record.merged_into, record.is_listed = "merged", firm, False
        record.save()

    assert [finding.key for finding in open_findings(CHECK)] == [str(refused.pk)]


def test_one_confirmation_approves_a_clean_application_but_overrules_nothing(staff, facilitator):
    firm = apply()
    build_review.document(firm)

    def confirm(user, **values):
        return review_page(user, firm).form(button=("act", "confirm")).submit({"act": "confirm"} | values)

    assert confirm(staff, **{"check-name": "wrong"}).status == 422
    assert confirm(staff, verdict="reject", message="Not eligible").status == 422
    confirm(facilitator).accepted()
    confirm(staff).accepted()

    assert list(firm.reviews.values_list("act", flat=True)) == ["applied", "checked", "approved"]
    twin = review_page(staff, apply()).form("verdict")
    assert (("act", "confirm") in twin.buttons, twin.submit({"act": "confirm"}).status) == (False, 422)


def test_whoever_readmits_a_firm_reads_of_its_suspension(staff):
    firm = build_firms.firm("Karun")
    suspend_firm(firm=firm, by=staff, reason="Forged licence")
    leave_cluster(firm=firm, by=staff)

    assert "Forged licence" in browser_of(staff).open(url("admin:members_firm_standing", firm.pk, "rejoin")).text
    assert "Forged licence" in review_page(staff, apply()).text


@pytest.mark.parametrize("state", ["active", "left"])
def test_an_application_that_joined_a_sample_firm_goes_with_the_sample(client, staff, state):
    firm = build_firms.firm(national_id="10380284790", state=state, is_sample=True)
    join(staff, registering.applied(client), firm).accepted()

    remove_sample()

    assert not Firm.objects.exists()

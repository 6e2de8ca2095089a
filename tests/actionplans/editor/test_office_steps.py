"""The office's steps are shown as the office's, and change nothing that the supervisor verified."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from actionplans import services
from actionplans.models import IndicatorReading
from actionplans.services.returns import change_verdict, withdraw_report
from editions.domain.document.records import Records
from editions.services.verifying.histories import author_faults
from filing.services import record_change
from tests.actionplans.approved_plan import START
from tests.actionplans.editing import url
from tests.support.page_forms import form_with
from tests.support.paper import scan
from tests.support.verdicts import assert_same_roles

pytestmark = pytest.mark.django_db
WITH_SURVEY = "The survey’s jobs figures were withdrawn."
RETURN = "Return a verified report"


@pytest.fixture
def entry(plan, facilitator):
    files = [services.Attachment(scan(), "Attendance", is_public=True)]
    return services.record_entry(activity=plan.activities.first(), as_of=START, percent=40, files=files, by=facilitator)


@pytest.fixture
def reading(plan, facilitator):
    return services.record_reading(indicator=plan.indicators.first(), as_of=START, value=7, note="A", by=facilitator)


@pytest.fixture
def evidence(entry):
    return entry.evidence.get()


def faults(plan):
    return list(author_faults(plan.year, Records(plan.year, plan.year.end)))


@pytest.mark.parametrize("is_returned", [False, True])
def test_withdrawal_is_no_verdict(plan, entry, reading, supervisor, staff, clock, is_returned):
    for row in (entry, reading) if is_returned else ():
        change_verdict(row=row, figure=None, reason="Overstated", by=supervisor)
    assert_same_roles(plan, supervisor)
    clock.shift(dt.timedelta(days=2))
    for row in (entry, reading):
        withdraw_report(row=row, reason="Wrong line", by=staff)
    assert_same_roles(plan, supervisor)


def test_withdrawal_may_repeat_the_reason(plan, entry, supervisor, staff):
    services.return_entry(entry=entry, reason="Duplicate", by=supervisor)
    withdraw_report(row=entry, reason="Duplicate", by=staff)
    assert faults(plan) == []


def test_only_a_survey_copy_keeps_its_author(plan, reading, staff, supervisor, case):
    facts = {name: getattr(reading, name) for name in ("indicator", "as_of", "value", "note", "recorded_by")}
    for reason, changes, count in [
        (WITH_SURVEY, {}, 0),
        ("ارقام اشتغال پرسشنامه سالانه پس گرفته شد.", {"note": ""}, 0),
        ("Wrong line", {}, 1),
        (WITH_SURVEY, {"value": 8}, 1),
        (WITH_SURVEY, {"note": "B"}, 1),
        (WITH_SURVEY, {"as_of": START + dt.timedelta(days=1)}, 1),
        (WITH_SURVEY, {"recorded_by": supervisor}, 1),
    ]:
        with case(reason=reason, changes=changes):
            withdraw_report(row=reading, reason=reason, by=staff)
            record_change(IndicatorReading.objects.create(**facts | changes), by=staff, old="", new="recorded")
            assert len(faults(plan)) == count


def test_verified_public_evidence_is_locked(evidence, supervisor, staff):
    for figure in (40, None):
        change_verdict(row=evidence.entry, figure=figure, reason="Seen", by=supervisor)
        for caption, is_public in (("Other", True), ("Attendance", False)):
            with pytest.raises(ValidationError, match=r"Withhold|پنهان"):
                services.describe_evidence(evidence=evidence, caption=caption, is_public=is_public, by=staff)


def test_private_evidence_stays_editable(evidence, supervisor, staff):
    services.describe_evidence(evidence=evidence, caption="List", is_public=False, by=staff)
    services.verify_entry(entry=evidence.entry, by=supervisor)
    services.describe_evidence(evidence=evidence, caption="Signed list", is_public=False, by=staff)
    assert evidence.entry.evidence.get().caption == "Signed list"


def test_form_from_before_verification_is_refused(editor, evidence, supervisor):
    page = url(evidence, "evidence_change")
    earlier = form_with(editor.get(page), "caption")
    services.verify_entry(entry=evidence.entry, by=supervisor)
    response = editor.post(page, earlier | {"caption": "Typed late", "is_public": []})
    assert response.context["adminform"].form.has_error("__all__", "verified")
    assert "Typed late" in response.text
    assert editor.get(page).context["adminform"].form.fields["is_public"].disabled


def test_withholding_warns_of_other_uploads(editor, evidence):
    assert "such as a news picture" in editor.get(reverse("admin:filing_withhold", args=["evidence", evidence.pk])).text


def test_return_needs_something_to_tick(editor, plan, entry, supervisor, facilitator):
    pages = [url(plan), url(entry.activity, "activity_progress"), reverse("admin:actionplans_verify_desk")]
    editor.force_login(supervisor)
    assert [page for page in pages if RETURN in editor.get(page).text] == []
    services.verify_entry(entry=entry, by=supervisor)
    assert [page for page in pages if RETURN in editor.get(page).text] == pages
    facilitator.groups.set(supervisor.groups.all())
    editor.force_login(facilitator)
    assert [page for page in pages if RETURN in editor.get(page).text] == []


def test_own_reports_offer_no_return_form(editor, plan, entry, supervisor, facilitator):
    services.verify_entry(entry=entry, by=supervisor)
    facilitator.groups.set(supervisor.groups.all())
    for user, is_offered in ((supervisor, True), (facilitator, False)):
        editor.force_login(user)
        assert ("Return the selected rows" in editor.get(url(plan, "plan_verified")).text) == is_offered


def test_record_lists_verdicts_and_evidence(editor, entry, evidence, supervisor, staff):
    services.verify_entry(entry=entry, by=supervisor)
    services.return_entry(entry=entry, reason="Overstated", by=supervisor)
    withdraw_report(row=entry, reason="Wrong line", by=staff)
    page = editor.get(url(entry, "progressentry_change"))
    assert [(one.title, one.by) for one in page.context["events"]] == [
        ("Entered by mistake", staff),
        ("returned", supervisor),
        ("Verified as 40%", supervisor),
    ]
    assert url(evidence, "evidence_change") in page.text

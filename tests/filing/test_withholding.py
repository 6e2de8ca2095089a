"""Withholding public files and texts, and restoring them."""

import datetime as dt

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.test import Client
from django.urls import reverse

from actionplans.admin.desks.sheet import Sheet
from actionplans.hooks.public_content import EVIDENCE, READING, REPORT, VERDICT, VISIT
from actionplans.models import Evidence, ProgressEntry
from actionplans.views.leading.reading import led_plans
from council.models import Agreement, BrandVersion, Cluster, MeetingFile, PaperMinutes
from council.services.brand import brand_at
from filing.models import StateChange, Withholding
from filing.uploads import keep_file
from filing.withholding import Withheld
from filing.withholding.registry import change_page, contents
from filing.withholding.services import restore, withhold
from handover.models import Assessment, AssessmentEvidence, Criterion
from persian.jalali import format_day, today
from tests.market import build_needs
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = dt.date(2024, 8, 21)
SECRET, WHY = "Reza is ill", "Personal details"
PAGES = ["/progress/1403/", "/en/progress/1403/plans/", "/en/progress/1403/plans/1/", "/progress/1403/plans/1/history/"]
API = ["/api/v1/entries", "/api/v1/readings"]


def stored(content_type="text/plain"):
    return keep_file(SECRET.encode(), "reza.txt", content_type, by=None)


def file_url(file):
    return reverse("filing:file", args=[file.pk])


def opens(client, file):
    return client.get(file_url(file)).getvalue() == SECRET.encode()


def step_url(step, name, row):
    return reverse(f"admin:filing_{step}", args=[name, row.pk])


def evidence(entry, file, **fields):
    return Evidence.objects.create(
        entry=entry, file=file, caption="List", is_public=True, added_by=entry.recorded_by, **fields
    )


@pytest.fixture
def work():
    row = build.activity(build.plan(1, lead=build.institution()))
    build.indicator(row.plan)
    build.approve(row.plan)
    row.plan.year.plans.update(state="running")
    return row


@pytest.fixture
def entry(work):
    return build.entry(work, 5, DAY, verified=5, **dict.fromkeys([*REPORT.texts, "progress_word"], SECRET))


def test_texts_leave_every_public_page(client, work, entry, supervisor):
    reading = build.reading(work.plan.indicators.get(), 3, DAY, note=SECRET)
    rows = [
        (REPORT, entry),
        (READING, reading),
        (VERDICT, build.verification(entry, percent=4, reason=SECRET)),
        (VERDICT, build.verification(None, reading=reading, value=2, reason=SECRET)),
        (VISIT, build.visit([work.plan], findings=SECRET, findings_en=SECRET)),
    ]
    for content, row in rows:
        withhold(content=content, row=row, reason=WHY, by=supervisor)

    for url in [*API, *PAGES]:
        response = client.get(url, follow=True)
        assert response.status_code == 200, url
        assert SECRET not in response.text, url
    for url in [*API, PAGES[-1]]:
        assert WHY in client.get(url, follow=True).text, url


def test_notice_replaces_only_words(entry, facilitator):
    withhold(content=REPORT, row=entry, reason=WHY, by=facilitator)

    Withheld().mask([entry])

    assert entry.narrative == f"Withheld by the facilitator on {format_day(today())}: {WHY}"
    assert entry.percent == 5
    assert ProgressEntry.objects.get().narrative == SECRET


def test_council_still_reads_it(client, entry, staff, council_member, supervisor, firm_a):
    proof, seated = evidence(entry, stored()), build.seat(user=build.user()).user
    withhold(content=REPORT, row=entry, reason=WHY, by=staff)
    withhold(content=EVIDENCE, row=proof, reason=WHY, by=staff)

    for user, reads in [(council_member, True), (supervisor, True), (seated, True), (firm_a, False)]:
        client.force_login(user)
        assert (Withheld(user).mask(ProgressEntry.objects.all())[0].narrative == SECRET) is reads
        assert opens(client, proof.file) is reads


def test_supervisor_owns_their_words(staff_client, staff, work, entry):
    rows = [(VISIT, build.visit([work.plan])), (VERDICT, build.verification(entry, percent=4, reason=SECRET))]
    for content, row in rows:
        assert step_url("withhold", content.name, row) not in staff_client.get(change_page(row)).text
        for service in (withhold, restore):
            assert staff_client.get(step_url(service.__name__, content.name, row)).status_code == 403
            with pytest.raises(PermissionDenied):
                service(content=content, row=row, reason=WHY, by=staff)
    assert staff_client.get(step_url("withhold", "undo", row)).status_code == 404


def assessment_evidence(entry, file):
    criterion = Criterion.objects.create(order=1, key="board", text="Board", weight=100)
    assessment = Assessment.objects.create(criterion=criterion, as_of=DAY, score=2, note="Seen", by=entry.recorded_by)
    return AssessmentEvidence.objects.create(
        assessment=assessment, file=file, caption="List", is_public=True, added_by=entry.recorded_by
    )


FILES = {
    "evidence": evidence,
    "assessment-evidence": assessment_evidence,
    "visit-file": lambda entry, file: build.visit([entry.plan], file=file, is_file_public=True),
    "meeting-file": lambda entry, file: MeetingFile.objects.create(meeting=build.meeting(state="published"), file=file),
    "paper-minutes": lambda entry, file: PaperMinutes.objects.create(
        decision=entry.plan.approved_by, scan=file, is_public=True
    ),
    "agreement": lambda entry, file: Agreement.objects.create(
        institution=entry.plan.lead, subject="Lab", valid_from=DAY, file=file, is_file_public=True
    ),
    "request-file": lambda entry, file: build_needs.need(file=file),
}


@pytest.mark.parametrize("name", FILES)
def test_file_is_withheld_and_restored(staff_client, entry, name):
    file, content = stored(), contents()[name]
    row = FILES[name](entry, file)
    assert step_url("withhold", name, row) in staff_client.get(content.page(content.record(row)), follow=True).text

    submit_form(staff_client, step_url("withhold", name, row), {"reason": WHY}, twice=True)
    refused = Client().get(file_url(file))
    assert refused.status_code == 404
    assert WHY in refused.text

    assert step_url("restore", name, row) in staff_client.get(content.page(content.record(row)), follow=True).text
    submit_form(staff_client, step_url("restore", name, row), {"reason": "Consent given"})
    assert opens(Client(), file)
    assert [line.new for line in StateChange.objects.all()[:2]] == ["file restored", "file withheld"]


def test_page_shows_notice_for_file(client, entry, staff):
    row = FILES["agreement"](entry, stored())
    withhold(content=contents()["agreement"], row=row, reason=WHY, by=staff)

    text = client.get(reverse("council:institution_detail", args=[row.institution.key])).text

    assert WHY in text
    assert "reza.txt" not in text


def test_caption_goes_with_its_file(client, entry, staff):
    proof = evidence(entry, stored())
    Evidence.objects.update(caption="reza.txt")
    withhold(content=EVIDENCE, row=proof, reason=WHY, by=staff)

    for url in PAGES:
        assert "reza.txt" not in client.get(url, follow=True).text, url
    client.force_login(staff)
    assert "reza.txt" in client.get(PAGES[-1]).text


def test_photo_goes_with_its_file(client, entry, staff):
    proof = evidence(entry, stored(), thumbnail=stored("image/png"))
    url = reverse("filing:image", args=[proof.thumbnail_id])
    assert client.get(url).status_code == 200

    withhold(content=EVIDENCE, row=proof, reason=WHY, by=staff)

    assert client.get(url).status_code == 404


def test_logo_becomes_a_placeholder(staff_client, cluster):
    version = BrandVersion.objects.create(logo=stored("image/png"))
    url = step_url("withhold", "cluster-logo", version)
    assert url in staff_client.get(change_page(Cluster.objects.get())).text

    submit_form(staff_client, url, {"reason": WHY})

    assert WHY in Client().get(reverse("filing:image", args=[version.logo_id])).text
    assert opens(staff_client, version.logo)
    assert not brand_at().logo
    assert brand_at(version.logo.uploaded_at).logo


def test_copies_go_by_default(desk, work, entry):
    repeated = build.entry(work, 6, DAY, obstacle=SECRET)
    build.entry(work, 7, DAY, obstacle="No venue")
    proofs = [evidence(row, stored()) for row in (entry, repeated)]

    submit_form(desk, step_url("withhold", "report", entry), {"reason": WHY})
    submit_form(desk, step_url("withhold", "evidence", proofs[0]), {"reason": WHY})

    withheld = {row.file_id or row.row_id for row in Withholding.objects.all()}
    assert withheld == {entry.pk, repeated.pk, proofs[0].file_id, proofs[1].file_id}


def test_obstacle_is_not_carried_over(entry, facilitator):
    withhold(content=REPORT, row=entry, reason=WHY, by=facilitator)

    assert Sheet(entry.plan.year, DAY, user=facilitator).lines()[0].carried_over("obstacle") == ""


def test_lead_reads_the_notice(work, supervisor):
    verdict = build.entry(work, 5, DAY, returned=SECRET).verifications.get()
    withhold(content=VERDICT, row=verdict, reason=WHY, by=supervisor)

    [plan] = led_plans([work.plan.lead], build.user())

    assert plan.due[0].returned["why"].endswith(WHY)


def test_refusals(entry, staff):
    with pytest.raises(ValidationError, match="Give a reason"):
        withhold(content=REPORT, row=entry, reason=" ", by=staff)
    with pytest.raises(ValidationError, match="not withheld"):
        restore(content=REPORT, row=entry, reason=WHY, by=staff)
    withhold(content=REPORT, row=entry, reason=WHY, by=staff)
    with pytest.raises(ValidationError, match="already withheld"):
        withhold(content=REPORT, row=entry, reason=WHY, by=staff)

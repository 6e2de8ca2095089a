"""What pages promise to keep private is planted in the database, and then looked for at every address of the portal."""

import io
import zipfile
from contextlib import suppress
from dataclasses import dataclass

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from filing.models import StoredFile
from filing.uploads import store_file
from members.admin.staff.views import TABS
from members.models import Firm, FirmDocument, FirmReview
from members.services.directory import publish_firms
from members.services.enquiries import write_to_firm
from persian.digits import to_latin
from search.pages import refresh_pages
from tests.handover.test_export import exported
from tests.members import build_firms
from tests.support import build
from tests.support.addresses import address, admin_model, named_addresses
from tests.support.crawling import Visitor
from tests.support.papers import PDF
from tests.support.world import make_world
from trainings.models import Application, CourseFeedback, Enrolment

pytestmark = [pytest.mark.django_db, pytest.mark.long]


@dataclass(frozen=True)
class Promise:
    """A sentence that users read, and the columns that it is about."""

    statement: str
    model: str
    columns: str

    @property
    def markers(self):
        return {column: f"zq{self.model.lower().split('.')[1][:8]}{column.replace('_', '')}" for column in self.names}

    @property
    def names(self):
        return self.columns.split()


NOT_PUBLIC = [
    Promise("Address and contact details (never public)", "members.Firm", "address contact_person contact_email"),
    Promise("working notes (never public)", "council.AgendaItem", "notes"),
    Promise("Only staff can read this", "reach.Visit", "note follow_up"),
    Promise("Never public: only those who record progress see it", "council.Institution", "contact_person"),
    Promise("email address for invitations (never public)", "council.Seat", "email"),
    Promise("Your contact details and files are never made public", "ideas.Idea", "contact"),
    Promise("It contains no firm’s details without consent, no personal data", "trainings.Learner", "email"),
    Promise("contact for questions (visible to member firms only)", "market.Need", "contact"),
    Promise(
        "Names and documents are seen only by the staff who check the reports", "market.ProcurementCase", "text note"
    ),
]
NOT_FOR_STAFF = [
    Promise("Only this firm will see it", "members.Enquiry", "name contact text"),
    Promise("Only the employer’s representatives can read this", "trainings.Application", "full_name contact text"),
]
PERSONAL_PAGES = {"trainings:job_apply_code"}  # its random ID is known to the applicant only
CV, REVIEW_NOTE, POSTAL_CODE = "zqresume", "zqreviewnote", "6135700777"
NOTES_OF_STAFF = {
    REVIEW_NOTE,
    NOT_PUBLIC[-1].markers["note"],
}  # “the firm does not see it”, “the filer does not see it”


def value_for(column, marker, row):
    return f"{marker}{str(row.pk)[:8]}@example.org" if column in {"email", "contact", "contact_email"} else marker


@pytest.fixture(scope="module", autouse=True)
def media(shared_media):
    return shared_media


@pytest.fixture(scope="module")
def world(media, shared_cast):
    made = make_world(shared_cast)
    firm = Firm.objects.get(tracking_code=made["tracking"])
    typed = NOT_FOR_STAFF[0].markers
    write_to_firm(firm=firm, name=typed["name"], contact=f"{typed['contact']}@example.org", text=typed["text"])
    for promise in NOT_PUBLIC + NOT_FOR_STAFF:
        rows = apps.get_model(promise.model).objects.all()
        assert rows, promise.model
        for row in rows:
            values = {column: value_for(column, marker, row) for column, marker in promise.markers.items()}
            rows.filter(pk=row.pk).update(**values)
    Application.objects.update(file=store_file(SimpleUploadedFile(f"{CV}.pdf", PDF + CV.encode()), by=None))
    Firm.objects.update(postal_code=POSTAL_CODE)
    FirmReview.objects.create(firm=firm, round=1, act="asked", message="-", note=REVIEW_NOTE, by=shared_cast["staff"])
    publish_firms(list(Firm.objects.all()))
    refresh_pages()
    return made


def text_in(content):
    """With the parts of a ZIP, which is also what spreadsheets and Word files are."""
    if not zipfile.is_zipfile(io.BytesIO(content)):
        return to_latin(content.decode(errors="replace")).lower()
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return " ".join(text_in(archive.read(name)) for name in archive.namelist())


def paths_for(world, user):
    """Every address without a personal link. In the admin also the newest rows of each list, and every file."""
    for name, parameters in named_addresses().items():
        is_admin = name.startswith("admin:")
        if name.startswith("unnamed") or {"token", "code"} & set(parameters) or name in PERSONAL_PAGES:
            continue
        if is_admin and (not (user and user.is_staff) or name.endswith(("_add", "_delete"))):
            continue
        with suppress(LookupError):  # the access test fails for an address without a row
            yield address(name, parameters, world)
        if is_admin and name.endswith("_change") and parameters == ["object_id"]:
            yield from (reverse(name, args=[row.pk]) for row in admin_model(name).objects.order_by("-pk")[:3])
    for pk in Firm.objects.values_list("pk", flat=True) if user and user.is_staff else ():
        yield from (f"{reverse('admin:members_firm_change', args=[pk])}?tab={tab}" for tab in TABS if tab)
    yield from (reverse("filing:file", args=[pk]) for pk in StoredFile.objects.values_list("pk", flat=True))


def pages_of(user, world, shared):
    """{path: (text, whether it can depend on who asks)}. The ``shared`` pages are not requested again."""
    pages = dict(shared)
    with pytest.MonkeyPatch.context() as patch:
        visitor = Visitor(Client(), user, patch)
        for path in paths_for(world, user):
            if path not in pages:
                answer = visitor.ask("get", path)
                assert not answer.fault, path
                pages[path] = text_in(answer.content), answer.looked_who or answer.is_streamed
    return pages


@pytest.fixture(scope="module")
def found_by(world):
    """``found_by(user, markers)``: each marker that this person can read, with a page that shows it."""
    public = pages_of(None, world, {})
    shared = {path: (text, is_personal) for path, (text, is_personal) in public.items() if not is_personal}

    def find(user, markers):
        pages = pages_of(user, world, shared) if user else public
        return {marker: path for path, (text, _is_personal) in pages.items() for marker in markers if marker in text}

    return find


def markers_of(promises):
    return {marker for promise in promises for marker in promise.markers.values()}


FOR_STAFF = {REVIEW_NOTE, POSTAL_CODE, *markers_of(NOT_PUBLIC)}
FOR_THE_FIRM = {CV, *markers_of(NOT_FOR_STAFF)}
FOR_MEMBERS = markers_of(promise for promise in NOT_PUBLIC if promise.model == "market.Need")


def test_nothing_private_reaches_the_public(found_by):
    assert found_by(None, FOR_STAFF | FOR_THE_FIRM) == {}


def test_nothing_private_reaches_another_firm(found_by, shared_cast):
    assert found_by(shared_cast["firm_b"], (FOR_STAFF | FOR_THE_FIRM) - FOR_MEMBERS) == {}


def test_somebody_with_every_permission_reads_what_is_for_staff_and_no_enquiry_or_application(found_by):
    """This also shows that the search finds each value where it is."""
    found = found_by(build.user(is_staff=True, is_superuser=True), FOR_STAFF | FOR_THE_FIRM)

    assert {marker: path for marker, path in found.items() if marker in FOR_THE_FIRM} == {}
    assert set(found) == FOR_STAFF


def test_the_firm_reads_its_enquiries_and_applications_and_no_note_of_staff(found_by, shared_cast):
    assert set(found_by(shared_cast["firm_a"], FOR_THE_FIRM | NOTES_OF_STAFF)) == FOR_THE_FIRM


def test_the_export_of_everything_holds_no_enquiry_application_or_private_message(world, shared_cast):
    _job, pack = exported(build.user(is_staff=True, is_superuser=True))
    with pack:
        text = " ".join(text_in(pack.read(name)) for name in pack.namelist())

    assert [marker for marker in FOR_THE_FIRM if marker in text] == []
    assert [marker for marker in FOR_STAFF if marker not in text] == []


@pytest.mark.parametrize("is_reviewer", [False, True])
def test_export_follows_its_creators_access(world, shared_cast, is_reviewer):
    creator, other = shared_cast["administrator"], build.user(is_staff=True, is_superuser=True)
    if is_reviewer:
        creator, other = other, creator
    file = store_file(SimpleUploadedFile("licence.pdf", PDF + b"licence"), by=None)
    FirmDocument.objects.create(firm=Firm.objects.first(), kind="licence", file=file)
    build_firms.firm_return(build_firms.firm())
    CourseFeedback.objects.create(enrolment=Enrolment.objects.first(), kind="follow_up", use="often", effect="job")

    job, pack = exported(creator)

    with pack:
        for table in (
            "market.procurementcase",
            "members.firmdocument",
            "members.firmreturn",
            "members.historicalfirmreturn",
        ):
            assert bool(pack.read(f"data/{table}.jsonl")) == is_reviewer
        assert (file.path in pack.namelist()) == is_reviewer
        assert pack.read("data/trainings.coursefeedback.jsonl") == b""
    assert job.file not in StoredFile.objects.visible_to(other)

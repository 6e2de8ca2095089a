"""Upload a course's list, and undo the upload, through the pages."""

from django.core.files.uploadedfile import SimpleUploadedFile

from filing.models import ImportBatch
from tests.members.build_sheets import csv_bytes
from tests.spreadsheets.importers import Wizard
from tests.support.forms import submit_form
from tests.trainings import build_trainings

HEADS = ["Full name", "Contact", "Company", "Tracking Code"]
ALI = "Ali Karimi"
SARA = "Sara Nik"
EMAIL = "ali@example.org"
MOBILE = "+989161112233"


def import_url(course):
    return f"/en/admin/trainings/course/{course.pk}/import/"


class Upload(Wizard):
    def __init__(self, client, course, *rows, heads=HEADS, content=None):
        self.client = client
        self.importer = "people"
        self.address = import_url(course)
        name = "people.xlsx" if content else "people.csv"
        self.post({"file": SimpleUploadedFile(name, content or csv_bytes(rows, heads))})

    @property
    def warnings(self):
        return " ".join(self.items("warnings"))

    def write(self):
        super().write()
        assert self.page.status_code == 302, self.text()


def row(name=ALI, contact="", firm="", code=""):
    return [name, contact, firm, code]


def entry(course, name=ALI, *, email=None, mobile=None, user=None, added_by_firm=None, **fields):
    """Made by the office, with only a name unless more is given."""
    learner = build_trainings.learner(name, email=email, mobile=mobile, user=user, added_by_firm=added_by_firm)
    if course.state == "closed":
        fields.setdefault("state", "completed")
    return build_trainings.enrolment(course, learner, **fields)


def listed(course):
    """The name, contacts and firm of everyone on the course."""
    entries = course.enrolments.exclude(state="withdrawn").order_by("number")
    return [(one.learner.full_name, one.learner.email or "", one.learner.mobile or "", one.firm) for one in entries]


def undo_url(course):
    return f"{import_url(course)}?undo={ImportBatch.objects.filter(undone_at=None).latest('pk').pk}"


def undo(client, course):
    submit_form(client, undo_url(course), {"reason": "Wrong file"}).accepted()

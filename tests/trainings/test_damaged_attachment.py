"""An applicant whose file is damaged is told so, and keeps what they typed."""

import zipfile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from tests.filing.office_files import open_xml
from tests.support import build
from tests.support.costly_files import circular_tables, progressive_jpeg, unzipped, zipped
from tests.support.forms import submit_form
from tests.trainings import build_jobs

pytestmark = pytest.mark.django_db
TYPED = {"full_name": "Sara Karun", "contact": "sara@example.org", "text": "I know Python."}
FILES = {
    "cv.jpg": progressive_jpeg(scans=100),
    "cv.docx": zipped(unzipped(open_xml("word/document.xml")), zipfile.ZIP_LZMA),
    "cv.doc": circular_tables(1000),
}


@pytest.mark.parametrize("name", FILES)
def test_refusal_keeps_the_text(client, name):
    build.cluster()
    vacancy = build_jobs.vacancy(build_jobs.offering_firm(build.user(email="boss@example.org")))
    upload = SimpleUploadedFile(name, FILES[name])

    page = submit_form(
        client, f"/en{reverse('trainings:job_apply', args=[vacancy.number])}", TYPED | {"upload": upload}
    )

    assert page.status == 422
    assert "is damaged" in page.text
    assert "I know Python." in page.text

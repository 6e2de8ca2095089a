"""One copy of each content: who keeps it and who removes it at the same moment never meet."""

from concurrent.futures import ThreadPoolExecutor, wait
from threading import Event

import pytest
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, transaction

from filing import content
from filing.models import StoredFile
from filing.storage import FolderStorage
from filing.uploads import store_file
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db(transaction=True)
AT_MOST, A_MOMENT = 10, 0.5  # seconds: for what must come, and for what must not


def store():
    return store_file(SimpleUploadedFile("a.pdf", PDF), by=None)


def content_of(row):
    with default_storage.open(row.path) as kept:
        return kept.read()


@pytest.fixture
def gone():
    """A file whose row is deleted; its bytes are still to go."""
    row = store()
    StoredFile.objects.filter(pk=row.pk).delete()
    assert default_storage.exists(row.path)
    return row


@pytest.fixture
def aside():
    """``aside(job)`` runs it beside the test, on a connection of its own."""

    def run(job):
        try:
            return job()
        finally:
            connection.close()

    with ThreadPoolExecutor(2) as crowd:
        yield lambda job: crowd.submit(run, job)


def test_bytes_that_somebody_is_keeping_are_not_removed(gone, aside):
    stored, may_commit = Event(), Event()

    def keep():
        with transaction.atomic():
            store()
            stored.set()
            assert may_commit.wait(AT_MOST)

    keeping = aside(keep)
    assert stored.wait(AT_MOST)
    removing = aside(lambda: content.remove_bytes([gone]))
    wait([removing], A_MOMENT)
    may_commit.set()
    keeping.result(AT_MOST)
    removing.result(AT_MOST)

    assert (StoredFile.objects.count(), content_of(gone)) == (1, PDF)


def test_bytes_that_are_being_removed_are_written_anew(gone, aside, monkeypatch):
    removing, delete = Event(), FolderStorage.delete

    def slowly(storage, name):
        removing.set()
        wait([keeping], A_MOMENT)
        delete(storage, name)

    monkeypatch.setattr(FolderStorage, "delete", slowly)
    keeping = aside(lambda: removing.wait(AT_MOST) and store())
    aside(lambda: content.remove_bytes([gone])).result(AT_MOST)
    keeping.result(AT_MOST)

    assert (StoredFile.objects.count(), content_of(gone)) == (1, PDF)


def test_bytes_that_nobody_names_go_and_others_stay(gone):
    store()
    content.remove_bytes([gone])
    assert default_storage.exists(gone.path)

    StoredFile.objects.all().delete()
    content.remove_bytes([gone])
    assert not default_storage.exists(gone.path)

"""Uploads that several machines share: in a mounted folder, or in a bucket, for which moto's server stands here."""

import io
import os
import subprocess
import sys
import tomllib

import boto3
import pytest
from django.core.exceptions import ImproperlyConfigured, ValidationError
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse

from cluster_portal.media_storage import media_storage
from filing import access
from filing.content import sha256_of
from filing.made import keep_made
from filing.models import StoredFile
from filing.storage import StorageError
from filing.uploads import store_file
from ops.backups.create import make_backup
from ops.backups.restore import place_uploads, read_backup
from ops.monitoring.probes import knock_at_the_bucket
from ops.monitoring.shared_services import bucket as readings_of_the_bucket
from tests.support.live import free_port
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db
KEYS = {"aws_access_key_id": "key", "aws_secret_access_key": "secret"}


@pytest.fixture(scope="module")
def endpoint():
    """The address of a storage with one bucket."""
    from moto.server import ThreadedMotoServer  # noqa: PLC0415  (slow to load, and every process reads this file)

    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    address = "http://{}:{}".format(*server.get_host_and_port())
    boto3.client("s3", endpoint_url=address, region_name="us-east-1", **KEYS).create_bucket(Bucket="uploads")
    yield address
    server.stop()


@pytest.fixture
def use(settings):
    """``use(url)``: from now on uploads go there."""

    def switch(url):
        settings.STORAGES = settings.STORAGES | {"default": media_storage(url, "key", "secret")}

    return switch


@pytest.fixture
def bucket(endpoint, use, request):
    """Each test has a folder of its own in it."""
    use(f"s3://uploads/{request.node.name[:40]}?endpoint={endpoint}")


def store(content=PDF, name="a.pdf"):
    return store_file(SimpleUploadedFile(name, content), by=None)


def open_to_all(monkeypatch):
    monkeypatch.setitem(access._rooms, "test", lambda user: StoredFile.objects.values("pk"))


def test_an_upload_lies_in_the_bucket_and_not_on_this_machine(bucket, client, monkeypatch, media):
    row = store()
    open_to_all(monkeypatch)

    response = client.get(reverse("filing:file", args=[row.pk]))

    assert (b"".join(response.streaming_content), response["Content-Length"]) == (PDF, str(len(PDF)))
    assert sha256_of(row.path) == row.sha256
    assert not media.exists()


def test_a_large_file_comes_and_goes_in_pieces(bucket):
    content = os.urandom(1024) * 20 * 1024  # larger than what is sent at once
    row = keep_made(io.BytesIO(content), name="a.zip", content_type="application/zip")

    with default_storage.open(row.path) as kept:
        assert (kept.size, kept.read(1000), kept.read()) == (len(content), content[:1000], content[1000:])


def test_what_is_there_is_never_written_again(bucket):
    row = store()
    default_storage.save(row.path, SimpleUploadedFile("x", b"other"))

    assert sha256_of(row.path) == row.sha256


def test_a_storage_that_is_away_refuses_the_upload_in_words_and_leaves_no_row(use, client, monkeypatch):
    use(f"s3://uploads?endpoint=http://127.0.0.1:{free_port()}")

    with pytest.raises(Exception, match="در حال حاضر") as refused:
        store()

    assert (refused.value.code, StoredFile.objects.count()) == ("storage_away", 0)


def test_a_file_that_cannot_be_fetched_is_said_to_come_back(bucket, use, client, monkeypatch):
    row = store()
    open_to_all(monkeypatch)
    use(f"s3://uploads?endpoint=http://127.0.0.1:{free_port()}")
    client.raise_request_exception = False

    response = client.get(reverse("filing:file", args=[row.pk]))

    assert (response.status_code, response["Retry-After"]) == (503, "5")
    assert "این فایل موقتاً در دسترس نیست" in response.text


def test_the_watcher_says_whether_the_storage_answers(bucket, use):
    knock_at_the_bucket()
    (before,) = readings_of_the_bucket()
    use(f"s3://uploads?endpoint=http://127.0.0.1:{free_port()}")
    knock_at_the_bucket()
    (after,) = readings_of_the_bucket()

    assert (before.is_wrong, after.is_wrong) == (False, True)


def test_a_bucket_that_is_not_there_is_no_missing_file(endpoint, use):
    use(f"s3://elsewhere?endpoint={endpoint}")

    with pytest.raises(StorageError, match="NoSuchBucket"):
        default_storage.open("files/ab/abc")


def test_uploads_are_copied_into_the_bucket_and_back(endpoint, use, media, capsys):
    rows = [store(), store(b"text", "a.txt")]
    with pytest.raises(CommandError, match="Set MEDIA_STORAGE_URL first"):
        call_command("copy_uploads")
    use(f"s3://uploads/moved?endpoint={endpoint}")

    call_command("copy_uploads")
    call_command("copy_uploads")
    call_command("check_files")
    (media / rows[0].path).unlink()
    call_command("copy_uploads", "--back")

    assert [line.split(".")[0] for line in capsys.readouterr().out.splitlines()] == [
        "2 uploads copied, 0 already present",
        "0 uploads copied, 2 already present",
        "2 stored files are unchanged since upload",
        "1 uploads copied, 1 already present",
    ]
    assert (media / rows[0].path).read_bytes() == PDF


@pytest.mark.django_db(transaction=True)
def test_a_backup_holds_what_lies_in_the_bucket(bucket, settings, tmp_path, capsys):
    settings.BACKUP_ROOT = tmp_path / "backups"
    row = store()
    default_storage.delete(row.path)
    lost = make_backup()
    store(b"text", "a.txt")

    assert lost.faults == [f"The upload {row.path} is missing."]
    with pytest.raises(CommandError):
        call_command("backup")
    assert "2 uploads from the bucket uploads" in capsys.readouterr().out


def test_a_mounted_folder_that_is_away_loses_nothing_and_takes_nothing(use, tmp_path, media):
    mounted = tmp_path / "mounted"
    mounted.mkdir()
    use(f"file://{mounted}")
    row = store()
    knock_at_the_bucket()
    (before,) = readings_of_the_bucket()
    assert ((mounted / row.path).read_bytes(), (media / row.path).exists()) == (PDF, False)

    mounted.rename(tmp_path / "away")
    knock_at_the_bucket()
    (after,) = readings_of_the_bucket()

    assert (before.is_wrong, after.is_wrong) == (False, True)
    with pytest.raises(StorageError, match="is it mounted"):
        default_storage.open(row.path)
    with pytest.raises(ValidationError, match="در حال حاضر"):
        store(b"text", "a.txt")
    assert not mounted.exists()


@pytest.mark.django_db(transaction=True)
def test_a_restore_brings_back_to_the_bucket_what_is_lost_or_damaged_there(bucket, settings, tmp_path):
    settings.BACKUP_ROOT = tmp_path / "backups"
    rows = [store(), store(b"text", "a.txt"), store(b"more", "b.txt")]
    backup = make_backup().backup.place
    default_storage.delete(rows[0].path)
    default_storage.delete(rows[1].path)
    default_storage.save(rows[1].path, SimpleUploadedFile("x", b"damaged"))

    assert place_uploads(backup, "", read_backup(backup, "")["sha256"]) == len(rows)
    assert [sha256_of(row.path) for row in rows] == [row.sha256 for row in rows]


@pytest.mark.parametrize(
    ("url", "key", "told"),
    [
        ("/srv/uploads", "key", "is not a valid storage"),
        ("s3://uploads?endpont=https://s3.example", "key", "is not a valid storage"),
        ("s3://uploads?endpoint=s3.example", "key", "not a valid URL"),
        ("s3://uploads?endpoint=https://s3.example", "", "MEDIA_STORAGE_KEY"),
    ],
)
def test_settings_that_lead_nowhere_are_refused(url, key, told):
    with pytest.raises(ImproperlyConfigured, match=told):
        media_storage(url, key, "secret")


def test_the_start_says_how_to_install_the_library_that_is_missing(settings):
    without = "import sys; sys.modules['storages'] = None; import cluster_portal.settings"
    environment = os.environ | {"MEDIA_STORAGE_URL": "s3://b", "MEDIA_STORAGE_KEY": "k", "MEDIA_STORAGE_SECRET": "s"}

    ended = subprocess.run(
        [sys.executable, "-c", without], env=environment, capture_output=True, text=True, check=False
    )

    project = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    (extra,) = project["optional-dependencies"]["s3"]
    assert ended.stderr.splitlines()[-1].endswith(f"{sys.executable} -m pip install '{extra}'")

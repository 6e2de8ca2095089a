"""Windows cannot replace or delete an open file, and separates paths with backslashes."""

import errno
import os
import re
import stat
from pathlib import Path
from unittest.mock import Mock

import pytest
from django.conf import settings
from django.contrib.staticfiles.storage import HashedFilesMixin
from django.core.files.base import ContentFile
from django.core.files.storage import FileSystemStorage

from cluster_portal import proxy_pages
from cluster_portal.storage import BundlingStorage
from core import maintenance, system
from filing.storage import FolderStorage
from ops.backups.folders import own_folder
from ops.backups.results import record_result
from ops.monitoring import shared_state

# Path.replace() has one argument, and str.replace() two.
BARE_CALL = re.compile(r"\.unlink\(|\.rename\(|rmtree\(|os\.(remove|replace)\(|\.replace\([\w.]+(\([^(),]*\))?\)(?!,)")


@pytest.fixture
def refuse(monkeypatch):
    """``refuse(times)``: the next attempts to replace or delete a file fail as they do on Windows."""
    refusals = []

    def guard(function):
        def guarded(*args, **kwargs):
            if refusals:
                raise refusals.pop()
            return function(*args, **kwargs)

        return guarded

    for name in ("replace", "unlink", "remove"):
        monkeypatch.setattr(os, name, guard(getattr(os, name)))
    return lambda times: refusals.extend([PermissionError(errno.EACCES, "In use")] * times)


def test_maintenance_flag_waits_for_readers(windows, refuse, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    refuse(3)
    maintenance.begin()
    assert maintenance.is_resting()

    refuse(3)
    maintenance.end()
    assert not maintenance.is_resting()


def test_reader_waits_for_the_flag(windows, monkeypatch):
    read = Mock(side_effect=[PermissionError, '{"is_done": false}'])
    monkeypatch.setattr(maintenance, "place", lambda: Mock(read_text=read))
    assert maintenance.is_resting()


def test_waiting_ends(windows, refuse, tmp_path):
    refuse(system.RETRIES + 1)
    with pytest.raises(PermissionError):
        system.remove_file(tmp_path / "file")


def test_linux_does_not_wait(refuse, tmp_path):
    refuse(1)
    with pytest.raises(PermissionError):
        system.remove_file(tmp_path / "file")


@pytest.mark.parametrize(
    "delete",
    [
        lambda folder: FolderStorage(folder).delete("file"),
        lambda folder: BundlingStorage(folder).delete("file"),
        lambda folder: BundlingStorage(folder).delete_files(["file"]),
    ],
)
def test_storages_wait_for_readers(windows, refuse, tmp_path, delete):
    (tmp_path / "file").touch()
    refuse(3)
    delete(tmp_path)
    assert not (tmp_path / "file").exists()


def test_folder_is_removed_once_it_is_free(windows, refuse, tmp_path):
    (tmp_path / "folder").mkdir()
    (tmp_path / "folder/file").touch()
    refuse(3)
    system.remove_folder(tmp_path / "folder")
    system.remove_folder(tmp_path / "folder")
    assert not (tmp_path / "folder").exists()


def test_open_work_file_is_removed_later(windows, refuse, tmp_path):
    with own_folder(tmp_path) as folder:
        (folder / "loaded.sqlite3").touch()
        refuse(2)
    with own_folder(tmp_path):
        assert folder.exists()
    with own_folder(tmp_path):
        assert not folder.exists()


def test_one_module_replaces_and_deletes():
    packages = {path.parent for path in settings.BASE_DIR.glob("*/__init__.py")}
    shipped = [folder for folder in packages if folder.name not in {"tests", "benchmarks"}]
    files = [settings.BASE_DIR / "deploy" / "demo.py", *(path for folder in shipped for path in folder.rglob("*.py"))]

    assert [path for path in files if BARE_CALL.search(path.read_text(encoding="utf-8"))] == [Path(system.__file__)]


def test_usb_folder_inherits_permissions(windows, tmp_path):
    (tmp_path / "usual").mkdir()
    system.create_private_folder(tmp_path / "portal")
    assert (tmp_path / "portal").stat().st_mode == (tmp_path / "usual").stat().st_mode


@pytest.mark.parametrize("is_windows", [True, False])
def test_own_folders_inherit_only_on_windows(settings, monkeypatch, tmp_path, is_windows):
    monkeypatch.setattr(system, "IS_WINDOWS", is_windows)
    settings.BACKUP_ROOT = tmp_path / "results"
    settings.MEDIA_ROOT = tmp_path / "media"
    usual = tmp_path / "usual"
    usual.mkdir()

    record_result("backup", "")
    shared_state.Note("note", 10).read()
    with own_folder(tmp_path / "backups") as work:
        folders = [work, work.parent, settings.BACKUP_ROOT, settings.MEDIA_ROOT / shared_state.FOLDER]
        modes = {stat.S_IMODE(folder.stat().st_mode) for folder in folders}

    assert modes == {stat.S_IMODE(usual.stat().st_mode) if is_windows else 0o700}


def test_usb_folder_is_private_on_linux(tmp_path):
    system.create_private_folder(tmp_path / "portal")
    assert stat.S_IMODE((tmp_path / "portal").stat().st_mode) == 0o700


@pytest.fixture
def collect(monkeypatch, tmp_path):
    """``collect({name: content})`` post-processes these files of ``css/``, with Windows' separators."""
    hashed_name = HashedFilesMixin.hashed_name
    path = FileSystemStorage.path
    monkeypatch.setattr(HashedFilesMixin, "hashed_name", lambda *args: hashed_name(*args).replace("/", "\\"))
    monkeypatch.setattr(FileSystemStorage, "path", lambda storage, name: path(storage, name.replace("\\", "/")))
    monkeypatch.setattr(proxy_pages, "proxy_pages", dict)
    source = FileSystemStorage(tmp_path / "source", allow_overwrite=True)

    def run(files):
        paths = {f"css\\{name}": (source, source.save(f"css/{name}", ContentFile(files[name]))) for name in files}
        storage = BundlingStorage(tmp_path / "static")
        list(storage.post_process(paths))
        return storage

    return run


def test_upgrade_keeps_unchanged_static_files(collect):
    collect({"font.woff2": "font"})
    storage = collect({"font.woff2": "font"})
    assert storage.exists(storage.stored_name("css/font.woff2"))


def test_style_sheets_are_bundled(collect):
    storage = collect({"site.css": '@import url("part.css");\n', "part.css": "p {}\n"})
    assert Path(storage.path(storage.stored_name("css/site.css"))).read_text() == "p {}\n"

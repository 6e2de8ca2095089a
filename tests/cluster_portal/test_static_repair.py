"""Static files after a power cut: the check finds the damage, and ``collectstatic`` repairs it."""

import pytest
from django.conf import settings as live_settings
from django.core.management import call_command
from django.test import override_settings

from cluster_portal import proxy_pages
from core.static_files import is_collected
from ops.management.commands import restore
from tests.support.syncs import record_syncs

SOURCES = {
    "css/site.css": 'body { background: url("../images/logo [1].svg"); }\n' + "p { margin: 0; }\n" * 50,
    "images/logo [1].svg": "<svg></svg>" * 50,
    "LICENSE": "Free to use.",
}


def collect(**options):
    with override_settings(STATIC_ROOT=live_settings.STATIC_ROOT):  # a new storage, which reads the manifest again
        call_command("collectstatic", interactive=False, verbosity=0, **options)


def contents(root):
    return {path: path.read_bytes() for path in root.rglob("*") if path.is_file()}


@pytest.fixture
def root(settings, tmp_path, monkeypatch):
    for name, text in SOURCES.items():
        (tmp_path / "source" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "source" / name).write_text(text)
    monkeypatch.setattr(proxy_pages, "proxy_pages", lambda: {"proxy/503.html": "Away"})
    settings.STATIC_ROOT = tmp_path / "static"
    settings.STATICFILES_DIRS = [tmp_path / "source"]
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STORAGES = settings.STORAGES | {"staticfiles": {"BACKEND": "cluster_portal.storage.BundlingStorage"}}
    collect()
    return settings.STATIC_ROOT


@pytest.mark.parametrize("pattern", ["**/*", "*.json", "LICENSE*", "**/*.css", "**/*.svg", "**/*.gz", "**/*.br"])
@pytest.mark.parametrize("length", [0, 1], ids=["emptied", "zeroed"])
def test_damage_is_found_and_repaired(root, pattern, length):
    before = contents(root)
    assert is_collected(root)
    for file in set(root.glob(pattern)) & set(before):
        file.write_bytes(bytes(length * len(before[file])))
    assert not is_collected(root)

    collect()

    assert contents(root) == before


def test_missing_file_is_found(root):
    next(root.glob("images/*.svg")).unlink()
    assert not is_collected(root)


def test_clear_survives_an_empty_manifest(root):
    (root / "staticfiles.json").write_bytes(b"")
    collect(clear=True)
    assert is_collected(root)


def test_restore_repairs_them_too(root, monkeypatch):
    monkeypatch.setattr(restore.Command, "passes", lambda _command, _check: True)
    next(root.glob("images/*.svg")).write_bytes(b"")

    restore.Command().finish()

    assert is_collected(root)


def test_copies_of_an_interrupted_run_do_no_harm(root):
    before = contents(root)
    for name in SOURCES:
        (root / name).write_bytes(b"")

    collect()

    assert contents(root) == before


def test_foreign_files_stay(root):
    foreign = [root / "images" / "theirs.0123456789ab.svg", root / "robots.txt"]
    for file in foreign:
        file.touch()
    assert is_collected(root)

    collect()

    assert all(file.exists() for file in foreign)


def test_collected_files_are_synced(root, monkeypatch):
    synced = record_syncs(monkeypatch)

    collect()

    assert {*contents(root), root / "css"} <= set(synced)

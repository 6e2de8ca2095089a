"""The repository's ZIP lacks the stored releases' archives."""

import pytest

from tests.releases.stored import required


def test_export_skips_missing_archive(settings, tmp_path):
    settings.BASE_DIR = tmp_path

    with pytest.raises(pytest.skip.Exception, match="export-ignore"):
        required(tmp_path / "used.sqlite3.gz")


def test_checkout_never_skips(settings, tmp_path):
    settings.BASE_DIR = tmp_path
    (tmp_path / ".git").mkdir()

    try:
        required(tmp_path / "used.sqlite3.gz")
    except pytest.skip.Exception:
        pytest.fail("A checkout that lost an archive must fail.")

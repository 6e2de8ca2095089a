"""``make check`` runs the tests of what has changed."""

import subprocess
import sys

import pytest

from deploy.changed_tests import ROOT, choose_tests
from deploy.changed_tests import tests_for as select


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("ops/monitoring/channels.py", "tests/monitoring"),
        ("ops/loading/dues.py", "tests/dues"),
        ("ops/loading/ideas/loading.py", "tests/ops"),
        ("ops/loading/ideas/loading.py", "tests/reports/khuzestan"),
        ("members/services/review.py", "tests/journeys"),
        ("documents/brand.typ", "tests/editions"),
        ("static/css/base.css", "tests/look"),
        ("static/css/base.css", "tests/cluster_portal/test_brand.py"),
        ("ops/monitoring/channels.py", "tests/post/test_channel_faults.py"),
        ("templates/base.html", "tests/look"),
        ("templates/admin/base.html", "tests/cluster_portal"),
        ("templates/admin/dues/list.html", "tests/dues"),
        ("tests/test_clock.py", "tests/test_clock.py"),
    ],
)
def test_change_selects_its_tests(path, expected):
    assert expected in select([path])


@pytest.mark.parametrize(
    ("path", "test_file"),
    [("spreadsheets/importing/undo.py", "test_import_undo.py"), ("ops/loading/loading.py", "test_load_cluster.py")],
)
def test_tests_lie_in_the_folder_of_their_package(path, test_file):
    (found,) = ROOT.glob(f"tests/**/{test_file}")
    assert any(found.is_relative_to(ROOT / folder) for folder in select([path]))


def test_every_package_has_tests():
    packages = {path.parent.name for path in ROOT.glob("*/__init__.py")} - {"tests", "benchmarks"}
    assert packages
    assert [name for name in packages if select([f"{name}/new.py"]) == select([])] == []


def test_folder_includes_its_files():
    assert "tests/persian/test_widgets.py" not in select(["static/css/base.css", "persian/digits.py"])


def test_deleted_test_is_left_out():
    assert select(["tests/test_deleted.py"]) == select([])


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A tiny project with a record, made by two workers. Only ``test_user.py`` runs ``double``."""
    monkeypatch.delenv("DJANGO_SETTINGS_MODULE")
    (tmp_path / "tests/other").mkdir(parents=True)
    (tmp_path / "pytest.ini").touch()
    (tmp_path / "sums.py").write_text("def double(n):\n    return 2 * n\n\ndef half(n):\n    return n / 2\n")
    (tmp_path / "tests/other/test_user.py").write_text("from sums import double\ndef test_it():\n    double(1)\n")
    (tmp_path / "tests/other/test_rest.py").write_text("import sums\ndef test_it():\n    sums.half(1)\n")
    command = [sys.executable, "-m", "pytest", "-n", "2", "--testmon"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)
    return tmp_path


@pytest.mark.long
@pytest.mark.parametrize(("old", "new"), [("2 * n", "3 * n"), ("def double", "def twice")])
def test_record_adds_the_tests_of_callers(project, old, new):
    assert choose_tests([], project) == select([])
    source = project / "sums.py"

    source.write_text(source.read_text().replace(old, new))

    added = set(choose_tests([], project)) - set(select([]))
    assert "tests/other/test_user.py" in added
    assert ("tests/other/test_rest.py" in added) == old.startswith("def")  # a signature is part of the module


def test_without_a_record_it_says_so(tmp_path, capsys):
    assert choose_tests(["dues/models.py"], tmp_path) == select(["dues/models.py"])
    assert "make record" in capsys.readouterr().err

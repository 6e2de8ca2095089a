"""``make check`` runs the tests of what has changed."""

import pytest

from deploy.changed_tests import ROOT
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

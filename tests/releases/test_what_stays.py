"""What a release gave to databases and to other programs is there in every later one."""

import json

import pytest
from django.conf import settings

from tests.releases.names import exists, missing
from tests.releases.stored import RELEASES, digest_of, landed_migrations

# Removed by 0.2.0 and 0.3.0 together with the code that they served; docs/upgrading.md lists them. Add no others.
REMOVED = {
    "actionplans.loading.files.kept_file",
    "members.desk.forms.dress",
    "members.exchange.sheets.read_rows",
    "reports.pages.charts.SIDE",
    "reports.pages.charts.curve",
    "reports.year_counts.compiled_counts",
}


@pytest.mark.parametrize("release", sorted(folder.name for folder in RELEASES.iterdir() if folder.is_dir()))
def test_migrations_that_a_release_had_stay_as_they_are(release):
    """Databases out there went through them: what must change is a new migration."""
    landed = landed_migrations(release)
    there = {path: digest_of(settings.BASE_DIR / path) for path in landed if (settings.BASE_DIR / path).exists()}

    assert len(landed) > 40
    assert there == landed


@pytest.mark.parametrize("release", sorted(folder.name for folder in RELEASES.iterdir() if folder.is_dir()))
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_public_names_of_a_release_still_exist(release):
    """CONTRIBUTING.md says which names are public."""
    then = json.loads((RELEASES / release / "names.json").read_text(encoding="utf-8"))
    imported = (RELEASES / release / "imported.txt").read_text(encoding="utf-8").split()

    assert len(then) > 1000
    assert len(imported) > 300
    assert {name: gone for name, parts in then.items() if (gone := missing(name, parts))} == {}
    assert [name for name in imported if name not in REMOVED and not exists(name)] == []

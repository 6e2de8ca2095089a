"""What a release gave to databases and to other programs is there in every later one."""

import json

import pytest
from django.conf import settings

from tests.releases.names import exists, missing
from tests.releases.stored import RELEASES, digest_of, landed_migrations

WITH_PUBLIC_IMPORTS = {"5741afa", "2b71e74e", "3ce93a35", "49bef1ac"}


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
    assert len(imported) > (300 if release in WITH_PUBLIC_IMPORTS else 0)
    assert {name: gone for name, parts in then.items() if (gone := missing(name, parts))} == {}
    assert [name for name in imported if not exists(name)] == []

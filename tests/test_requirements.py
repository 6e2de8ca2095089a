"""pip ignores the pins when it installs the package, so only a ceiling keeps a library's breaking release out."""

import tomllib

import pytest
from django.conf import settings
from packaging.requirements import Requirement
from packaging.version import Version

OPEN = {"certifi", "Pillow", "cryptography", "holidays"}  # their roots, fixes and dates come in new versions


def requirements_in(name):
    lines = (settings.BASE_DIR / name).read_text(encoding="utf-8").splitlines()
    texts = [line.partition("#")[0].strip() for line in lines if not line.startswith("-")]
    return [Requirement(text) for text in texts if text]


def extras():
    project = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    return [Requirement(text) for texts in project["optional-dependencies"].values() for text in texts]


def has_ceiling(requirement):
    """Whether it refuses the next major version, or the next minor version of a 0.x library."""
    if not requirement.specifier:
        return False
    lowest = min(Version(clause.version) for clause in requirement.specifier)
    breaking = f"{lowest.major + 1}.0" if lowest.major else f"0.{lowest.minor + 1}"
    return breaking not in requirement.specifier


def test_runtime_requirements_have_ceilings():
    requirements = requirements_in("requirements.in") + extras()
    assert {one.name for one in requirements if not has_ceiling(one)} == OPEN


@pytest.mark.parametrize("text", ["typst", "typst>=0.15", "typst~=0.15", "segno>=1.6", "segno>=1.6,<3"])
def test_loose_bound_is_no_ceiling(text):
    assert not has_ceiling(Requirement(text))


def test_checkout_has_the_extras_ceiling():
    assert requirements_in("requirements-s3.in") == extras()

"""The templates and exports of 0.14.0 import as they did under that release."""

import json

import pytest
import time_machine
from django.contrib.auth.models import Group
from django.utils import translation

from accounts.domain import roles
from accounts.models import User
from tests.spreadsheets.earlier_files import FOLDER, NOW, build_office, import_file
from tests.support import build
from trainings.models import Enrolment

IMPORTED = json.loads((FOLDER / "imported.json").read_bytes())
FILES = sorted(file.name for file in FOLDER.glob("*-*"))


@pytest.fixture(scope="module")
def clerk(shared):
    with time_machine.travel(NOW, tick=False):
        build_office()
        user = build.user(is_staff=True)
        user.groups.set(Group.objects.filter(name__in=[roles.STAFF, roles.FACILITATOR]))
    return user


@pytest.fixture
def clerk_client(db, client, clerk):
    with time_machine.travel(NOW, tick=False):
        client.force_login(User.objects.get(pk=clerk.pk))
        yield client


@pytest.mark.parametrize("name", FILES)
def test_file_imports_as_before(clerk_client, name):
    _stem, language, _ending = name.split(".")

    with translation.override(language):
        imported = import_file(clerk_client, FOLDER / name)

    assert imported["rows"]
    assert imported == IMPORTED[name]


@pytest.mark.parametrize("name", ["people-export.fa.xlsx", "people-export.en.xlsx"])
def test_those_who_left_are_not_enrolled(clerk_client, name):
    """Of the file's four people, one withdrew and one let an offer lapse."""
    import_file(clerk_client, FOLDER / name)

    assert set(Enrolment.objects.values_list("learner__full_name", flat=True)) == {"علی احمدی", "مریم کریمی"}

"""The sample year takes long to load: once for all files of this folder, which one process runs (``scheduling.py``)."""

import pytest
from django.conf import settings

from tests.conftest import taken_back
from tests.ops.loading.build_files import KHUZESTAN
from tests.ops.loading.conftest import with_sample
from tests.support.planner import plan_as_in_a_new_database


@pytest.fixture(scope="package")
def whole_sample(django_db_setup, django_db_blocker, tmp_path_factory):
    with django_db_blocker.unblock(), taken_back(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(settings, "MEDIA_ROOT", tmp_path_factory.mktemp("media"))
        patch.setattr(settings, "DEMO", True)
        plan_as_in_a_new_database()
        yield with_sample(KHUZESTAN / "reported.toml")

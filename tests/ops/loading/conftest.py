"""What many tests of loading stand on, loaded once for a file of them."""

import shutil
from types import SimpleNamespace

import pytest
from django.conf import settings

from core.db.statistics import count_rows_anew
from ops.loading.accounts.loading import load_accounts
from ops.loading.loading import load_cluster
from tests.ops.loading import build_files
from tests.ops.loading.build_files import SMALL_SAMPLE, folder
from tests.ops.loading.counted import rows


@pytest.fixture(scope="module")
def demo_once(shared, tmp_path_factory):
    """A demonstration, whose files lie in a folder of their own."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(settings, "MEDIA_ROOT", tmp_path_factory.mktemp("media"))
        patch.setattr(settings, "DEMO", True)
        yield


@pytest.fixture(scope="module")
def facts(demo_once, tmp_path_factory):
    """What the source reports, and the sample's accounts: loading a sample adds the rest."""
    load_cluster(folder(tmp_path_factory.mktemp("facts")))
    load_accounts()


def with_sample(path):
    """The sample; where it lies, where its files do, and which rows there were without it."""
    load_cluster(path)
    before = rows()
    load_cluster(path, with_sample=True)
    count_rows_anew()
    return SimpleNamespace(path=path, media=settings.MEDIA_ROOT, facts=before)


@pytest.fixture(scope="module")
def small_sample(demo_once, tmp_path_factory):
    return with_sample(folder(tmp_path_factory.mktemp("cluster"), sample=SMALL_SAMPLE))


@pytest.fixture
def small(small_sample, media):
    """The small sample with files that a test may remove."""
    shutil.copytree(small_sample.media, media)
    return small_sample


@pytest.fixture
def path(tmp_path):
    return build_files.folder(tmp_path / "cluster", sample=SMALL_SAMPLE)

"""``load_cluster --sample``: the files beside the facts, marked, once, and only for a demonstration."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from accounts.models import User
from actionplans.models import ActionPlan
from council.models import Cluster, Meeting, ProgramYear
from ops.loading.loading import load_cluster, remove_sample
from persian.jalali import to_gregorian
from tests.ops.loading.build_files import KHUZESTAN, replace
from tests.support.images import image

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def demo(settings, monkeypatch):
    settings.DEMO = True
    monkeypatch.setenv("SAMPLE_PASSWORD", "a password from outside")


def run(path, *arguments):
    out = StringIO()
    call_command("load_cluster", str(path), "--sample", *arguments, stdout=out)
    return out.getvalue()


def test_facts_and_sample_come_in_one_run(path):
    run(path)

    assert Cluster.objects.count() == 1
    assert list(ActionPlan.objects.order_by("number").values_list("number", "state", "is_sample")) == [
        (1, "running", True),
        (2, "running", True),
    ]
    assert ProgramYear.objects.get(year=1403).approved_on == to_gregorian(1403, 3, 20)


def test_evidence_of_a_forbidden_type_refuses_the_whole_load(path):
    replace(path.parent / "sample-1403.toml", "list.txt", "list.html")
    (path.parent / "evidence" / "list.html").write_text("<html></html>")

    with pytest.raises(CommandError) as caught:
        run(path)

    assert "sample-1403.toml، progress[0].entries[0].evidence[0].file: " in str(caught.value)
    assert (Cluster.objects.count(), User.objects.count()) == (0, 0)


def test_outside_a_demonstration_nothing_at_all_is_loaded(path, settings):
    settings.DEMO = settings.DEBUG = False

    with pytest.raises(CommandError) as caught:
        run(path)

    assert str(caught.value).startswith("موردی بارگذاری نشد.\nداده‌ها و حساب‌های نمونه فقط برای نسخه نمایشی است")
    assert (Cluster.objects.count(), User.objects.count()) == (0, 0)


def test_a_password_that_was_made_up_is_told_even_quietly(path, monkeypatch):
    monkeypatch.delenv("SAMPLE_PASSWORD")

    told = run(path, "--verbosity=0")

    word, _colon, password = told.strip().rpartition(": ")
    assert word == "رمز عبور حساب‌های نمونه"
    assert User.objects.get(email="staff@sample.example").check_password(password)


def test_a_given_password_is_never_told(path):
    assert "a password from outside" not in run(path)


def test_the_sample_can_follow_the_facts_later(path):
    load_cluster(path)

    loaded = load_cluster(path, with_sample=True)

    assert (loaded.is_new, loaded.sample) == (False, "new")
    assert Meeting.objects.count() == 2


def test_the_cluster_files_own_introduction_outlasts_the_sample(path):
    (path.parent / "home.png").write_bytes(image().read())
    own = '[cluster]\npurpose = "هدف ما"\npicture = "home.png"\n'
    path.write_text(path.read_text(encoding="utf-8").replace("[cluster]\n", own), encoding="utf-8")
    sample = path.parent / "sample-1403.toml"
    sample.write_text(sample.read_text(encoding="utf-8") + '\n[introduction]\npurpose = "نمونه"\n', encoding="utf-8")
    run(path)
    remove_sample()

    cluster = Cluster.objects.get()
    assert (cluster.purpose, cluster.picture.name) == ("هدف ما", "home.png")


def test_it_says_nothing_when_told_to_be_quiet():
    out = StringIO()
    call_command("load_cluster", str(KHUZESTAN / "reported.toml"), "--verbosity=0", stdout=out)

    assert out.getvalue() == ""

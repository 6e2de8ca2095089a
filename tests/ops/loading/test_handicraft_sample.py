"""The second sample, and the keys of the cluster file with which it states its modules, lists and identity."""

import re
import shutil
from collections import Counter

import pytest
from django.conf import settings as django_settings
from django.contrib.auth import get_user_model
from django.core.management import CommandError, call_command
from django.urls import resolve
from django.utils import translation
from docx.shared import Cm

from actionplans.models import ActionPlan
from core import modules
from council.models import Cluster, Institution, Section
from council.services.modules import switch_modules
from editions.models import YearEdition
from members.models import Firm
from ops.loading.loading import load_cluster, remove_sample
from tests.cluster_portal.test_brand import IMAGE
from tests.ops.loading.sample_records import miscounted, repeated_notes, seat_domains, texts_shared_by_plans
from tests.simulation.browser import Browser
from tests.support.word_text import Word
from trainings.models import Learner

pytestmark = pytest.mark.django_db
FILE = django_settings.BASE_DIR / "samples" / "handicraft" / "cluster.toml"
FOREIGN = re.compile(
    r"(?i:khuzestan|ahvaz|information (and communication )?technolog)|\bIC?T\b|خوزستان|اهواز|فناوری اطلاعات|فاوا"
)


def pages_seen_by(user, start, seen):
    """One page of each kind to which links lead."""
    browser = Browser(user, before_request=lambda: None)
    waiting = [*browser.open(start).links, start]
    while waiting:
        path = waiting.pop()
        if "." in path.rpartition("/")[2] or path.startswith("/en/") != start.startswith("/en/"):
            continue  # a file, or the other language
        match = resolve(path.partition("?")[0])
        kind = match.view_name, match.kwargs.get("name"), path.startswith("/en/")
        if not seen[kind]:
            seen[kind] += 1
            page = browser.get(path)
            waiting += page.links
            yield page


@pytest.mark.release
@pytest.mark.long
def test_the_live_sample_is_a_handicraft_cluster_on_every_page(settings):
    settings.DEMO = True

    load_cluster(FILE, with_sample=True, live=True)
    call_command("tick")

    assert {"market", "tenders", "ideas"} <= {module.key for module in modules.switched_off()}
    assert set(Firm.objects.values_list("legal_kind", "contact_email")) == {("producer", "")}
    assert ActionPlan.objects.filter(year__year=1403).count() == 4
    assert miscounted() == {}
    assert texts_shared_by_plans() == []
    assert repeated_notes() == []
    assert seat_domains() == {"sample.example"}
    assert not ActionPlan.objects.filter(number=3, year__state="closed", courses=None).exists()
    assert max(learner.enrolments.count() for learner in Learner.objects.all()) == 1
    report = YearEdition.objects.published().get(year__year=1403)
    visitor = Browser(None, before_request=lambda: None)
    assert IMAGE.search(visitor.open(f"/progress/1403/editions/{report.number}/report.pdf").content)
    assert "Weaving and dyeing techniques" in visitor.open("/en/progress/1403/editions/1/report.xlsx").text
    call_command("verify_editions", verbosity=0)
    staff = [get_user_model().objects.get(email=f"{name}@sample.example") for name in ("facilitator", "admin")]
    office = Browser(staff[1], before_request=lambda: None)
    for path in (f"1403/editions/{report.number}/report.docx", "1403/state.docx", "closing-report.docx"):
        assert Word(office.open(f"/progress/{path}").content).document.inline_shapes[0].width == Cm(2)
    assert {row.is_sample for model in (Section, Institution) for row in model.objects.all()} == {True}
    found, seen = [], Counter()
    for user, language, start in ((None, "fa", "/"), (None, "en", "/en/"), *((u, "en", "/en/admin/") for u in staff)):
        with translation.override(language):
            pages = pages_seen_by(user, start, seen)
            found += [(page.url, match[0]) for page in pages if (match := FOREIGN.search(page.source))]
    assert (found, seen.total() > 150) == ([], True)
    remove_sample()
    assert [model.objects.count() for model in (Firm, Section, Institution)] == [0, 0, 0]
    load_cluster(FILE, with_sample=True)
    assert [model.objects.count() for model in (Firm, Section, Institution)] == [16, 2, 3]


def test_loading_a_changed_file_leaves_the_clusters_own_choices(tmp_path):
    path = shutil.copytree(FILE.parent, tmp_path / "cluster") / FILE.name
    load_cluster(path)
    switch_modules(choices={"ideas": True})
    before = Cluster.objects.values().get()

    path.write_text(path.read_text().replace("200_000_000, ", "").replace("Selling and pricing", "Sales"))
    load_cluster(path)

    assert Cluster.objects.values().get() == before


def test_mistakes_are_named_with_their_key_and_nothing_is_loaded(tmp_path, case):
    path = shutil.copytree(FILE.parent, tmp_path / "cluster") / FILE.name
    for right, wrong, said in [
        ('"#9a2b35"', '"#ffd700"', "cluster.accent: This colour is too light"),
        ('"logo.png"', '"missing.png"', "cluster.logo: The file does not exist"),
        ("ideas = false", "idea = false", "modules.idea: Unknown key. Did you mean “ideas”?"),
        ("tenders = false", "tenders = true", "modules: "),
        ("200_000_000,", "200,", "survey.sales_band_limits: "),
        ('key = "other"', 'key = "sewing"', "course_kind[2].name: "),
        ('kind = "cooperative"', 'kind = "bank"', "institution[1].kind: Expected one of: "),
    ]:
        with case(wrong=wrong):
            path.write_text(FILE.read_text().replace(right, wrong, 1))
            with pytest.raises(CommandError, match=re.escape(said)):
                call_command("load_cluster", str(path), language="en")
            assert not Cluster.objects.exists()

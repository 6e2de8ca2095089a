"""``manage.py grow``: bulk data out of a sample, which is what the portal itself would have written."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from actionplans.domain.progress.figures import year_progress
from actionplans.models import ProgressEntry, Verification
from council.models import Decision, Meeting, ProgramYear
from filing.models import StateChange
from filing.services import line_hash
from members.models import DirectoryCell, DirectoryEntry, Firm, ReturnRound
from members.services.directory import rebuild_directory
from members.services.returns import summed_anew
from ops.loading.loading import remove_sample
from tests.members import build_firms
from tests.ops.loading.build_files import SMALL_SAMPLE, folder
from tests.ops.loading.conftest import with_sample
from trainings.models import Certificate, Course, Enrolment, Learner

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("sample")]
MORE = """
[[round]]
year = 1403
opened_on = "1404/01/20"
due_on = "1404/03/31"

[[firm]]
key = "karun-data"
tracking_code = "CG6M-S7EE-BBBB"
name = "داده‌ورزان کارون جنوب"
name_en = "Karun Data Works"
national_id = "99000012377"
city = "اهواز"
size = "small"
about = "سامانه می‌سازد."
applied_on = "1401/11/22"
active_since = "1401/12/25"
confirmed_until = "1499/12/29"
return = [{ year = 1403, staff = 34, women = 15, graduates = 21, sales_band = "50_to_200" }]

[[firm]]
key = "shush-net"
tracking_code = "6KGJ-V3J3-CWDS"
name = "شبکه‌گستر شوش"
licence_number = "991"
city = "شوش"
size = "micro"
hides = ["shows_city"]
applied_on = "1402/11/22"
active_since = "1402/12/25"
confirmed_until = "1499/12/29"

[[course]]
slug = "web"
title = "طراحی وب"
kind = "skill"
provider = "tvto"
plan = "1403/2"
summary = "صفحه‌های وب"
hours = 8
place = "کارگاه"
seats = 3
starts_at = 16:00:00
ends_at = 20:00:00
opens_on = "1403/03/19"
closes_on = "1403/04/17"
days = ["1403/04/23", "1403/04/25"]
state = "closed"
people = [
  { name = "نگار شریفی", email = "a@learners.example", came = "11", grades = [2, 4, 3, 3, 3] },
  { name = "هانیه طرفی", email = "b@learners.example", firm = "karun-data", came = "11" },
  { name = "زهرا رحیمی", email = "c@learners.example", came = "00" },
]
"""
WANTED = {"firms": 9, "decisions": 21, "enrolments": 10, "entries": 90}


@pytest.fixture(scope="module")
def sample(demo_once, tmp_path_factory):
    with_sample(folder(tmp_path_factory.mktemp("cluster"), sample=SMALL_SAMPLE + MORE))


def grow(**wanted):
    out = StringIO()
    call_command("grow", **(WANTED | wanted), stdout=out)
    return out.getvalue()


def figures():
    year = ProgramYear.objects.get(year=1403)
    shown = year_progress(year, user=None or Anonymous()).figures
    return shown.planned, shown.reported, shown.verified


class Anonymous:
    is_authenticated = False

    def has_perm(self, _name):
        return False


def test_the_sample_grows_to_what_is_asked_and_no_figure_of_a_plan_moves():
    before = figures()

    grow()
    counts = [model.objects.count() for model in (Firm, Enrolment, ProgressEntry)]
    again = grow()

    assert counts == [9, 12, 90]
    assert Decision.objects.adopted().count() == 21 - Decision.objects.exclude(state="adopted").count()
    assert "۹" in again
    assert counts == [model.objects.count() for model in (Firm, Enrolment, ProgressEntry)]
    assert figures() == before
    assert Verification.objects.filter(entry__isnull=False).count() > 80


def test_everything_that_grew_bears_the_mark_and_goes_with_the_sample():
    grow()

    own = Meeting.objects.filter(source=None)
    assert [rows.filter(is_sample=False).count() for rows in (own, *map(all_of, (Firm, Course, Learner)))] == [0] * 4
    remove_sample()
    assert [model.objects.count() for model in (Firm, Course, Learner, Certificate, ProgressEntry)] == [0] * 5
    assert set(Decision.objects.values_list("is_sample", flat=True)) == {False}


def all_of(model):
    return model.objects


def test_rows_are_what_the_portal_would_have_written(capsys):
    grow()

    entries, cells = listed(), {tuple(row) for row in DirectoryCell.objects.exclude(count=0).values_list(*CELL)}
    rebuild_directory()

    assert listed() == entries
    assert {tuple(row) for row in DirectoryCell.objects.exclude(count=0).values_list(*CELL)} == cells
    surveys = ReturnRound.objects.select_related("year")
    assert surveys
    for own in surveys:
        assert own.sums == summed_anew(own)
    assert {line.sha256 == line_hash(line) for line in StateChange.objects.all()} == {True}
    call_command("check_minutes")
    call_command("check_certificates")


CELL = ("section", "capability", "city", "size", "count")


def listed():
    rows = DirectoryEntry.objects.order_by("pk").values()
    return [{name: value for name, value in row.items() if name != "changed_at"} for row in rows]


def test_beside_real_records_nothing_grows():
    build_firms.firm()

    with pytest.raises(CommandError, match=r"sample|نمونه"):
        grow()
    assert Firm.objects.count() == 3

"""A bad file of the sample is refused whole, with file, key and reason: nothing is added to the facts."""

import pytest
from django.utils import translation

from council.models import ProgramYear
from ops.loading.council import DataFileError
from ops.loading.loading import load_cluster
from tests.ops.loading import build_files
from tests.ops.loading.build_files import SMALL_SAMPLE, replace
from tests.ops.loading.counted import rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("facts")]
SUMS = "weights of the approved plans add up to 99.50. They must add up to 100."
DECISION = "meeting[0].agenda[0].decision[0]"
EVIDENCE = "progress[0].entries[0].evidence[0].file: The file does not exist"
OUTSIDE = "The date is outside programme year 1403."
HEAD = "number = 2\nheld_on"
FIRM = """[[firm]]
key = "shush-net"
logo = "none.png"
tracking_code = "6KGJ-V3J3-CWDS"
name = "شبکه‌گستر شوش"
licence_number = "991"
city = "شوش"
size = "micro"
applied_on = "1402/11/22"
active_since = "1402/12/25"
confirmed_until = "1499/12/29"
"""
SAMPLES = [
    ("sample = true", "sample = false", ["sample: The only allowed value is true."]),
    ("sample = true\n", "", ["sample: This key is missing."]),
    ("year = 1403\n", "", ["year: This key is missing."]),
    ("year = 1403\n", "year = 1420\n", ["year: 1420 is not one of this cluster’s programme years."]),
    ("visits =", "verification_interval = 4\nvisits =", ["verification_interval: Expected 1, 2 or 3 months."]),
    ('lead = "tvto"', 'lead = "nobody"', ["plan[1].lead: There is no institution with the key “nobody”."]),
    ('"70.00"', '"69.99"', ["plan[0].activity: The activity weights for 1. برنامه یک add up to 99.99. They must"]),
    ("weight = 60", "weight = 59.5", [f"plan: From 9 June 2024, the {SUMS}"]),
    ("weight = 60", 'weight = "sixty"', ["plan[0].weight: Expected a number."]),
    ("weight = 60", 'weight = "NaN"', ["plan[0].weight: Expected a number."]),
    (
        'start = "1403/03/01"',
        'start = "1402/12/29"',
        [f"plan[0].activity[0].start: {OUTSIDE}"],
    ),
    (
        'finish = "1403/06/31"',
        'finish = "1403/02/01"',
        ["plan[0].activity[0]: The finish date must be on or after the start date."],
    ),
    ('held_on = "1403/03/20"', 'held_on = "1402/03/20"', [f"meeting[0].held_on: {OUTSIDE}"]),
    ("votes = [2, 0, 0]", "votes = [2, 0]", [f"{DECISION}.votes: Enter three numbers: for, against and abstentions."]),
    ("votes = [2, 0, 0]", "votes = [1, 1, 0]", [f"{DECISION}: There is no majority: 1 for, 1 against."]),
    (HEAD, f'absent = ["chair", "actor"]\n{HEAD}', [f"{DECISION}: There is no quorum"]),
    (HEAD, f'absent = ["ghost"]\n{HEAD}', ["meeting[0].absent[0]: Nothing was found with the key “ghost”."]),
    (
        'approved_by = "plans"',
        'approved_by = "nothing"',
        ["plan[1].approved_by: There is no adopted decision “nothing”."],
    ),
    ('activity = "1/1"', 'activity = "1/9"', ["progress[0].activity: “1/9” (plan/number) was not found in this year."]),
    ("percent = 60", "percent = 101", ["progress[0].entries[1].percent: "]),
    ("percent = 60", "percent = 30", ["progress[0].entries[1].fall_reason: Explain why progress has decreased."]),
    ('reason = "دو', 'text = "دو', ["progress[0].entries[1].reason: "]),
    ('file = "list.txt"', 'file = "none.txt"', [EVIDENCE]),
    ('file = "list.txt"', 'file = "../reported.toml"', [EVIDENCE]),
    ('key = "actor"', 'key = "chair"', ["seat[1].key: This key appears twice."]),
    ('role = "actor"', 'role = "actor"\naccount = "nobody"', ["seat[1].account: There is no sample account “nobody”."]),
    ('lead = "tvto"', 'lead = "tvto"\nsections = [4]', ["plan[1].sections[0]: There is no sector numbered 4."]),
    ("[[rule]]", f"{FIRM}[[rule]]", ["firm[0].logo: The file does not exist"]),
    ("[[rule]]", "[source]\n[[rule]]", ["source: Unknown key."]),
]


@pytest.fixture(scope="module")
def before(facts):
    return rows()


@pytest.mark.parametrize(("old", "new", "lines"), SAMPLES)
def test_a_bad_sample_is_refused_whole(settings, tmp_path, before, old, new, lines):
    settings.DEMO = True
    path = build_files.folder(tmp_path, sample=SMALL_SAMPLE)
    replace(tmp_path / "sample-1403.toml", old, new)

    with translation.override("en"), pytest.raises(DataFileError) as caught:
        load_cluster(path, with_sample=True)

    told = str(caught.value).split("\n")
    assert len(told) == len(lines)
    assert all(line.startswith(f"sample-1403.toml, {wanted}") for line, wanted in zip(told, lines, strict=True)), told
    assert rows() == before


def test_valid_interval_is_loaded(settings, tmp_path):
    settings.DEMO = True

    load_cluster(build_files.folder(tmp_path, sample=f"verification_interval = 3{SMALL_SAMPLE}"), with_sample=True)

    assert ProgramYear.objects.get(year=1403).verification_interval == 3

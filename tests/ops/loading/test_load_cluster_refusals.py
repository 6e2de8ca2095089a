"""A bad file is refused whole, with file, key and reason; nothing is written."""

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from accounts.models import User
from council.models import Cluster, Institution, Source
from filing.models import StateChange
from ops.loading.council import DataFileError
from ops.loading.loading import load_cluster
from tests.ops.loading import build_files
from tests.ops.loading.build_files import replace

pytestmark = pytest.mark.django_db
NO_SOURCE_FILE = "news-99.fa.txt: The file does not exist or cannot be read."


def refusal(path):
    """The lines of the refusal, in English; asserts that nothing at all was written."""
    with translation.override("en"), pytest.raises(DataFileError) as caught:
        load_cluster(path)
    counts = [model.objects.count() for model in (Cluster, Institution, Source, StateChange, User)]
    assert counts == [0, 0, 0, 0, 0]
    return str(caught.value).split("\n")


FACTS = [
    ("years = 3 ", "yearz = 3 ", ["cluster.yearz: Unknown key.", "cluster.years: This key is missing."]),
    ('key = "tvto"\n', "", ["institution[2].key: This key is missing."]),
    ("years = 3 ", 'years = "three" ', ["cluster.years: Expected a whole number."]),
    ("years = 3 ", "years = true ", ["cluster.years: Expected a whole number."]),
    ("years = 3 ", "years = 30 ", ["cluster: A cluster programme must last between 1 and 10 years."]),
    ("years = 3 ", "years = -1 ", ["cluster.years: Expected a whole number."]),
    (
        "held_on = 2024-05-15",
        'held_on = "1403/13/01"',
        ["meeting[0].held_on: There is no month 13"],
    ),
    ("held_on = 2024-05-15", "held_on = 12", ["meeting[0].held_on: Expected a date."]),
    ("held_on = 2024-05-15", "held_on = 2024-05-15T10:00:00", ["meeting[0].held_on: Expected a date."]),
    ("reported = true", "reported = false", ["meeting[0].reported: The only allowed value is true."]),
    (
        'kind = "opinion"',
        'kind = "talk"',
        ["meeting[0].agenda[2].kind: Expected one of: report, decision, opinion, information."],
    ),
    (
        'institution = "governorate"',
        'institution = "governor"',
        ["meeting[0].attendance[3].institution: There is no institution with the key “governor”."],
    ),
    (
        '"scu-incubator", "labour-welfare"]',
        '"incubator", "labour-welfare"]',
        ["meeting[0].agenda[2].remarks_by[3]: There is no institution with the key “incubator”."],
    ),
    ("year = 1403\n", "year = 1410\n", ["meeting[0].year: 1410 is not one of this cluster’s programme years."]),
    (
        'state = "published"',
        'state = "held"',
        ["meeting[0].state: A meeting reported by a source must be published."],
    ),
    ('title = "تصویب نُه', 'title = "' + "ا" * 301 + '"\n# "', ["meeting[0].agenda[3].title: "]),
    ('number = "32075"', 'number = "99"', ["source: The file does not exist"]),
    ('topic = "market"', 'topic = "market"\nwho = 1', ["statement[5].who: Unknown key."]),
    ("[source]", "[[source]]", ["source: Expected a table of keys and values."]),
    ("first_year = 1401", "first_year = 140", ["cluster.first_year: "]),
]


@pytest.mark.parametrize(("old", "new", "lines"), FACTS)
def test_bad_facts_are_refused_whole(tmp_path, old, new, lines):
    path = build_files.folder(tmp_path)
    replace(path, old, new)

    told = refusal(path)

    assert len(told) == len(lines)
    assert [line.partition(", ")[0] for line in told] == [NO_SOURCE_FILE] or all(
        line.startswith(f"reported.toml, {wanted}") for line, wanted in zip(told, lines, strict=True)
    )


def test_a_syntax_error_names_its_line_and_what_to_write(tmp_path):
    path = build_files.folder(tmp_path)
    replace(path, 'number = "32075"', 'number = = "32075"')

    [line] = refusal(path)
    assert line.startswith("Line 7 of reported.toml: This cannot be read. Write a key, an equals sign and a value.")


def test_a_file_that_is_no_text_is_refused(tmp_path):
    path = build_files.folder(tmp_path)
    path.write_bytes(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR")

    assert refusal(path) == ["reported.toml: This is not a text file. Save it as plain text (UTF-8)."]


def test_a_missing_file_is_refused(tmp_path):
    assert refusal(tmp_path / "none.toml") == ["none.toml: The file does not exist or cannot be read."]


def test_the_refusal_is_persian_and_the_command_fails(tmp_path):
    path = build_files.folder(tmp_path)
    replace(path, 'key = "tvto"\n', "")

    with translation.override("fa"), pytest.raises(CommandError) as caught:
        call_command("load_cluster", str(path))

    place = "سطر ۳۴ از reported.toml، institution[2].key"
    assert str(caught.value) == f'موردی بارگذاری نشد.\n{place}: این کلید وارد نشده است. از key = "…" استفاده کنید.'


def test_everything_that_is_wrong_is_told_at_once_also_what_only_the_tables_know(tmp_path):
    path = build_files.folder(tmp_path)
    replace(path, 'name = "استانداری خوزستان"', f'name = "{"ا" * 201}"')
    replace(path, 'host_institution = "industrial-towns"', 'host_institution = "towns"')
    replace(path, 'state = "published"', 'state = "held"')
    replace(path, 'institution = "tvto"', 'institution = "tvt"')
    replace(path, 'title = "دیدگاه', f'title = "{"ا" * 301}')

    keys = [line.split(": ")[0].removeprefix("reported.toml, ") for line in refusal(path)]

    assert keys == [
        "institution[1].name",
        "cluster.host_institution",
        "meeting[0].state",
        "meeting[0].attendance[4].institution",
        "meeting[0].agenda[2].title",
    ]


def test_errors_of_all_files_are_told_at_once(tmp_path):
    path = build_files.folder(tmp_path)
    replace(path, "years = 3 ", "yearz = 3 ")
    (tmp_path / "capabilities.toml").write_text('[[capability]]\nname = "دوخت"\n', encoding="utf-8")

    assert [line.partition(",")[0] for line in refusal(path)] == ["reported.toml", "reported.toml", "capabilities.toml"]


def test_another_cluster_is_never_overwritten(tmp_path):
    path = build_files.folder(tmp_path)
    load_cluster(path)
    replace(path, 'name = "خوشه فناوری اطلاعات خوزستان"', 'name = "خوشه دیگر"')

    with translation.override("en"), pytest.raises(DataFileError) as caught:
        load_cluster(path)

    reason = "This portal is already set up for “خوشه فناوری اطلاعات خوزستان”. Each installation serves one cluster."
    assert str(caught.value) == f"reported.toml, cluster.name: {reason}"

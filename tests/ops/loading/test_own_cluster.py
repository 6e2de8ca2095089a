"""A cluster of one's own: the template, the page of the manual, files as people save them, all errors at once."""

import re
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from core.command_name import COMMAND
from core.data_files.toml_text import read_toml
from council.models import Cluster, Institution, ProgramYear, Section, Source
from members.models import Capability
from ops.loading.council import DataFileError
from ops.loading.loading import load_cluster
from ops.loading.own_cluster import empty_cluster_text
from persian import jalali

ROOT = Path(__file__).resolve().parents[3]
PAGE = ROOT / "docs" / "operations" / "cluster-file.md"
PLAIN = '[cluster]\nname = "خوشه پوشاک"\nprovince = "یزد"\nfirst_year = 1404\nyears = 3\n'


def written(tmp_path, text, encoding="utf-8"):
    path = tmp_path / "cluster.toml"
    path.write_bytes(text.encode(encoding))
    return path


def refusal(path):
    """As the command tells it, in English."""
    with translation.override("en"), pytest.raises(CommandError) as caught:
        call_command("load_cluster", str(path))
    return str(caught.value).replace(" of cluster.toml", "").split("\n")[1:]


@pytest.mark.django_db
@pytest.mark.parametrize("language", ["fa", "en"])
def test_the_template_loads_and_brings_nothing_of_another_cluster(tmp_path, language):
    path = tmp_path / "cluster.toml"

    call_command("load_cluster", template=str(path), language=language)
    unfilled = refusal(path)
    path.write_text(re.sub("‹(.*)›", r"\1", path.read_text(encoding="utf-8")), encoding="utf-8")
    call_command("load_cluster", str(path), verbosity=0)

    assert len(unfilled) == 6  # name and region of the cluster, three sections, the host
    assert all("Replace ‹" in line for line in unfilled)

    this_year = jalali.year_of(jalali.today())
    assert [year.year for year in ProgramYear.objects.order_by("year")] == [this_year, this_year + 1, this_year + 2]
    assert (Section.objects.count(), Institution.objects.get().is_reported, Source.objects.count()) == (3, False, 0)
    assert ProgramYear.objects.current().year == this_year
    assert not re.search("خوزستان|khuzestan", path.read_text(encoding="utf-8"), re.IGNORECASE)
    assert set(Institution.Kind.values) <= set(re.findall(r"\w+", path.read_text(encoding="utf-8")))
    assert f"{COMMAND} load_cluster" in path.read_text(encoding="utf-8")


def test_a_template_never_overwrites_what_somebody_filled_in(tmp_path):
    path = written(tmp_path, PLAIN)

    with pytest.raises(CommandError, match="از قبل وجود دارد"):
        call_command("load_cluster", template=str(path))

    assert path.read_text(encoding="utf-8") == PLAIN


@pytest.mark.django_db
def test_the_example_of_the_manual_loads_and_the_page_names_every_key(tmp_path):
    page = PAGE.read_text(encoding="utf-8")

    load_cluster(written(tmp_path, re.search(r"```toml\n(.*?)```", page, re.DOTALL)[1]))

    assert Cluster.objects.get().host_institution.key == "towns"
    assert [section.name for section in Section.objects.all()] == ["پارچه", "دوخت"]
    assert Capability.objects.get(key="workwear").parent.key == "sewing"
    assert set(Institution.Kind.values) <= set(re.findall(r"`(\w+)`", page))


@pytest.mark.django_db
def test_empty_cluster_claims_no_sectors(tmp_path, client):
    text = empty_cluster_text(name='خوشه "ما"', province="یزد")

    load_cluster(written(tmp_path, text))

    cluster = Cluster.objects.get()
    assert (cluster.name, cluster.province, cluster.reported_section_count) == ('خوشه "ما"', "یزد", None)
    for address in ("/en/", "/en/council/"):
        page = client.get(address).content.decode()
        assert "related sectors" not in page, address
        assert "source" not in re.sub(r"<[^>]*>", " ", page[page.index("<main") : page.index("</main")]), address


@pytest.mark.django_db
def test_the_same_file_again_changes_nothing_and_a_longer_one_adds(tmp_path):
    path = written(tmp_path, PLAIN)
    assert load_cluster(path).is_new
    assert not load_cluster(path).is_new

    written(tmp_path, PLAIN + '[[section]]\nname = "دوخت"\n')

    assert load_cluster(path).made == {"بخش‌ها": 1}


@pytest.mark.django_db
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1256"])
def test_a_file_loads_as_the_programs_of_windows_save_it(tmp_path, encoding):
    text = PLAIN.replace("ی", "ي").replace("\n", "\r\n") if encoding == "cp1256" else PLAIN.replace("\n", "\r\n")

    load_cluster(written(tmp_path, text, encoding))

    assert (Cluster.objects.get().name, Cluster.objects.get().province) == ("خوشه پوشاک", "یزد")


@pytest.mark.django_db
def test_digits_may_be_persian(tmp_path):
    text = PLAIN.replace("1404", "۱۴۰۴ # سال ۱").replace("= 3", '= "۳"')
    source = '[source]\ntitle = "خبر ۱"\nnumber = "1"\nagency = "خبرگزاری"\npublished_on = '
    (tmp_path / "news-1.fa.txt").write_text("متن", encoding="utf-8")
    days = ['"۱۴۰۴/۰۲/۳۱"', '"1404/02/30"', "۲۰۲۵-۰۵-۲۱", '"2025-05-21"', "2025-05-21"]

    for day in days:
        Source.objects.all().delete()
        load_cluster(written(tmp_path, text + source + day + "\n"))
        found = jalali.to_jalali(Source.objects.get().published_on)
        assert found == (1404, 2, 30 if "/30" in day else 31), day

    assert (Cluster.objects.get().first_year, Cluster.objects.get().years) == (1404, 3)
    assert Source.objects.get().title == "خبر ۱"


WRONG = """[cluster]
nam = "خوشه"
province = یزد
first_year = 1404
years = "سه"
[[institution]]
key = "a"
name = "یکم
kind = "other"
kind = "other"
[[institution]]
key = "b"
name = "دوم"
kind = 7
tags = ["x",
[[section]]
name = "s"
"""
UNREADABLE = (
    "This cannot be read. Write a key, an equals sign and a value. Put text and Jalali dates between two straight "
    'quotation marks (name = "…"), and close every bracket.'
)


@pytest.mark.django_db
def test_one_run_tells_every_mistake_with_its_line_and_what_to_write(tmp_path):
    told = refusal(written(tmp_path, WRONG))

    assert told == [
        "Line 2, cluster.nam: Unknown key. Did you mean “name”?",
        f"Line 3: {UNREADABLE}",
        "Line 5, cluster.years: Expected a whole number.",
        f"Line 8: {UNREADABLE}",
        "Line 10: “kind” appears twice. Remove one of them.",
        "Line 14, institution[1].kind: Expected text in quotation marks.",
        f"Line 15: {UNREADABLE}",
    ]
    assert Cluster.objects.count() == 0


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ('[[section]\nname = "t"', "Write section headers like [cluster] or [[institution]]."),
        ("[cluster]\nyears = 3", "“cluster” appears twice. Remove one of them."),
        ("purpose = «پوشاک»", UNREADABLE),
        ('purpose = """پوشاک\n[[section]]\nname = "t"', UNREADABLE),
    ],
)
def test_syntax_error_is_told_once(tmp_path, text, reason):
    assert refusal(written(tmp_path, f"{PLAIN}{text}\n")) == [f"Line 6: {reason}"]


def test_digits_in_texts_stay_persian():
    text = 'a = ۱ # "\nb = "۲\\"۲"\nc = \'۳\'\nd = """\n۴ "۴"\n"""\ne = [\n  ۵,\n]'

    assert read_toml(text).table == {"a": 1, "b": '۲"۲', "c": "۳", "d": '۴ "۴"\n', "e": [5]}


@pytest.mark.django_db
def test_an_unknown_kind_of_institution_is_reported_with_its_line_and_the_allowed_kinds(tmp_path):
    """The kinds are an editable list, so they are checked like a reference: once the file itself is well-formed."""
    cluster = '[cluster]\nname = "خوشه"\nprovince = "یزد"\nfirst_year = 1404\nyears = 3\n'
    institution = '[[institution]]\nkey = "b"\nname = "دوم"\nkind = "ministry"\n'

    assert refusal(written(tmp_path, cluster + institution)) == [
        "Line 9, institution[0].kind: Expected one of: " + ", ".join(Institution.Kind.values) + "."
    ]
    assert Cluster.objects.count() == 0


def test_more_errors_than_a_screen_holds_are_counted():
    with translation.override("en"):
        told = str(DataFileError(*[("cluster.toml", f"section[{number}].name", "Wrong.") for number in range(60)]))

    assert (len(told.split("\n")), told.rsplit("\n", maxsplit=1)[-1]) == (51, "And 10 more.")


@pytest.mark.django_db
def test_a_meeting_without_the_source_that_reported_it_is_refused(tmp_path):
    meeting = '[[statement]]\ntopic = "market"\nspeaker = "دبیر"\ntext = "متن"\n'

    told = refusal(written(tmp_path, PLAIN + meeting))

    assert [line.partition(":")[0] for line in told] == ["Line 6, statement[0]"]


@pytest.mark.django_db
def test_a_key_that_is_given_twice_is_refused_where_a_row_would_be_lost(tmp_path):
    rows = [f'[[institution]]\nkey = "a"\nname = "{name}"\nkind = "other"\n' for name in ("یک", "دو")]

    with translation.override("en"), pytest.raises(DataFileError, match="This key appears twice"):
        load_cluster(written(tmp_path, PLAIN + "".join(rows)))

"""What a file of firms leaves open is asked on its page: once for the whole list, and remembered for the next one."""

import pytest

from members.models import Firm, ImportJob
from members.services import imports
from tests.members import build_firms
from tests.members.build_sheets import upload
from tests.members.test_import_lists import COMPANY, HEADS, KAROON, NAKHL, row
from tests.spreadsheets.sheets import text, xlsx
from tests.support import build

pytestmark = pytest.mark.django_db
State = ImportJob.State


def sent(content, name="firms.xlsx", by=None):
    job = imports.begin_import(upload=upload(content, name), by=by or build.user())
    imports.run_waiting()
    job.refresh_from_db()
    return job


def again(job):
    imports.run_waiting()
    job.refresh_from_db()
    return job


def answered(client, job, **said):
    """The page shows the questions; what is said there is checked anew."""
    path = f"/admin/members/importjob/{job.pk}/change/"
    page = client.get(path)
    assert [name for name in said if f'name="{name}"' not in page.text] == []
    asked = list(page.context["checked"].unknown)
    words = {"word-of": [column for column, _text in asked], "word": [text for _column, text in asked]}
    client.post(path, {"act": "answer"} | words | said)
    return again(job)


def press_import(client, path):
    client.post(path, {"act": "write", "previewed": client.get(path).context["previewed"]})


def written(client, job):
    assert (job.state, job.problems) == (State.READY, [])
    press_import(client, f"/admin/members/importjob/{job.pk}/change/")
    return again(job)


def test_a_text_of_persian_windows_is_kept_and_written(client, facilitator):
    rows = [[cell.replace("ی", "ي") for cell in cells] for cells in (HEADS, NAKHL)]
    job = sent(text(rows, ";", "cp1256"), "firms.csv")
    imports.confirm_import(job=job, by=job.by)

    assert again(job).state == State.DONE
    assert Firm.objects.get().name == "رایانه نخل"


def test_missing_columns_are_asked_once_and_the_answer_is_remembered(client, facilitator):
    """A public list: no size, no city, and a word of its own for the name."""
    client.force_login(facilitator)
    rows = [["عنوان واحد", "نوع حقوقی", "شناسه ملی"], ["آوای کارون", "شرکت سهامی خاص", COMPANY]]
    job = sent(xlsx(rows), by=facilitator)
    path = f"/admin/members/importjob/{job.pk}/change/"
    assert job.state == State.MATCHING
    page = client.get(path).content.decode()
    assert "عنوان واحد" in page

    data = {"act": "answer", "column-0-0": "name", "column-0-1": "legal_kind", "column-0-2": "national_id"}
    client.post(path, data)

    assert again(job).state == State.READY, job.problems
    assert "آوای کارون" in client.get(path).content.decode()
    press_import(client, path)
    again(job)
    assert list(Firm.objects.values_list("name", "city", "size")) == [("آوای کارون", "", "")]
    assert sent(xlsx(rows)).counts == {"new": 0, "changed": 0, "unchanged": 1}  # what is there needs no answer
    rows[1][2] = build_firms.entity_id(710_002)
    assert sent(xlsx(rows)).findings["questions"]["alike"][0]["there"] == "آوای کارون"
    rows[1][0] = "فناوران دز"
    assert sent(xlsx(rows)).counts == {"new": 1, "changed": 0, "unchanged": 0}


def test_two_columns_cannot_be_the_same(client, facilitator):
    client.force_login(facilitator)
    job = sent(xlsx([["الف", "ب"], ["x", "y"]]), by=facilitator)

    said = {"act": "answer", "column-0-0": "name", "column-0-1": "name"}
    client.post(f"/admin/members/importjob/{job.pk}/change/", said)

    job.refresh_from_db()
    assert job.state == State.MATCHING


def test_a_licence_that_lost_its_zeros_is_asked_about(client, facilitator):
    client.force_login(facilitator)
    there = build_firms.firm("رایانه نخل", legal_kind="guild", licence_number="01234567", national_id=None)
    lost = [*NAKHL[:3], 1234567.0, *NAKHL[4:]]
    for said, new in [("same", 0), ("other", 1)]:
        job = sent(xlsx([HEADS, lost]), by=facilitator)
        path = f"/admin/members/importjob/{job.pk}/change/"
        assert [one["number"] for one in job.findings["questions"]["alike"]] == ["01234567"]
        assert "رایانه نخل" in client.get(path).content.decode()
        client.post(path, {"act": "answer"})  # without an answer it waits
        job.refresh_from_db()
        assert job.state == State.MATCHING

        client.post(path, {"act": "answer", "alike-2": said})

        assert (again(job).state, job.counts["new"]) == (State.READY, new)
    there.refresh_from_db()
    assert there.licence_number == "01234567"


def test_blank_cells_empty_nothing_unless_the_person_says_so(client, facilitator):
    client.force_login(facilitator)
    first = sent(xlsx([HEADS, KAROON]), by=facilitator)
    imports.confirm_import(job=first, by=facilitator)
    again(first)

    job = sent(xlsx([HEADS, row(phone="", city="دزفول")]), by=facilitator)
    path = f"/admin/members/importjob/{job.pk}/change/"
    assert job.counts == {"new": 0, "changed": 1, "unchanged": 0, "spared": 1}
    page = client.get(path).content.decode()
    assert "<del><bdi>اهواز</bdi></del>" in page
    assert "09161234567" in page
    press_import(client, path)
    again(job)
    assert list(Firm.objects.values_list("city", "contact_phone")) == [("دزفول", "09161234567")]

    job = sent(xlsx([HEADS, row(phone="", city="دزفول")]), by=facilitator)
    path = f"/admin/members/importjob/{job.pk}/change/"
    client.post(path, {"act": "empty"})
    assert again(job).counts == {"new": 0, "changed": 1, "unchanged": 0}
    press_import(client, path)
    again(job)
    assert Firm.objects.get().contact_phone == ""


def test_one_blank_cell_is_emptied_and_the_other_stays(client, facilitator):
    client.force_login(facilitator)
    written(client, sent(xlsx([HEADS, KAROON, NAKHL]), by=facilitator))
    nakhl = [*NAKHL[:-1], ""]

    job = sent(xlsx([HEADS, row(phone="", mail="-"), nakhl]), by=facilitator)
    path = f"/admin/members/importjob/{job.pk}/change/"
    assert sorted(one["cell"] for one in job.findings["spared"]) == [
        "2:contact_email", "2:contact_phone", "3:contact_phone",
    ]  # fmt: skip
    page = client.get(path).content.decode()
    assert "09161234567" in page
    client.post(path, {"act": "empty-ticked"})
    job.refresh_from_db()
    assert job.state == State.READY  # nothing was ticked
    client.post(path, {"act": "empty-ticked", "cell": "2:contact_phone"})

    written(client, again(job))

    found = Firm.objects.order_by("pk").values_list("contact_phone", "contact_email")
    assert list(found) == [("", "info@karoon.example"), ("09351234567", "mina@nakhl.example")]


def test_unknown_words_are_asked_once_for_the_whole_list_and_remembered(client, facilitator):
    client.force_login(facilitator)
    sections = [build_firms.section(1, "نرم‌افزار"), build_firms.section(2, "سخت‌افزار، شبکه")]
    rows = [
        [*KAROON, "تولید نرم افزار، شبکه"],
        [*row(id=build_firms.entity_id(710_002), size="استارتاپ"), "سخت‌افزار، شبکه؛ کشاورزی"],
    ]
    rows[1][0] = "دز"
    job = sent(xlsx([[*HEADS, "حوزه فعالیت"], *rows]), by=facilitator)
    asked = {group["column"]: [text for text, _rows in group["words"]] for group in job.findings["questions"]["words"]}
    assert asked == {"size": ["استارتاپ"], "sections": ["تولید نرم افزار", "شبکه", "کشاورزی"]}

    said = {"meaning-0": "1", "meaning-1": "2", "meaning-3": "micro"}
    written(client, answered(client, job, **said))

    assert [list(firm.sections.all()) for firm in Firm.objects.order_by("pk")] == [sections, sections[1:]]
    assert set(Firm.objects.values_list("size", flat=True)) == {"micro"}
    Firm.objects.all().update(city="دزفول")
    assert sent(xlsx([[*HEADS, "حوزه فعالیت"], *rows]), by=facilitator).counts["changed"] == 2


def test_blank_size_is_not_asked(client, facilitator):
    client.force_login(facilitator)
    heads = ["Company Name", "Staff"]
    written(client, sent(xlsx([heads, ["Karoon", 12]]), by=facilitator))

    job = sent(xlsx([heads, ["Karoon", ""], ["Dez", "نامشخص"]]), by=facilitator)
    written(client, job)

    assert list(Firm.objects.order_by("pk").values_list("size", flat=True)) == ["small", ""]


def test_a_licence_that_came_as_a_number_is_asked_about_though_no_firm_is_there(client, facilitator):
    client.force_login(facilitator)
    lost = [*NAKHL[:3], 1234567.0, *NAKHL[4:]]
    job = sent(xlsx([HEADS, lost]), by=facilitator)
    assert job.findings["questions"]["zeros"]["offered"][0] == [8, "01234567"]
    client.post(f"/admin/members/importjob/{job.pk}/change/", {"act": "answer"})
    job.refresh_from_db()
    assert job.state == State.MATCHING  # without an answer it waits

    written(client, answered(client, job, digits="8"))

    assert Firm.objects.get().licence_number == "01234567"
    other = ["دیگر", *NAKHL[1:3], 7654321.0, *NAKHL[4:-1], "09351234568"]
    assert sent(xlsx([HEADS, other])).findings["questions"]["zeros"]["offered"] == [[8, "07654321"]]
    assert sent(xlsx([HEADS, [*other[:3], 17654321.0, *other[4:]]])).state == State.READY


def test_several_rows_are_matched_on_one_page(client, facilitator):
    client.force_login(facilitator)
    rows = [[f"فروشگاه {number}", *NAKHL[1:3], f"0{number}234567", *NAKHL[4:]] for number in range(1, 4)]
    written(client, sent(xlsx([HEADS, *rows]), by=facilitator))
    lost = [[*cells[:3], cells[3].lstrip("0"), *cells[4:]] for cells in rows]
    job = sent(text([HEADS, *lost]), "firms.csv", by=facilitator)
    assert len(job.findings["questions"]["alike"]) == 3

    job = answered(client, job, **{f"alike-{row}": "same" for row in (2, 3, 4)})

    assert job.counts == {"new": 0, "changed": 0, "unchanged": 3}


def test_a_list_without_the_numbers_of_firms_is_imported(client, facilitator):
    client.force_login(facilitator)
    job = sent(xlsx([["Company Name", "Town", "Staff"], ["Karoon", "Ahvaz", 7], ["Dez", "Dezful", 12]]), by=facilitator)

    written(client, job)

    assert dict(Firm.objects.values_list("name", "national_id")) == {"Karoon": None, "Dez": None}


def test_a_blank_cell_says_nothing_of_a_member(client, facilitator):
    """Members change on their own desk, so nothing of them is offered to be emptied."""
    build_firms.firm("عضو", national_id=COMPANY, contact_phone="09161234567")

    job = sent(xlsx([["نام", "شناسه ملی", "تلفن"], ["عضو", COMPANY, ""]]), by=facilitator)

    assert (job.state, job.counts) == (State.READY, {"new": 0, "changed": 0, "unchanged": 1})

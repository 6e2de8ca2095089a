"""The progress desk says no: in the row that it is about, with what was typed, and without losing the other rows."""

import datetime as dt
from decimal import Decimal
from itertools import product

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans.models import Evidence, MonthLock, ProgressEntry
from filing.models import StoredFile
from tests.actionplans.build_desk import (
    PDF,
    PROGRESS,
    SHAHRIVAR_31,
    approved_plan,
    dated_plan,
    entries,
    form_of,
    plan_url,
    problems,
    row,
    save,
)
from tests.support import build

pytestmark = pytest.mark.django_db

NUMBER = "عددی بین ۰ تا ۱۰۰ با حداکثر دو رقم اعشار وارد کنید."
BOTH_BOXES = "بیش از ۱۰ واحد درصد از برنامه عقب است؛ هر دو کادر را پر کنید."


def test_a_row_in_error_loses_neither_itself_nor_the_others(client, facilitator):
    _plan, (first, second, third) = approved_plan("50", "30", "20")
    client.force_login(facilitator)

    response = save(client, row(first, "60"), row(second, "۱۰۱", narrative="چهار جلسه"), row(third, "70"))

    assert response.status_code == 422
    assert [entries(one) for one in (first, second, third)] == [[], [], []]
    assert problems(response) == {2: [NUMBER]}
    form = form_of(response, second)
    assert (form["percent"].value(), form["narrative"].value()) == ("۱۰۱", "چهار جلسه")
    assert form_of(response, first)["percent"].value() == "60"
    assert form_of(response, third)["percent"].value() == "70"


def test_what_is_no_percent_is_refused_in_its_row(client, facilitator):
    typed = ["abc", "-1", "100.01", "1e1", "NaN", "Infinity", "12.345", "²", "½", "1,500", "9" * 400]
    _plan, activities = approved_plan(*["5"] * len(typed))
    client.force_login(facilitator)

    refused = problems(save(client, *map(row, activities, typed, strict=True)))

    assert {typed[number - 1]: said for number, said in refused.items()} == {one: [NUMBER] for one in typed}
    assert [entries(one) for one in activities] == [[]] * len(typed)


def test_a_text_without_a_value_asks_for_the_value(client, facilitator):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)

    response = save(client, row(activity, narrative="کار شد"))

    assert problems(response) == {1: ["مقدار را وارد کنید، حتی اگر صفر است."]}


def test_who_is_behind_may_give_the_reasons_in_english_too(client, facilitator):
    """The English text stays with the next reports as long as the Persian one is the same."""
    _plan, (first, done) = dated_plan("50", "50")
    build.entry(done, 100, as_of=build.APPROVAL_DAY)
    client.force_login(facilitator)
    shown = client.get(f"{plan_url()}?as_of=1403-06-31")
    assert [("obstacle_en" in form_of(shown, one).fields) for one in (first, done)] == [True, False]
    why = {"obstacle": "بودجه نرسید", "corrective_action": "نامه به استانداری"}

    save(client, row(first, "20", **why, obstacle_en="No budget."))
    save(client, row(first, "21", seen=first.entries.get().pk, **why), as_of="1403/07/01", key="two")
    newest = first.entries.get(percent=21)
    save(client, row(first, "22", seen=newest.pk, **why | {"obstacle": "باران"}), as_of="1403/07/02", key="three")

    assert list(first.entries.order_by("pk").values_list("obstacle_en", flat=True)) == ["No budget.", "No budget.", ""]


@time_machine.travel("2025-03-20T12:00+03:30")  # the year's last day
def test_more_than_ten_points_behind_the_plan_needs_obstacle_and_action(client, facilitator):
    _plan, (first, second) = dated_plan("50", "50")
    client.force_login(facilitator)

    response = save(client, row(first, "40.95"), row(second, "40.97"))

    assert problems(response) == {1: [BOTH_BOXES]}
    assert list(form_of(response, first).errors) == ["obstacle", "corrective_action"]
    save(client, row(first, "40.95", obstacle="بودجه نرسید", corrective_action="نامه به استانداری"), key="two")
    assert list(first.entries.values_list("obstacle", "corrective_action")) == [("بودجه نرسید", "نامه به استانداری")]


def test_a_fall_asks_why_in_its_row(client, facilitator):
    _plan, (activity,) = approved_plan()
    before = build.entry(activity, Decimal("60"), as_of=build.APPROVAL_DAY, verified=60)
    client.force_login(facilitator)

    response = save(client, row(activity, "55", before.pk))

    assert list(form_of(response, activity).errors) == ["fall_reason"]
    save(client, row(activity, "55", before.pk, fall_reason="پنج پرونده کنار گذاشته شد."), key="two")
    assert entries(activity) == [Decimal("60"), Decimal("55")]


def test_a_day_that_cannot_be_keeps_all_that_was_typed(client, facilitator, case):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)
    outside = "این تاریخ خارج از سال برنامه"
    refusals = dict.fromkeys(["1403/13/01", "1402/12/30", "nonsense", "", "9" * 20], "")
    refusals |= dict.fromkeys(["1402/12/29", "1404/01/01"], outside)

    for as_of, refusal in refusals.items():
        with case(as_of=as_of):
            response = save(client, row(activity, "60", narrative="کار شد"), as_of=as_of)

            assert response.status_code == 422
            assert entries(activity) == []
            assert refusal in response.context["dates"].errors["as_of"][0]
            assert response.context["dates"].errors["as_of"][0]
            assert form_of(response, activity)["percent"].value() == "60"


def test_tomorrow_cannot_be_reported(client, facilitator):
    _plan, (activity,) = approved_plan()

    with time_machine.travel("2024-09-21T12:00+03:30", tick=False):
        client.force_login(facilitator)
        response = save(client, row(activity, "60"), as_of="1403/07/01")

    assert "آینده" in response.context["dates"].errors["as_of"][0]
    assert entries(activity) == []


def test_a_locked_month_names_the_first_open_day(client, facilitator, staff):
    plan, (activity,) = approved_plan()
    for month in (5, 6):
        MonthLock.objects.create(year=plan.year, month=month, by=staff)
    client.force_login(facilitator)

    response = save(client, row(activity, "60"))

    assert response.context["dates"].errors["as_of"][0] == (
        "این ماه بسته شده است. اولین تاریخ مجاز ۱ مهر ۱۴۰۳ است. "
        "کارکنان می‌توانند ماه را در صفحه «ثبت پیشرفت» بازگشایی کنند."
    )
    assert entries(activity) == []
    assert form_of(response, activity)["percent"].value() == "60"
    assert save(client, row(activity, "60"), as_of="1403/07/01", key="two").status_code == 302
    assert list(activity.entries.values_list("as_of", flat=True)) == [dt.date(2024, 9, 22)]


def test_a_month_that_is_locked_at_the_very_moment_is_refused_in_the_row(client, facilitator, staff, monkeypatch):
    plan, (activity,) = approved_plan()
    client.force_login(facilitator)
    monkeypatch.setattr("actionplans.admin.desks.progress_dates.open_days", lambda year: [(year.start, year.end)])
    MonthLock.objects.create(year=plan.year, month=6, by=staff)

    response = save(client, row(activity, "60"))

    assert list(form_of(response, activity).errors) == ["__all__"]
    assert entries(activity) == []


def test_a_newer_entry_since_the_page_was_opened_shows_both_and_asks(client, facilitator, staff):
    _plan, (clash, other) = approved_plan("50", "50")
    old = build.entry(clash, Decimal("50"), as_of=build.APPROVAL_DAY)
    theirs = build.entry(clash, Decimal("62"), as_of=SHAHRIVAR_31, by=staff, narrative="از نادر")
    client.force_login(facilitator)

    response = save(client, row(clash, "65", old.pk), row(other, "60"))

    assert entries(other) == [Decimal("60")]
    assert entries(clash) == [Decimal("50"), Decimal("62")]
    form = form_of(response, clash)
    assert (form.conflict, form.typed, form["seen"].value()) == (theirs, "65", str(theirs.pk))
    text = response.content.decode()
    assert "مقدار ۶۲٪ را ثبت کرده است" in text
    assert "شما ۶۵ را وارد کرده‌اید" in text
    assert form["narrative"].value() == "از نادر"
    save(client, row(clash, "65", theirs.pk, shown=form["shown"].value()), key="two")
    assert entries(clash) == [Decimal("50"), Decimal("62"), Decimal("65")]


def test_the_same_post_twice_writes_once_and_asks_twice(client, facilitator):
    _plan, (first, falling) = approved_plan("50", "50")
    before = build.entry(falling, Decimal("60"), as_of=build.APPROVAL_DAY)
    client.force_login(facilitator)
    rows = [row(first, "60", narrative="یک"), row(falling, "55", before.pk)]

    answers = [save(client, *rows) for _time in range(2)]

    assert [list(problems(answer)) for answer in answers] == [[2], [2]]
    assert (entries(first), entries(falling)) == ([Decimal("60")], [Decimal("60")])


def test_the_same_page_sent_again_with_another_value_is_no_repetition(client, facilitator):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)
    save(client, row(activity, "60"))

    response = save(client, row(activity, "70"))

    assert form_of(response, activity).conflict.percent == Decimal("60")
    assert entries(activity) == [Decimal("60")]


def test_any_key_does(client, facilitator, case):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)

    for key in ["", "k" * 5000, "\0", "\u202e", "²"]:
        with case(key=key):
            assert save(client, row(activity, "60"), key=key).status_code == 302
            assert entries(activity) == [Decimal("60")]


def test_a_forbidden_file_is_refused_in_its_row(client, facilitator):
    files = {"page.html": b"<html>", "evil.exe": b"MZ" * 40, "fake.pdf": b"MZ" * 40, "empty.pdf": b""}
    _plan, (*activities, other) = approved_plan(*["20"] * 5)
    client.force_login(facilitator)
    rows = [
        row(activity, "60", evidence=SimpleUploadedFile(name, content))
        for activity, (name, content) in zip(activities, files.items(), strict=True)
    ]

    response = save(client, *rows, row(other, "70"))

    for activity, name in zip(activities, files, strict=True):
        assert list(form_of(response, activity).errors) == ["evidence"], name
        assert form_of(response, activity).errors["evidence"][0].startswith(f"{name}: ")
        assert entries(activity) == [], name
    assert form_of(response, other)["percent"].value() == "70"
    assert Evidence.objects.count() == 0


def test_a_file_of_30_megabytes_is_refused_in_its_row(client, facilitator):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)
    big = SimpleUploadedFile("big.pdf", PDF + b"0" * 30 * 1024 * 1024)

    response = save(client, row(activity, "60", evidence=big))

    assert list(form_of(response, activity).errors) == ["evidence"]
    assert entries(activity) == []


def test_a_chosen_file_waits_for_its_row_to_be_completed(client, facilitator):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)
    response = save(client, row(activity, "101", evidence=SimpleUploadedFile("برگه.pdf", PDF)))
    ((token, file),) = form_of(response, activity).attached
    assert "<bdi>برگه.pdf</bdi>" in response.content.decode()

    save(client, row(activity, "60", kept=token), key="two")

    assert list(Evidence.objects.values_list("entry__percent", "file")) == [(Decimal("60"), file.pk)]
    assert StoredFile.objects.count() == 1


def test_a_foreign_or_forged_file_is_not_attached(client, facilitator, staff):
    _plan, (activity,) = approved_plan()
    client.force_login(staff)
    response = save(client, row(activity, "101", evidence=SimpleUploadedFile("برگه.pdf", PDF)))
    ((token, _file),) = form_of(response, activity).attached
    client.force_login(facilitator)

    assert save(client, row(activity, "60", kept=["forged", "²", "\0"]), key="two").status_code == 422
    save(client, row(activity, "60", kept=token), key="three")

    assert entries(activity) == [Decimal("60")]
    assert Evidence.objects.count() == 0


HOSTILE = ["\0", "\u202eabc", "😀" * 10, "x" * 100_000, "²", "١٢", "<script>alert(1)</script>", "' OR 1=1 --"]
IN_ADDRESS = ["\0", "²", "-1", "9" * 30, "<script>'" * 2_000]  # words and numbers that a page looks up


def test_nothing_that_is_typed_breaks_the_page(client, facilitator, case):
    """Each text in a row of its own, all in one post."""
    _plan, activities = approved_plan(*["12.5"] * len(HOSTILE))
    client.force_login(facilitator)
    boxes = ["percent", "same", "narrative", "fall_reason", "obstacle", "corrective_action", "seen", "kept", "shown"]

    for box in boxes:
        with case(box=box):
            rows = [row(one, **{"percent": "60"} | {box: text}) for one, text in zip(activities, HOSTILE, strict=True)]

            response = save(client, *rows)

            assert response.status_code in {422, 302}
            assert "<script>alert" not in response.content.decode()


def test_nothing_in_the_address_breaks_the_page(client, facilitator, case):
    approved_plan()
    client.force_login(facilitator)

    for name, text in product(["as_of", "show", "plan", "year", "page"], IN_ADDRESS):
        with case(name=name, text=text):
            assert client.get(reverse(PROGRESS), {name: text}).status_code in {200, 404}


def test_show_keeps_what_was_typed_and_writes_nothing(client, facilitator):
    _plan, (activity,) = approved_plan()
    client.force_login(facilitator)

    response = save(client, row(activity, "60"), act="show", as_of="1403/07/30")

    assert form_of(response, activity)["percent"].value() == "60"
    assert form_of(response, activity).errors == {}
    assert ProgressEntry.objects.count() == 0
    assert save(client, row(activity), act="show", as_of="1403/07/30").url.endswith("as_of=1403-07-30")

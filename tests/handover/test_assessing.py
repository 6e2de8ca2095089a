"""The supervisor scores all criteria on one page and looks at them once more; nothing is public or lost before that."""

import datetime as dt

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from handover.models import Assessment, Criterion
from tests.handover import build_handover as build_here
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db
PAGE = "/admin/handover/criterion/assess/"
DAY = "۱۴۰۳/۰۶/۳۱"


def typed(criterion, score="", note="", **more):
    return {f"c{criterion.pk}-{name}": value for name, value in ({"score": score, "note": note} | more).items()}


def send(client, *rows, act="review", **more):
    data = {"act": act, "as_of": DAY, "key": "k"} | more
    for row in rows:
        data |= row
    return client.post(PAGE, data)


def carried(response, act="confirm"):
    """What the page in between sends back."""
    data = {"act": act, "key": response.context["key"]}
    for name, value in response.context["carried"]:
        data.setdefault(name, []).append(value)
    return data


def test_scores_are_looked_at_and_then_recorded_together(supervisor_client, supervisor):
    first, second = build_here.criterion(score=1), build_here.criterion()
    third = build_here.criterion(score=4)
    file = SimpleUploadedFile("سند.pdf", PDF)

    shown = send(
        supervisor_client,
        typed(first, "3", "دو شبکه فعال", evidence=file, caption="ثبت"),
        typed(second, "2", "آغاز شد"),
    )

    assert [(row.former, row.new, row.will_be_met) for row in shown.context["scored"]] == [
        (1, 3, True),
        (None, 2, False),
    ]
    assert (round(shown.context["before"].share), round(shown.context["after"].share)) == (42, 75)
    assert Assessment.objects.count() == 2

    assert supervisor_client.post(PAGE, carried(shown)).status_code == 302
    assert supervisor_client.post(PAGE, carried(shown)).status_code == 302  # the same press again
    made = Assessment.objects.filter(by=supervisor).order_by("criterion")
    assert [(row.criterion, row.score, row.note, row.as_of) for row in made] == [
        (first, 3, "دو شبکه فعال", dt.date(2024, 9, 21)),
        (second, 2, "آغاز شد", dt.date(2024, 9, 21)),
    ]
    assert [(proof.caption, proof.file.name) for proof in made[0].evidence.all()] == [("ثبت", "سند.pdf")]
    assert Criterion.objects.with_newest(dt.date(2024, 9, 21)).get(pk=third.pk).score == 4


def test_the_check_marks_what_is_a_sample(supervisor_client):
    fact, sample = build_here.criterion(), build_here.criterion()
    Criterion.objects.filter(pk=sample.pk).update(is_sample=True)

    pages = [send(supervisor_client, typed(row, "2", "آغاز شد")).text for row in (fact, sample)]

    assert ['class="tag">نمونه' in page for page in pages] == [False, True]


def test_back_from_the_check_brings_everything_that_was_typed(supervisor_client):
    row = build_here.criterion()
    shown = send(
        supervisor_client, typed(row, "3", "دو شبکه فعال", evidence=SimpleUploadedFile("سند.pdf", PDF), caption="ثبت")
    )

    again = supervisor_client.post(PAGE, carried(shown, "back"))

    [back] = again.context["rows"]
    assert (again.status_code, back.chosen, len(back.kept)) == (200, "3", 1)
    assert [back.form[name].value() for name in ("note", "caption")] == ["دو شبکه فعال", "ثبت"]
    assert DAY in again.content.decode()
    assert not Assessment.objects.exists()


def test_one_wrong_row_records_none_and_loses_none(supervisor_client):
    right, wrong, silent = (build_here.criterion() for _row in range(3))

    for act in ("review", "confirm"):
        answer = send(
            supervisor_client, typed(right, "3", "دو شبکه فعال"), typed(wrong, "", "بی امتیاز"), typed(silent), act=act
        )

        assert answer.status_code == 422
        assert [list(form.errors) for form in answer.context["refused"]] == [["score"]]
        assert [row.form["note"].value() or "" for row in answer.context["rows"]] == ["دو شبکه فعال", "بی امتیاز", ""]
    assert not Assessment.objects.exists()


@pytest.mark.parametrize("day", ["۱۴۹۹/۰۱/۰۱", "دیروز", ""])
def test_a_day_that_cannot_be_is_told_and_the_scores_stay(supervisor_client, day):
    row = build_here.criterion()

    answer = send(supervisor_client, typed(row, "3", "دو شبکه فعال"), as_of=day)

    assert (answer.status_code, list(answer.context["day_form"].errors)) == (422, ["as_of"])
    assert answer.context["rows"][0].chosen == "3"


def test_nothing_scored_says_so(supervisor_client):
    row = build_here.criterion()

    assert send(supervisor_client, typed(row)).context["problems"] == ["هنوز امتیازی داده نشده است."]


def test_a_score_for_an_earlier_day_is_recorded_and_said_to_count_no_more(supervisor_client):
    row = build_here.criterion(score=4, as_of=dt.date(2024, 10, 1))

    shown = send(supervisor_client, typed(row, "1", "آن روز چنین بود"))

    assert shown.context["scored"][0].is_older
    assert shown.context["after"] == shown.context["before"]


def test_only_the_supervisor_scores(client, facilitator):
    row = build_here.criterion()
    client.force_login(facilitator)

    assert send(client, typed(row, "3", "خوب"), act="confirm").status_code == 403
    assert reverse("admin:handover_assess_list") == PAGE
    assert not Assessment.objects.exists()

"""The calendar of a year's activities. Its figures are those of ``build_year``, on 31 Shahrivar."""

from decimal import Decimal

import pytest

from actionplans.models import ActionPlan, Activity
from tests.reports.build_year import PLANS, day, small_year
from tests.reports.shown import bar_of, calendar_rows, section, texts
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PAGE = f"/en{PLANS}"


def first_plan(client, page=PAGE):
    return calendar_rows(client.get(page))[0]


def diamonds(client, page=PAGE):
    return [path.attributes["class"] for path in first_plan(client, page).one("summary").all("path", class_="g-mile")]


def legend(client):
    return section(client.get(PAGE), "gantt").all("p", class_="note")[-1].text


def plan_of(*activities):
    plan = build.plan()
    for fields in activities:
        build.activity(plan, Decimal(100) / len(activities), **fields)
    build.approve(plan)
    return plan


def milestone(finish, **fields):
    return {"start": finish, "finish": finish, "profile": Activity.Profile.MILESTONE, **fields}


def stop(plan, on):
    ActionPlan.objects.filter(pk=plan.pk).update(state="stopped", stopped_by=build.adopted_decision(), stopped_on=on)


def test_bar_has_its_own_dates_and_fill(client):
    """Ten of 366 days from 1 Khordad: 30% verified, and 80% by a report that waits."""
    small_year()

    bars = first_plan(client).one("summary").all("rect")

    assert [(bar.attributes["class"], bar.attributes["width"]) for bar in bars] == [
        ("g-span", "2.7%"),
        ("g-reported", "2.2%"),
        ("g-ver", "0.8%"),
    ]
    assert {bar.attributes["x"] for bar in bars} == {"16.9%"}


def test_persian_time_runs_from_the_right(client):
    small_year()

    bars = first_plan(client, PLANS).one("summary").all("rect")

    assert [bar.attributes["x"] for bar in bars] == ["80.3%", "80.9%", "82.2%"]


def test_opened_plan_gives_names_dates_and_figures(client):
    build.entry(small_year().milestone, 0, verified=0)

    plan = first_plan(client)

    assert texts(plan, "li") == [
        "کار پیوسته 21 May 2024 to 30 May 2024: 30.0% done. 80.0% including unverified reports.",
        "The end 21 September 2024: 0% done, 100% expected",
    ]
    assert plan.links()[-1] == ("View plan", "/en/progress/1403/plans/1/?as_of=1403-06-31")


@pytest.mark.parametrize(("count", "lane"), [(1, 8), (8, 8), (30, 5)])
def test_drawing_grows_with_the_activities(client, count, lane):
    plan_of(*[{"finish": day(9, 30)}] * count)

    drawing, *bars = first_plan(client).one("summary").one(class_="year").all("svg")

    assert drawing.attributes["height"] == str(count * lane)
    assert [int(bar.attributes["y"]) for bar in bars] == list(range(1, count * lane, lane))


@pytest.mark.parametrize(
    ("figures", "state"),
    [({"verified": 100}, "g-ver"), ({"reported": 100}, "g-reported"), ({"verified": 0}, "g-overdue")],
)
def test_milestone_shows_its_state(client, figures, state):
    plan_of(milestone(day(5, 1), **figures))

    assert diamonds(client) == [f"g-mile {state}"]


def test_future_milestone_is_open(client):
    plan_of(milestone(day(9, 1)))

    assert diamonds(client) == ["g-mile g-open"]


def test_milestone_after_a_stop_is_not_overdue(client):
    stop(plan_of(milestone(day(4, 9)), milestone(day(4, 10)), milestone(day(5, 1))), day(4, 10))

    assert diamonds(client) == ["g-mile g-overdue", "g-mile g-open", "g-mile g-open"]


def test_stopped_plan_says_what_was_decided(client):
    stop(plan_of({"finish": day(9, 30), "verified": 5, "as_of": day(3, 1)}), day(4, 10))

    closing_line = texts(first_plan(client).one(class_="lane-end"), "p")[0]

    assert closing_line.startswith("Whole plan: 5.0% done. Stopped: By council decision of")


def test_silence_is_said_once(client):
    plan_of({"finish": day(4, 30)})

    assert texts(first_plan(client).one(class_="lane-end"), "p")[0] == "No progress has been reported."


def test_stop_is_marked_from_its_day(client):
    stop(plan_of({"finish": day(9, 30)}), day(4, 10))

    before = first_plan(client, "/en/progress/1403/plans/?as_of=1403-04-09")

    assert before.all(class_="g-stop") == []
    assert first_plan(client).one("summary").one(class_="g-stop").attributes["x1"] == "28.1%"  # day 103 of 366
    assert "A dashed red line" in legend(client)


def test_undated_work_has_no_fill_on_the_axis(client):
    plan_of({"verified": 40}, {"finish": day(9, 30)})

    undated = first_plan(client).all("li")[0]

    assert undated.text.endswith("By the end of the year: 40.0% done")
    assert undated.all("rect") == []
    assert len(undated.all(class_="g-undated")) == 1


def test_undated_plan_gives_its_figure_beside_dated_ones(client):
    plan_of({"verified": 40})
    plan_of({"finish": day(9, 30)})

    assert texts(first_plan(client).one("summary"), "small") == ["40.0% done"]


def test_year_without_dates_has_no_axis(client):
    plan_of({"reported": 40})

    calendar = section(client.get(PAGE), "gantt")

    assert calendar.one("h2").text == "Activities"
    assert calendar.all(class_="months") == []
    assert calendar.all(class_="g-now") == []
    assert bar_of(calendar.one("summary").one(class_="meter")) == {"track": "100%", "pending": "40%"}


def test_legend_names_only_what_is_drawn(client):
    plan_of({"finish": day(9, 30), "verified": 40})

    assert legend(client) == (
        "Each bar is an activity, from its start date to its end date. A dark fill is verified. "
        "The solid line marks 21 September 2024."
    )

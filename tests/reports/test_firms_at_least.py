"""While a learner's firm is unknown, a count of firms is a minimum, and says so."""

import json
from decimal import Decimal

import jsonschema
import pytest
from django.db import DatabaseError
from django.db.models import QuerySet
from django.urls import reverse

from actionplans.domain.indicators.indicator_results import Result
from actionplans.models import BaselineTarget, Indicator, IndicatorReading, Verification
from actionplans.registries.measures import breakdown_of, with_live
from actionplans.services import take_reading
from council.models import ProgramYear
from editions.documents.interim.reading import state_document
from editions.domain.document.schemas import schema_15
from editions.domain.headlines import indicator_note, indicator_result
from handover.models import Criterion
from persian.jalali import today
from tests.members import build_firms
from tests.reports.build_results import members
from tests.support import build
from tests.support.forms import submit_form
from tests.support.report_outputs import annual_output
from tests.support.surfaces import text_at
from tests.support.unverified_year import TODAY, build_year
from tests.trainings import build_trainings
from tests.trainings.certifying import ended_course, taught
from tests.trainings.course_forms import page

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
each_measure = pytest.mark.parametrize("measure", ["firms-reached", "plan-reach", "cluster-reach"])
COURSES = "/en/progress/1403/trainings/"
THE_OTHERS = "The others are not from member firms"


@pytest.fixture
def course(time_machine):
    """One learner from the first of three members, and one whose firm is unknown."""
    time_machine.move_to(TODAY)
    build.cluster()
    made = ended_course(plan=build_year()["Courses"])
    build_trainings.enrolment(made, state="completed", firm=members(3)[0])
    taught(made)
    return made


@pytest.fixture
def clerk(course, desk):
    return desk


def words_at(client, url):
    return " ".join(text_at(client, url).split())


def results_row(client):
    return client.get("/api/v1/results?year=1403").json()["rows"][0]


def mark_the_others(clerk, course, button=THE_OTHERS):
    return submit_form(clerk, f"/en{page(course, 'desk')}", {}, button=button, twice=True)


def read_document():
    return json.loads(json.dumps(state_document(ProgramYear.objects.get(), today())))


def test_pages_say_at_least(client, course):
    text = words_at(client, COURSES)

    assert "at least 1 firm whose staff attended" in text
    assert "Learners from at least 1 firm." in text
    assert "has reached at least 33% of its members" in words_at(client, "/en/results/")
    assert results_row(client)["firms_reached_is_minimum"]


def test_minimum_share_is_rounded_down(client, course):
    build_trainings.enrolment(course, state="completed", firm=build_firms.Firm.objects.last())

    assert "at least 66% of its members" in words_at(client, "/en/results/")


def test_all_members_is_no_minimum(client, course):
    for firm in build_firms.Firm.objects.all():
        build_trainings.enrolment(course, state="completed", firm=firm)

    assert "has reached 100% of its members" in words_at(client, "/en/results/")
    assert not results_row(client)["firms_reached_is_minimum"]


def test_one_action_makes_the_count_exact(client, clerk, course):
    assert "at least 1" in words_at(client, COURSES)

    mark_the_others(clerk, course)

    assert "at least 1" not in words_at(client, COURSES)
    assert "has reached 33% of its members" in words_at(client, "/en/results/")


def test_the_action_can_be_undone(client, clerk, course):
    mark_the_others(clerk, course)

    mark_the_others(clerk, course, button="Mark their firms as unknown")

    assert "at least 1 firm" in words_at(client, COURSES)


def test_the_action_skips_later_learners(clerk, course):
    shown = course.last_number
    later = taught(course, name="حسین نوری")

    clerk.post(page(course, "desk"), {"act": "non_members", "last_number": shown})

    assert course.enrolments.with_unknown_firm().get() == later


def test_enrolment_form_marks_a_non_member(clerk):
    running = build_trainings.course()
    url = f"/en{page(running, 'desk')}"
    member = build_firms.Firm.objects.first().tracking_code

    refused = submit_form(
        clerk, url, {"full_name": "مینا صالحی", "firm": member, "is_non_member": "on"}, button="Enrol a person"
    )
    submit_form(clerk, url, {"full_name": "مینا صالحی", "is_non_member": "on"}, button="Enrol a person")

    assert "Remove the firm or the tick" in refused.text
    assert running.enrolments.get().is_non_member


@each_measure
def test_indicator_count_is_a_minimum(client, course, measure):
    indicator = build.indicator(course.plan, measure=measure)

    assert with_live(Indicator.objects.filter(pk=indicator.pk), today()).get().is_minimum
    assert breakdown_of(indicator, today())[1][-1][-1] == "at least 1"
    assert words_at(client, COURSES).count("at least 1") == 3


@each_measure
def test_only_non_members_count_zero(course, measure):
    course.enrolments.update(firm=None, is_non_member=True)
    indicator = build.indicator(course.plan, measure=measure)

    counted = with_live(Indicator.objects.filter(pk=indicator.pk), today()).get()

    assert counted.live == 0
    assert not counted.is_minimum


@pytest.mark.parametrize("output", ["page", "blocks", "xlsx"])
def test_report_says_at_least(course, output):
    printed = annual_output(output, read_document(), "en")
    text = " ".join(printed["words"]) if output == "page" else str(printed)

    assert text.count("at least 1") - text.count("Firms reached, at least 1") == 2
    assert "Firms reached, at least" in text


def test_report_fits_its_schema(course):
    document = read_document()

    for part in ("trainings", "results"):
        jsonschema.validate(document[part], schema_15()["properties"][part] | {"$defs": schema_15()["$defs"]})
    assert document["results"]["reach"] == {"reached": 1, "members": 3, "reached_is_minimum": True}


@pytest.mark.parametrize(
    ("direction", "value", "is_met", "is_missed"),
    [("up", 3, True, False), ("up", 2, False, False), ("down", 3, False, False), ("down", 4, False, True)],
)
def test_minimum_proves_only_one_side(direction, value, is_met, is_missed):
    result = Result(Indicator(direction=direction), Decimal(value), Decimal(3), is_minimum=True)

    assert result.is_met == is_met
    assert result.is_missed == is_missed
    assert not result.not_reached_by


@pytest.mark.parametrize("is_minimum", [True, False])
def test_newer_minimum_contradicts_nothing(is_minimum):
    waiting = {"reported": Decimal(1), "is_waiting": True, "reported_is_minimum": is_minimum}

    assert Result(Indicator(direction="up"), Decimal(3), Decimal(3), **waiting).is_met == is_minimum


@pytest.fixture
def reading(course, facilitator):
    indicator = build.indicator(course.plan, measure="firms-reached")
    BaselineTarget.objects.create(baseline=course.plan.baselines.get(), indicator=indicator, target=3)
    return take_reading(indicator=indicator, as_of=today(), by=facilitator)


def test_reading_keeps_the_mark(client, course, reading):
    course.enrolments.update(is_non_member=True)
    plan_page = f"/en/progress/1403/plans/{course.plan.number}/"

    assert "at least 1 reported, not verified" in words_at(client, plan_page)
    assert "at least 1" in words_at(client, f"{plan_page}history/")
    assert client.get("/api/v1/readings?year=1403").json()["rows"][-1]["is_minimum"]
    assert reading.note.endswith("(at least)")
    assert words_at(client, COURSES).count("at least 1") == 1


def test_supervisors_own_figure_is_exact(client, course, reading):
    course.enrolments.update(is_non_member=True)
    Verification.objects.create(reading=reading, verdict="verified", value=2, reason="Counted", by=build.user())

    plan = next(row for row in read_document()["plans"] if row["number"] == course.plan.number)

    assert indicator_result(plan["indicators"][0], plan).is_missed
    assert "at least 2" not in words_at(client, COURSES)


def test_report_gives_a_minimum_no_verdict(course, reading):
    Verification.objects.create(reading=reading, verdict="verified", value=reading.value, by=build.user())

    plan = next(row for row in read_document()["plans"] if row["number"] == course.plan.number)

    assert not indicator_result(plan["indicators"][0], plan).has_verdict
    assert "A minimum" in indicator_note(plan["indicators"][0], plan)


def test_exact_count_is_proposed_as_a_new_reading(clerk, course, reading):
    def is_proposed():
        page = clerk.get(reverse("admin:actionplans_live"), {"year": 1403})
        return page.context["lines"][0].is_news

    assert not is_proposed()
    course.enrolments.update(is_non_member=True)
    assert is_proposed()


@pytest.mark.engines
@pytest.mark.parametrize("mark", ["is_minimum", "is_automatic"])
def test_stored_mark_never_changes(reading, mark):
    with pytest.raises(DatabaseError, match="append-only"):
        QuerySet(IndicatorReading).update(**{mark: False})


def test_handover_count_is_a_minimum(course):
    Criterion.objects.create(key="reach", order=1, text="پوشش", weight=100, must_have=False, counted="cluster-reach")

    assert Criterion.objects.with_counts(today()).get().count_is_minimum

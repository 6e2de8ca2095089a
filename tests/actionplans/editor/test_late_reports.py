"""A report that is typed after its activity was retitled stays with the work that it describes."""

import pytest
from django.urls import reverse

from actionplans.domain.progress.figures import plan_progress
from actionplans.models import ProgressEntry
from tests.actionplans.approved_plan import MEETING_DAY, adopt
from tests.actionplans.editing import confirm, edit, submit
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]
QUESTION = "Is this still the same work?"
OLD = "کارآموزی"
NEW = "ساخت وبگاه"


def retitle(editor, plan, answer):
    question = edit(editor, plan, activities__0__title=NEW)
    confirm(editor, submit(editor, question, **{"identity-activities:1": answer}))


def report_first_activity(editor, plan):
    url = reverse("admin:actionplans_actionplan_progress", args=[plan.pk], query={"as_of": "1403-07-30"})
    field = f"a{plan.activities.get(number=1).pk}-percent"
    submit_form(editor, url, {field: "80"}, button="Save").accepted(may_warn=True)


def reported(plan):
    return {row.facts.title: row.reported for row in plan_progress(plan, day=MEETING_DAY).figures.activities}


@pytest.mark.parametrize("field", ["title", "activities__0__title"])
def test_unreported_work_is_asked_about(editor, plan, field):
    assert QUESTION in edit(editor, plan, **{field: NEW}).text


def test_indicator_is_not_work(editor, plan):
    assert QUESTION not in edit(editor, plan, indicators__0__title=NEW).text


@pytest.mark.parametrize(("answer", "title", "percent"), [("different", OLD, None), ("same", NEW, 80)])
def test_late_report_follows_the_answer(editor, plan, facilitator, clock, answer, title, percent):
    retitle(editor, plan, answer)
    clock.move_to("2024-11-25T10:00+03:30")
    adopt(facilitator)
    editor.force_login(facilitator)

    report_first_activity(editor, plan)

    assert ProgressEntry.objects.get().activity.title == title
    assert reported(plan)[NEW] == percent


def test_report_before_the_vote_stays_behind(editor, plan, facilitator):
    retitle(editor, plan, "different")
    report_first_activity(editor, plan)

    adopt(facilitator)

    assert ProgressEntry.objects.get().activity.title == OLD
    assert reported(plan)[NEW] is None

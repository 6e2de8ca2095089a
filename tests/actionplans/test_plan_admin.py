"""Adding and editing a draft plan: it is simply saved."""

from decimal import Decimal

import pytest
from django.urls import reverse
from lxml import html

from actionplans.models import ActionPlan, Activity
from tests.actionplans import build_plans
from tests.actionplans.editing import ADD, EARLIER_ROWS, edit, groups, new_row, submit, text_of, url
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


@pytest.fixture
def draft():
    return build.plan(1, year=build_plans.planning_year(), weight=Decimal("10"))


def test_a_wrong_value_is_an_error_at_its_field_and_nothing_is_lost(desk, draft, case):
    page = desk.get(url(draft, "edit"))
    wrong = [("weight", "101"), ("weight", "nan"), ("finish", "1404/12/30"), ("finish", "1403/13/01")]
    for name, value in [*wrong, ("finish", "1404/01/01"), ("start", "x" * 500)]:
        with case(name=name, value=value):
            response = submit(desk, page, **new_row(**{name: value}))

            [row] = response.context["editor"].invalid_rows
            assert (list(row.errors), row["title"].value()) == ([name], "فعالیت تازه")
            assert draft.activities.count() == 0


def test_a_taken_number_and_dates_outside_the_year_are_refused_while_the_plan_is_added(desk, draft):
    response = submit(desk, desk.get(ADD), title="برنامه", number="1", **new_row(finish="1404/01/01"), **EARLIER_ROWS)

    editor = response.context["editor"]
    assert [list(form.errors) for form in (editor.form, *editor.invalid_rows)] == [["number"], ["finish"]]
    assert form_with(response, "seen")["activities-0-finish"] == ["1404/01/01"]
    assert ActionPlan.objects.count() == 1


def test_the_form_that_adds_a_plan_adds_one_when_it_is_sent_twice(desk, draft):
    page = desk.get(ADD)
    desk.cookies.pop("csrftoken")  # so that the second post is not answered from the first

    first, second = (submit(desk, page, title="برنامه") for _time in range(2))

    assert (first.url, ActionPlan.objects.count()) == (second.url, 2)


def unfolded(response):
    boxes = "//form[@id='plan-form']//*[self::input or self::select or self::textarea][not(@type='hidden')]"
    return html.fromstring(response.text).xpath(f"{boxes}[not(ancestor::details[not(@open)])]/@name")


def test_new_plan_asks_for_little(desk, draft):
    assert unfolded(desk.get(ADD)) == ["title", "year", "number"]


def test_error_opens_its_fold(desk, draft):
    for page in (ADD, url(draft, "edit")):
        assert "weight" in unfolded(submit(desk, desk.get(page), title="Fair", weight="200"))


def test_without_a_year_adding_leads_to_opening_one(desk):
    assert desk.get(ADD).url == reverse("admin:actionplans_planning")


def test_a_row_is_added_without_script(desk, draft):
    response = submit(desk, desk.get(url(draft, "edit")), add="indicators", title="نام تازه")

    form = form_with(response, "seen")
    assert (form["indicators-TOTAL_FORMS"], form["indicators-0-title"], form["title"]) == (["1"], [""], ["نام تازه"])
    assert ActionPlan.objects.get().title == draft.title


def test_the_number_of_a_deleted_activity_is_never_given_again(desk, draft):
    for _row in range(2):
        build.activity(draft, weight=Decimal(50))
    edit(desk, draft, activities__1__DELETE="on")

    edit(desk, draft, **new_row(1))

    assert list(draft.activities.values_list("number", flat=True)) == [1, 3]


def test_the_total_weight_is_right_without_script(desk, draft):
    build.activity(draft, weight=Decimal("60"))

    opened, refused = desk.get(url(draft, "edit")), edit(desk, draft, **new_row(1, weight="20.25", title=""))

    assert ("۶۰٫۰۰" in text_of(opened, ".weight-sum"), "۸۰٫۲۵" in text_of(refused, ".weight-sum")) == (True, True)


def test_a_form_opened_before_the_approval_leads_to_the_review(desk, facilitator):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    page = desk.get(url(plan, "edit"))
    build_plans.decide(plan.year, (plan, "approve", {}), by=facilitator)

    response = submit(desk, page, activities__0__finish="1403/06/31")

    assert (list(groups(response)), Activity.objects.get().finish) == (["council"], plan.year.end)


def test_an_activity_with_reports_is_not_deleted_and_the_form_says_so(desk, facilitator, draft):
    build.entry(build.activity(draft), by=facilitator)

    response = edit(desk, draft, activities__0__DELETE="on", title="نام تازه")

    assert "حذف ممکن نیست" in text_of(response, "#errors")
    assert (Activity.objects.count(), ActionPlan.objects.get().title) == (1, draft.title)


def test_a_plan_that_a_decision_names_is_not_deleted(desk, facilitator):
    plan = build_plans.running_plan(by=facilitator)

    response = desk.post(url(plan, "actionplan_delete"), {"post": "yes"})

    assert (response.status_code, ActionPlan.objects.count()) == (403, 1)


def test_the_second_saver_sees_both_values(desk, draft):
    page = desk.get(url(draft, "edit"))
    ActionPlan.objects.update(title="عنوان دیگری")

    conflict = text_of(submit(desk, page, title="عنوان من"), "#conflict")

    assert ("عنوان دیگری" in conflict, "عنوان من" in conflict) == (True, True)
    assert ActionPlan.objects.get().title == "عنوان دیگری"


def test_what_was_typed_for_a_deleted_or_closed_draft_is_shown(desk, draft):
    page = desk.get(url(draft, "edit"))
    type(draft.year).objects.update(state="closed", approved_on=build.APPROVAL_DAY)
    closed = submit(desk, page, title="عنوان من")
    assert ActionPlan.objects.get().title == draft.title
    ActionPlan.objects.all().delete()

    assert ["عنوان من" in answer.text for answer in (closed, submit(desk, page, title="عنوان من"))] == [True, True]

"""The editor opens on the activities, and names a plan and its budget lines as the public sees them."""

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan
from tests.actionplans.approved_plan import adopt
from tests.actionplans.editing import amend, edit, elements, submit, text_of, url
from tests.support import build

pytestmark = pytest.mark.django_db


def open_folds(page):
    return [name for name in ("plan-fields", "plan-details") if "open" in elements(page, f"#{name}")[0].attrib]


def folded_twice(page):
    return elements(page, "#plan-details")[0].xpath(".//@name")


@pytest.fixture
def shortened(plan):
    ActionPlan.objects.filter(pk=plan.pk).update(short_title="دانشگاه", short_title_en="Campus")
    return plan


def test_plan_opens_folded(editor, plan):
    assert open_folds(editor.get(url(plan, "edit"))) == []


def test_new_plan_opens_unfolded(editor, plan):
    new = build.plan(7, year=plan.year)

    assert open_folds(editor.get(url(new, "edit"))) == ["plan-fields"]


def test_error_opens_its_fold(editor, plan):
    assert open_folds(edit(editor, plan, weight="many")) == ["plan-fields"]


def test_refused_detail_opens_both(editor, plan):
    assert open_folds(edit(editor, plan, short_title_en="Cooperation 12")) == ["plan-fields", "plan-details"]


def test_activitys_error_opens_nothing(editor, plan):
    assert open_folds(edit(editor, plan, activities__0__finish="soon")) == []


def test_conflict_opens_both(editor, plan):
    opened = editor.get(url(plan, "edit"))
    amend(editor, plan, contact="Mina")

    assert open_folds(submit(editor, opened, contact="Arash")) == ["plan-fields", "plan-details"]


@pytest.mark.parametrize(("prefix", "shown", "folded"), [("/en", "title_en", "title"), ("", "title", "title_en")])
def test_other_language_is_folded(editor, plan, prefix, shown, folded):
    names = folded_twice(editor.get(f"{prefix}/admin/actionplans/actionplan/{plan.pk}/edit/"))

    assert folded in names
    assert shown not in names


def test_approved_line_shows_its_purpose(editor, plan, meeting, staff):
    line = {"institution": str(plan.lead_id), "pledged": "700", "subject": "Hall rent"}
    amend(editor, plan, **{f"budget__0__{name}": value for name, value in line.items()})
    adopt(staff)

    assert "Purpose: Hall rent" in text_of(editor.get(url(plan, "edit")), "#budget")


def test_editor_shows_the_short_title(editor, shortened):
    page = editor.get(url(shortened, "edit"))

    assert "1. Campus" in page.text
    assert "short_title_en" not in folded_twice(page)


@pytest.mark.parametrize(
    ("name", "args"), [("index", []), ("actionplans_actionplan_changelist", []), ("actionplans_year", [1403])]
)
def test_lists_show_the_short_title(editor, shortened, name, args):
    assert "<bdi>Campus</bdi>" in editor.get(reverse(f"admin:{name}", args=args)).text


def test_budget_shows_the_short_title(editor, shortened):
    build.funding(shortened)

    assert "<bdi>Campus</bdi>" in editor.get(reverse("admin:actionplans_budget"), follow=True).text


def test_list_finds_the_short_title(editor, shortened):
    page = editor.get(reverse("admin:actionplans_actionplan_changelist"), {"q": "Campus"})

    assert list(page.context["cl"].result_list) == [shortened]

"""What an outdated form, a translation or a short title cannot change in an approved plan."""

import pytest
from django.contrib.auth.models import Permission

from accounts.domain import roles
from actionplans.models import ActionPlan, Activity, Funding
from council.models import Institution, ProgramYear
from tests.actionplans.editing import amend, edit, groups, submit, text_of, url

pytestmark = pytest.mark.django_db


def pledge(plan):
    return Funding.objects.create(plan=plan, institution=Institution.objects.get(key="chamber"), pledged=5000)


@pytest.mark.parametrize("fields", [{"contact": "Arash"}, {"budget__0__pledged": "4000"}])
def test_a_form_opened_before_the_year_closed_saves_no_details(editor, plan, meeting, fields):
    pledge(plan)
    opened = editor.get(url(plan, "edit"))
    ProgramYear.objects.update(state=ProgramYear.State.CLOSED)

    refused = submit(editor, opened, **fields)

    assert text_of(refused, "#errors")
    assert groups(refused) == {}


def test_a_form_opened_before_a_permission_was_removed_does_not_use_it(editor, plan, meeting, facilitator):
    pledge(plan)
    opened = editor.get(url(plan, "edit"))
    facilitator.groups.get(name=roles.FACILITATOR).permissions.remove(Permission.objects.get(codename="change_funding"))

    assert "out of date" in text_of(submit(editor, opened, budget__0__pledged="4000"), "#errors")


def test_a_form_opened_on_the_draft_proposes_no_new_number(editor, plan, meeting):
    row = ActionPlan.objects.filter(pk=plan.pk)
    row.update(state=ActionPlan.State.DRAFT, approved_by=None)
    opened = editor.get(url(plan, "edit"))
    row.update(state=plan.state, approved_by=plan.approved_by)

    assert "its number can no longer be changed" in text_of(submit(editor, opened, number="9"), "#errors")


@pytest.mark.parametrize(
    ("persian", "english", "route"),
    [
        ("", "One meeting was held.", "council"),
        ("۲۰ نفر", "5 people", "council"),
        ("نشست برگزار شود", "5 people met", "council"),
        ("۱٬۲۰۰ نفر تا ۱۴۰۳", "1,200 people by 2025", "at-once"),
        ("بیست نفر", "20 people", "at-once"),
    ],
)
def test_a_translation_needs_an_original_with_the_same_figures(editor, plan, meeting, persian, english, route):
    Activity.objects.update(done_when=persian, done_when_en="")

    assert list(groups(edit(editor, plan, activities__0__done_when_en=english))) == [route]


def test_a_short_title_adds_no_number_or_negation(editor, plan, meeting):
    for text in ("No cooperation", "Cooperation with 2 universities"):
        assert "cannot add a number" in text_of(edit(editor, plan, short_title_en=text), "#errors")

    amend(editor, plan, short_title_en="Cooperation")

    assert ActionPlan.objects.get(pk=plan.pk).short_title_en == "Cooperation"

"""A funder that is typed in the editor exists only if its budget line is saved."""

import pytest

from council.models import Institution
from tests.actionplans.editing import amend, edit

LINE = {"budget__0__institution_new": "Bank", "budget__0__pledged": "500"}


@pytest.mark.parametrize("other_changes", [{}, {"title": "Fair"}])
def test_removed_line_adds_no_funder(editor, draft, other_changes):
    assert edit(editor, draft, **LINE, budget__0__DELETE="on", **other_changes).status_code == 302
    assert not Institution.objects.filter(name="Bank").exists()
    assert not Institution.history.filter(name="Bank").exists()


def test_refused_form_keeps_removed_name(editor, draft):
    page = edit(editor, draft, **LINE, budget__0__DELETE="on", title="")
    assert 'value="Bank"' in page.text
    assert not Institution.objects.filter(name="Bank").exists()


def test_another_line_keeps_the_funder(editor, draft):
    edit(editor, draft, **LINE, budget__0__DELETE="on", budget__1__institution_new="Bank", budget__1__pledged="700")
    assert Institution.objects.get(name="Bank").fundings.get().pledged == 700


def test_amendment_adds_only_its_funders(editor, plan, meeting):
    amend(editor, plan, **LINE, budget__1__institution_new="Union", budget__1__DELETE="on")
    assert Institution.objects.get(name="Bank").fundings.get().decision
    assert not Institution.objects.filter(name="Union").exists()

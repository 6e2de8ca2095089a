"""The meeting's board states an amendment once."""

import pytest

from council.models import Decision
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.editing import amend, text_of
from tests.council.editing import board

pytestmark = pytest.mark.django_db


@pytest.fixture
def heading(editor, plan, meeting):
    amend(editor, plan, activities__0__finish="2025-01-14")

    def read():
        page = editor.get(board(meeting))
        assert "14 January 2025" in text_of(page, ".diff")
        return text_of(page, f"#dec-{Decision.objects.get(agenda_item__meeting=meeting).pk}").partition(" Edit ")[0]

    return read


def test_drafted_text_gives_way_to_the_table(heading, staff):
    assert heading() == "Proposal"

    adopt(staff)

    assert heading().count("14 January 2025") == 1


@pytest.mark.parametrize("field", ["text", "text_en"])
def test_edited_text_is_shown(heading, field):
    Decision.objects.filter(state="proposed").update(**{field: "Own words"})

    assert heading() == f"Proposal: {pending().text_en}"

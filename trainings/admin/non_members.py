"""The two actions of a course's People tab that say whether the learners without a firm come from a member."""

from collections import Counter
from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.domain.current_user import signed_in_user
from core.admin.actions import Action
from persian.numbers import number
from trainings.models import Course
from trainings.services.non_members import mark_remaining, without_firm


class ShownListForm(forms.Form):
    last_number = forms.IntegerField(widget=forms.HiddenInput, min_value=0, max_value=2**31 - 1)


def firm_actions(request: HttpRequest, course: Course, notes: dict[str, Any]) -> list[Action]:
    """Offered with their ``firm_notes``, also after the course's end. Sending one twice changes nothing."""
    action = partial(
        Action,
        permission="trainings.enrol_learner",
        in_menu=False,
        form_class=partial(ShownListForm, initial={"last_number": course.last_number}),
        done=_("Saved."),
    )
    mark = partial(mark_remaining, course=course, by=signed_in_user(request))
    return [
        action(
            "non_members",
            _("The others are not from member firms"),
            consequences=[
                _("Everybody on this list whose firm is unknown will be recorded as not from a member firm."),
                _("If some are from member firms, first add their firms from a spreadsheet."),
            ],
            perform=partial(mark, are_non_members=True),
            is_offered=bool(notes.get("unknown_firms")),
        ),
        action(
            "unknown_firms",
            _("Mark their firms as unknown"),
            consequences=[_("Nobody on this list will be recorded as not from a member firm any more.")],
            perform=partial(mark, are_non_members=False),
            is_offered=bool(notes.get("non_members")),
        ),
    ]


def firm_notes(course: Course) -> dict[str, Any]:
    """What the tab says below its list. One query."""
    if course.state in (Course.State.DRAFT, Course.State.CANCELLED):
        return {}
    marks = Counter(without_firm(course).values_list("is_non_member", flat=True))
    unknown = marks[False]
    non_members = marks[True]
    unknown_text = ngettext(
        "The firm of %(count)s person is unknown, so public counts of firms say “at least”.",
        "The firms of %(count)s people are unknown, so public counts of firms say “at least”.",
        unknown,
    )
    non_members_text = ngettext(
        "%(count)s person is not from a member firm.", "%(count)s people are not from member firms.", non_members
    )
    return {
        "unknown_firms": unknown_text % {"count": number(unknown)} if unknown else "",
        "non_members": non_members_text % {"count": number(non_members)} if non_members else "",
    }

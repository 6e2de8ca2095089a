"""“Records to review” for stored public texts with a private number that somebody can edit or withhold.

Visitors already read a mask. But the words around it may still say too much, and earlier copies have the number.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from django.apps import apps
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils.text import Truncator, format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core import modules
from council.models import Meeting
from filing import data_checks
from filing.models import Withholding
from filing.withholding.registry import Content, change_page, contents
from persian.private_numbers import MaskedText, list_private_numbers
from persian.public_texts import number_free_columns

TITLE = gettext_lazy("Private numbers in public texts")
EXCERPT_LENGTH = 160
CHANGE_PLAN = "actionplans.change_actionplan"
CHANGE_MEETING = "council.change_meeting"


@dataclass(frozen=True)
class Editable:
    """``page(row)`` edits the rows that meet ``condition``. The default permission is that to change the model."""

    label: str
    permission: str = ""
    page: Callable[[Any], str] = change_page
    condition: Q = field(default_factory=Q)


def page_for(name: str, column: str) -> Callable[[Any], str]:
    """The admin page whose URL takes this column of the row, or of a related one."""
    return lambda row: reverse(name, args=[QuerySet(type(row)).values_list(column, flat=True).get(pk=row.pk)])


def in_plan(label: str, condition: Q) -> Editable:
    return Editable(label, CHANGE_PLAN, page_for("admin:actionplans_edit", "plan"), condition)


def in_meeting(label: str, meeting: str) -> Editable:
    is_open = Q(**{f"{meeting}__state__in": Meeting.OPEN}) & ~Q(**{f"{meeting}__number": Meeting.BETWEEN})
    return Editable(label, CHANGE_MEETING, page_for("admin:council_meeting_board", meeting), is_open)


IN_OPEN_YEAR = ~Q(plan__year__state="closed")
EDITABLE = [
    Editable(
        "actionplans.ActionPlan", page=page_for("admin:actionplans_edit", "pk"), condition=~Q(year__state="closed")
    ),
    in_plan("actionplans.Activity", IN_OPEN_YEAR),
    in_plan("actionplans.Indicator", IN_OPEN_YEAR & Q(is_removed=False)),
    in_plan("actionplans.Funding", IN_OPEN_YEAR & ~Q(decision__state="adopted")),
    in_meeting("council.AgendaItem", "meeting"),
    in_meeting("council.Attendance", "meeting"),
    in_meeting("council.Remark", "agenda_item__meeting"),
    in_meeting("council.ActionItem", "meeting"),
    Editable("council.Decision", condition=Q(state__in=["proposed", "deferred", "adopted"], source=None)),
    Editable("council.Agreement"),
    Editable("council.Institution"),
    Editable("council.Seat"),
    Editable("council.SeatElection", condition=Q(decision__state="proposed")),
    Editable("council.Section"),
    Editable("council.Source"),
    Editable("council.Statement"),
    Editable("editions.ClosingReport"),
    Editable(
        "editions.EditionNote",
        "editions.freeze_edition",
        page_for("admin:editions_prepare", "edition__year__year"),
        Q(edition__state="draft"),
    ),
    Editable("handover.Criterion"),
    Editable("handover.Duty"),
    Editable("market.CaseReason"),
    Editable("market.Finding"),
    Editable("members.Capability"),
    Editable("members.JointAction"),
    Editable("members.Network"),
    Editable("reports.PriceIndex"),
    Editable("trainings.Course"),
    Editable("trainings.CourseSession", "trainings.change_course", page_for("admin:trainings_course_change", "course")),
]


def find_masked(rows: QuerySet[Any], columns: list[str]) -> Iterator[tuple[Any, list[MaskedText]]]:
    """Each row that has a stored number in these columns, with those texts. One query if there is none."""
    if not modules.allows("code", rows.model.__module__):
        return
    found = {}
    for pk, *texts in rows.values_list("pk", *columns).iterator():
        if masked := [text for text in texts if isinstance(text, MaskedText)]:
            found[pk] = masked
    for pk, row in sorted(rows.in_bulk(list(found)).items()):
        yield row, found[pk]


def describe(texts: list[MaskedText]) -> str:
    problem = _("“%(text)s” has a private number: %(numbers)s. Visitors read “[…]” in its place.")
    numbers = list_private_numbers("\n\n".join(text.stored for text in texts))
    return problem % {"text": Truncator(texts[0]).chars(EXCERPT_LENGTH), "numbers": numbers}


def find_editable(kind: Editable) -> Iterator[data_checks.Finding]:
    model = apps.get_model(kind.label)
    withheld_instead = {name for content in contents().values() if content.model is model for name in content.texts}
    columns = [name for name in number_free_columns(model) if name not in withheld_instead]
    editable = [name for name in columns if model._meta.get_field(name).editable]
    for row, texts in find_masked(QuerySet(model).filter(kind.condition), editable):
        yield data_checks.Finding(str(row.pk), describe(texts), kind.page(row), _("Edit the text"))


def find_withholdable(content: Content) -> Iterator[data_checks.Finding]:
    withheld = Withholding.objects.filter(model=content.model._meta.label_lower, row_id=OuterRef("pk"))
    for row, texts in find_masked(content.rows().filter(~Exists(withheld)), list(content.texts)):
        url = reverse("admin:filing_withhold", args=[content.name, row.pk])
        yield data_checks.Finding(str(row.pk), describe(texts), url, _("Withhold from the public"))


def add_check(name: str, model: Any, permission: str, find: Callable[[], Iterator[data_checks.Finding]]) -> None:
    title = format_lazy("{}: {}", TITLE, model._meta.verbose_name_plural)
    data_checks.register(data_checks.DataCheck(f"numbers.{name}", title, permission, find))


def register() -> None:
    for kind in EDITABLE:
        options = apps.get_model(kind.label)._meta
        permission = kind.permission or f"{options.app_label}.change_{options.model_name}"
        add_check(options.label_lower, options.model, permission, partial(find_editable, kind))
    for content in contents().values():
        if content.texts:
            add_check(content.name, content.model, content.permissions[0], partial(find_withholdable, content))

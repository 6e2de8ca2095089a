"""Record the filled rows of the progress table. A mistake stops them all, and a question holds only its own row."""

from collections.abc import Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max

from actionplans.admin.desks.sent import refuse_answered
from actionplans.admin.desks.sheet import Sheet
from actionplans.forms.desks.progress_rows import ActivityRowForm, ProgressRowForm
from actionplans.models import Activity, IndicatorReading, ProgressEntry
from actionplans.services import record_entries, record_entry, record_reading, take_over
from actionplans.services.year_rows import hold_year
from core.forms.errors import add_refusal
from filing.idempotency import claim

Rows = Sequence[ProgressRowForm]


@transaction.atomic
def record_rows(forms: Rows, sheet: Sheet, *, key: str) -> list[ProgressRowForm]:
    """Return the rows that are recorded, now or by the same request before. The others say why they are not."""
    hold_year(sheet.year.pk)
    valid = [form for form in forms if form.is_valid()]
    claims = {form: claim("record progress", key, form.fingerprint(), user=sheet.user) for form in valid}
    new = [form for form in valid if claims[form].is_first]
    show_conflicts(new)
    ready = [form for form in new if not form.conflict]
    recorded = record_together([form for form in ready if is_plain(form, sheet)], sheet)
    for form in ready:
        if form not in recorded:
            record_alone(form, sheet)
    if any(form.has_mistake for form in forms):
        transaction.set_rollback(True)
        return []
    for form in new:
        if form.problems:
            claims[form].row.delete()
    return [form for form in valid if not form.problems]


def show_conflicts(forms: Rows) -> None:
    """Find the rows on which a colleague, or a lead's sheet, has reported since the page was opened."""
    for stored in (ProgressEntry.objects.all(), IndicatorReading.objects.not_undone()):
        subject = stored.subject_field
        by_subject = {form.line.pk: form for form in forms if form.model is stored.model}
        latest = stored.filter(**{f"{subject}__in": by_subject}).order_by().values_list(subject).annotate(Max("pk"))
        for subject_id, report_id in latest:
            form = by_subject[subject_id]
            if report_id > form.cleaned_data["seen"]:
                form.show_conflict(stored.select_related("recorded_by").get(pk=report_id))


def is_plain(form: ProgressRowForm, sheet: Sheet) -> bool:
    """Whether the row is a report that needs nothing but storing, as most of a month's are."""
    if not isinstance(form, ActivityRowForm) or sheet.is_closed or form.kept or form.asked_to_take:
        return False
    is_fall = form.cleaned_data["percent"] < (form.line.floor or 0)
    has_seen_narrative = "narrative" in form.shown_on_page or not form.line.carried_over("narrative")
    return has_seen_narrative and not is_fall


def get_values(form: ProgressRowForm) -> dict[str, Any]:
    return {name: form.cleaned_data[name] for name in (form.FIGURE, *form.TEXTS)}


def record_together(forms: Rows, sheet: Sheet) -> list[ProgressRowForm]:
    """Read the year once for all these rows, and return those that were stored."""
    if not forms:
        return []
    entries = [ProgressEntry(activity_id=form.line.pk, **get_values(form)) for form in forms]
    activities = Activity.objects.select_related("plan__year").in_bulk([form.line.pk for form in forms])
    for entry in entries:
        entry.activity = activities[entry.activity_id]
    try:
        stored = record_entries(year=sheet.year, as_of=sheet.as_of, entries=entries, by=sheet.user)
    except ValidationError:
        return []  # recording them one by one shows each refusal in its row
    stored_ids = {entry.activity_id for entry in stored}
    return [form for form in forms if form.line.pk in stored_ids]


@transaction.atomic
def record_alone(form: ProgressRowForm, sheet: Sheet) -> None:
    """A refusal, or a text that would be inherited unseen, is shown in the row, and nothing of it is stored."""
    try:
        refuse_answered(form.taken, form.asked_to_take)
        report = store_report(form, sheet)
        take_over(reports=form.taken, entry=report, by=sheet.user)
    except ValidationError as refusal:
        add_refusal(form, refusal)
    else:
        blank = [name for name in form.TEXTS if not form.cleaned_data[name]]
        form.show_inherited({name: getattr(report, name) for name in blank if getattr(report, name)})
    if form.errors:
        transaction.set_rollback(True)


def store_report(form: ProgressRowForm, sheet: Sheet) -> Any:
    """A text that the page has offered in its box is not inherited: the user has kept, edited or removed it."""
    facts = get_values(form) | {"as_of": sheet.as_of, "by": sheet.user, "files": form.kept, "typos": form.typos}
    if isinstance(form, ActivityRowForm):
        activity = Activity.objects.select_related("plan").get(pk=form.line.pk)
        return record_entry(activity=activity, cleared=form.shown_on_page, **facts)
    return record_reading(indicator=form.line.indicator, inherits_note="note" not in form.shown_on_page, **facts)

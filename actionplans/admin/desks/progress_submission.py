"""What a request sent to the progress table."""

import re
from dataclasses import dataclass, field
from typing import Any

from django.http import HttpRequest
from django.utils.translation import gettext as _

from actionplans.admin.desks.progress_table import Table, build_form
from actionplans.admin.desks.sent import AnswerForm, answer_forms, with_taken
from actionplans.forms.desks.attachments import KEPT_FILE, keep_files, kept_files
from actionplans.forms.desks.progress_rows import ProgressRowForm, is_filled, is_reason_emptied, read_typed
from actionplans.models import Activity, Indicator

ROW_FIELD = re.compile(r"([ai][0-9]{1,9})-\w+")


@dataclass
class StrandedRow:
    """What was entered for a row that takes no report any more, because its plan was stopped or amended meanwhile."""

    subject: Activity | Indicator | None
    texts: list[str]
    files: list[str]


@dataclass
class Submission:
    """``rows``: the filled ones that are not recorded. ``is_checked``: whether saving was attempted."""

    rows: list[ProgressRowForm] = field(default_factory=list)
    answers: list[AnswerForm] = field(default_factory=list)
    stranded: list[StrandedRow] = field(default_factory=list)
    saved: list[ProgressRowForm] = field(default_factory=list)
    is_checked: bool = False

    @property
    def is_empty(self) -> bool:
        return not (self.rows or self.answers or self.stranded)

    @property
    def failed(self) -> list[ProgressRowForm]:
        return [form for form in self.rows if form.problems] if self.is_checked else []


def find_filled(data: Any, files: Any) -> set[str]:
    """Return the prefixes of the rows in which something was entered."""
    prefixes = {found[1] for name in [*data, *files] if (found := ROW_FIELD.fullmatch(name))}
    return {prefix for prefix in prefixes if is_filled(data, files, prefix)}


def read_submission(request: HttpRequest, table: Table) -> Submission:
    """Chosen files are stored at once, because no browser fills a file box again."""
    data = with_taken(request, table.sheet.sent)
    filled = find_filled(data, request.FILES)
    touched = [line for prefix, line in table.lines.items() if prefix in filled or is_reason_emptied(data, prefix)]
    rows = [build_form(line, data) for line in touched]
    for form in rows:
        keep_files(form, request.FILES.getlist(form.add_prefix("evidence")), by=request.user)
        if not all(map(KEPT_FILE.key, data.getlist(form.add_prefix("kept")))):  # the page was open for over a day
            form.refused_files.append(_("A file that you chose earlier has expired. Choose it again."))
    stranded = read_stranded(request, filled - table.lines.keys())
    return Submission(rows, answer_forms(data, table.sheet.sent), stranded)


def read_stranded(request: HttpRequest, prefixes: set[str]) -> list[StrandedRow]:
    rows = []
    models: dict[str, Any] = {"a": Activity, "i": Indicator}
    for letter, model in models.items():
        ids = [prefix[1:] for prefix in prefixes if prefix[0] == letter]
        subjects = model.objects.filter(pk__in=ids, plan__approved_by__isnull=False).select_related("plan").in_bulk()
        for pk in sorted(ids, key=int):
            prefix = f"{letter}{pk}"
            texts = read_typed(request.POST, prefix)
            files = kept_files(request.POST.getlist(f"{prefix}-kept"), by=request.user)
            files += request.FILES.getlist(f"{prefix}-evidence")
            rows.append(StrandedRow(subjects.get(int(pk)), texts, [file.name for file in files]))
    return rows

"""The rows of the progress table. An empty row means “no report”, never zero."""

import hashlib
from decimal import Decimal
from fractions import Fraction
from typing import Any
from urllib.parse import parse_qsl, urlencode

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from actionplans.domain.fall_question import FallQuestion, ask_about_fall
from actionplans.domain.falls import is_worse
from actionplans.domain.progress.obstacles import ENDED, ENDED_EN, REASONS, is_ended
from actionplans.forms.desks.forms import BEHIND, Refusable, figure_box, row_text
from actionplans.models import IndicatorReading, LeadReport, ProgressEntry
from actionplans.models.indicator import VALUE_HINT
from filing.file_types import ACCEPTED
from filing.idempotency import digest
from filing.models import StoredFile
from persian.figure_fields import FigureField, PercentField
from persian.numbers import number

TRANSLATIONS = tuple(f"{name}_en" for name in REASONS)
TYPED = ("percent", "value", "narrative", "note", "fall_reason", *REASONS, *TRANSLATIONS)
QUESTIONS = {"fall", "inherited", "ended"}  # the codes of errors that only ask for an answer


def mark_text(text: str) -> str:
    """Return ten characters that stand for a text, however its lines are broken."""
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:10]


def read_shown(data: Any, prefix: str) -> dict[str, str]:
    """Return what the submitted page had put into a row: the last figure, and a mark for each prefilled text."""
    return dict(parse_qsl(data.get(f"{prefix}-shown", "")))


def read_typed(data: Any, prefix: str) -> list[str]:
    """Return what was typed in a row. Last month's obstacle, which the page put there, is no report."""
    shown = read_shown(data, prefix)
    sent = {name: data.get(f"{prefix}-{name}", "").strip() for name in TYPED}
    return [text for name, text in sent.items() if text and mark_text(text) != shown.get(name)]


def is_filled(data: Any, files: Any, prefix: str) -> bool:
    is_ticked = any(data.get(f"{prefix}-{name}") for name in ("same", "kept", "taken"))
    return is_ticked or f"{prefix}-evidence" in files or bool(read_typed(data, prefix))


def is_reason_emptied(data: Any, prefix: str) -> bool:
    shown = read_shown(data, prefix)
    return any(name in shown and not data.get(f"{prefix}-{name}", "").strip() for name in REASONS)


class SeenField(forms.IntegerField):
    """The latest report that the page knew of. Anything unreadable means none, so that the user sees what is there."""

    widget = forms.HiddenInput

    def clean(self, value: Any) -> int:
        try:
            return super().clean(value) or 0
        except ValidationError:
            return 0


class ManyFiles(forms.FileInput):
    allow_multiple_selected = True


class ProgressRowForm(Refusable):
    """``kept`` and ``refused_files``: what became of the chosen files.

    ``question``: about a figure that is worse than an unverified one. ``conflict``: a report that somebody recorded
    after the page was opened.
    """

    data: Any
    prefix: str
    model: Any
    template: str
    FIGURE: str
    TEXTS: tuple[str, ...]  # the first is beside the figure
    PREFILLED: tuple[str, ...]
    LABELS: dict[str, Any]  # of the boxes that only their column's heading names on the screen

    hides_optional = True

    evidence = forms.Field(required=False, widget=ManyFiles({"accept": ACCEPTED}))
    seen = SeenField(required=False)
    shown = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, data: Any = None, *, line: Any) -> None:
        self.line = line
        texts = {name: text for name in self.PREFILLED if (text := line.carried_over(name))}
        shown = {name: mark_text(text) for name, text in texts.items()} | self.get_shown_figure()
        initial = texts | {"seen": line.seen, "shown": urlencode(shown)}
        super().__init__(data, prefix=line.prefix, auto_id="%s", initial=initial, use_required_attribute=False)
        self.plan = line.plan
        self.title = line.title
        self.kept: list[StoredFile] = []
        self.attached: list[tuple[str, StoredFile]] = []  # the kept files with their tokens
        self.refused_files: list[str] = []
        self.question: FallQuestion | None = None
        self.conflict: Any = None
        for name, label in self.LABELS.items():
            self.fields[name].label = label % {"title": line.title}
        self.fields[self.FIGURE].widget.attrs["placeholder"] = " "  # lets the style sheet see that a figure is typed

    def get_shown_figure(self) -> dict[str, str]:
        return {}

    @property
    def shown_on_page(self) -> dict[str, str]:
        return read_shown(self.data, self.prefix)

    @property
    def asked_to_take(self) -> list[str]:
        """The ids of the lead institution's reports that this row accepts."""
        return list(self.data.getlist(self.add_prefix("taken"))) if self.is_bound else []

    @property
    def taken(self) -> list[LeadReport]:
        """Those of them that are still unanswered."""
        return [report for report in self.line.sent if str(report.pk) in self.asked_to_take]

    @property
    def typos(self) -> list[int] | None:
        """For the services; None if nothing was asked."""
        return self.question.typo_ids if self.question else None

    @property
    def typed(self) -> Any:
        return self[self.FIGURE].value() or (_("unchanged") if self.data.get(self.add_prefix("same")) else "—")

    @property
    def is_unfolded(self) -> bool:
        """Whether the row's folded part holds an error, a file, a text or the answer to a question."""
        folded = {"evidence", "fall_reason", *REASONS, *TRANSLATIONS} & set(self.fields)
        has_text = self.is_bound and any(self[name].value() for name in folded)
        return bool(has_text or self.kept or self.question or folded & set(self.errors))

    @property
    def has_mistake(self) -> bool:
        return any(error.code not in QUESTIONS for errors in self.errors.values() for error in errors.as_data())

    @property
    def problems(self) -> list[tuple[str, Any]]:
        """(id of the box, error) for the summary at the top of the page. One error of two boxes is listed once."""
        found: dict[Any, str] = {}
        for name, errors in self.errors.items():
            for error in errors:
                found.setdefault(error, self.add_prefix(name if name in self.fields else self.FIGURE))
        if self.conflict:
            found[_("someone has since recorded a newer report.")] = self.add_prefix(self.FIGURE)
        return [(anchor, error) for error, anchor in found.items()]

    def clean(self) -> dict[str, Any]:
        for problem in self.refused_files:
            self.add_error("evidence", problem)
        self.mark_private_numbers(*self.TEXTS)
        return self.cleaned_data

    def ask_about_fall(self, report: Any) -> None:
        """``report``: the unsaved report or reading."""
        self.question = ask_about_fall(report, self.data, self.add_prefix(""))
        if self.question and self.question.error:
            self.add_error(None, ValidationError(self.question.error, code="fall"))
        elif self.question and self.question.rejects_row:
            self.add_error(self.FIGURE, ValidationError(_("Enter the right figure, or empty the row."), code="wrong"))

    def show_conflict(self, newer: Any) -> None:
        """From now on the page knows of the newer report, so saving again is a decision."""
        self.conflict = newer
        self.replace_data(seen=str(newer.pk))
        name = self.TEXTS[0]
        if name in self.initial and not self.cleaned_data[name]:  # saving again would replace it, and inherit its text
            self.offer_texts({name: self.initial[name]})

    def offer_texts(self, texts: dict[str, str]) -> None:
        marks = {name: mark_text(text) for name, text in texts.items()}
        self.replace_data(shown=urlencode(self.shown_on_page | marks), **texts)

    def show_inherited(self, texts: dict[str, str]) -> None:
        """Put the texts that the row would inherit into their boxes, to be checked before they are published again."""
        self.offer_texts(texts)
        notice = _("This text is from the report that you are correcting. Edit or remove it, then save again.")
        for name in texts:
            self.add_error(name, ValidationError(notice, code="inherited"))

    def replace_data(self, **values: str) -> None:
        self.data = self.data.copy()
        for name, value in values.items():
            self.data[self.add_prefix(name)] = value

    def fingerprint(self) -> str:
        """Only the same row with the same values and files repeats it."""
        values = [self.cleaned_data[name] for name in (self.FIGURE, *self.TEXTS)]
        return digest(self.prefix, self.line.day, *values, *sorted(file.sha256 for file in self.kept))


class ActivityRowForm(ProgressRowForm):
    model = ProgressEntry
    template = "actionplans/progress/activity.html"
    FIGURE = "percent"
    TEXTS = ("narrative", "fall_reason", *REASONS, *TRANSLATIONS)
    PREFILLED = ("narrative", *REASONS)
    LABELS = {
        "percent": _("New percentage for %(title)s"),
        "narrative": _("Work done on %(title)s"),
        "evidence": _("Evidence for %(title)s"),
    }

    percent = PercentField(required=False, widget=figure_box(9))
    same = forms.BooleanField(label=_("unchanged"), required=False)
    narrative = row_text("")
    fall_reason = row_text(_("Reason for the decrease"))
    obstacle = row_text(_("Obstacle"))
    obstacle_en = row_text(_("Obstacle in English"))
    corrective_action = row_text(_("Corrective action"))
    corrective_action_en = row_text(_("Corrective action in English"))

    def __init__(self, data: Any = None, *, line: Any) -> None:
        super().__init__(data, line=line)
        is_translated = self.is_bound and any(self[name].value() for name in TRANSLATIONS)
        if line.points_behind is None and not is_translated:  # the year's page gives reasons only for what is behind
            for name in TRANSLATIONS:
                del self.fields[name]

    def get_shown_figure(self) -> dict[str, str]:
        return {} if self.line.reported is None else {"reported": str(self.line.reported)}

    @property
    def carried(self) -> list[str]:
        """The obstacle and the corrective action that a new figure publishes again."""
        return [self.initial[name] for name in REASONS if name in self.initial]

    @property
    def carried_translations(self) -> list[str]:
        return [text for name in TRANSLATIONS if (text := self.line.carried_over(name))]

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        for name in REASONS:
            self.settle_reason(name)
        if "percent" not in self.errors:
            self.settle_percent()
        percent = data.get("percent")
        if percent is None:
            return data
        self.require_reasons(percent)
        if self.line.floor is not None and percent < self.line.floor:
            self.ask_about_fall(ProgressEntry(activity_id=self.line.pk, as_of=self.line.day, percent=percent))
        return data

    def settle_reason(self, name: str) -> None:
        """An emptied box or a word for “none” ends the earlier text. An unchanged one keeps its translation."""
        data = self.cleaned_data
        text = data.get(name)
        english = f"{name}_en"
        was_emptied = text == "" and name in self.shown_on_page
        if was_emptied or is_ended(text or ""):
            data[name] = ENDED
            data[english] = ENDED_EN
        elif not data.get(english):
            is_unchanged = bool(text) and text == self.line.carried_over(name)
            data[english] = self.line.carried_over(english) if is_unchanged else ""

    def settle_percent(self) -> None:
        data = self.cleaned_data
        reported = self.line.reported
        is_same = data.get("same")
        if is_same and data["percent"] not in (None, reported):
            self.add_error("percent", _("Enter a new value or tick “unchanged”, but not both."))
        elif is_same and reported is None:
            text = _("You cannot use “unchanged” because nothing has been reported yet. Enter a value.")
            self.add_error("percent", text)
        elif is_same and self.shown_on_page.get("reported", str(reported)) != str(reported):
            text = _(
                "The last reported value on this date was %(value)s, not the value shown on the page. Enter the value."
            )
            self.add_error("percent", text % {"value": number(reported)})
        elif is_same:
            data["percent"] = reported
        elif data["percent"] is None and reported is None:
            self.add_error("percent", _("Enter a value, even if it is 0."))
        elif data["percent"] is None and not (self.kept or is_filled(self.data, {}, self.prefix)):
            text = _("To end an obstacle or a corrective action, also enter the value or tick “unchanged”.")
            self.add_error("percent", ValidationError(text, code="ended"))
        elif data["percent"] is None:
            self.add_error("percent", _("Enter the new value, or tick “unchanged”."))

    def require_reasons(self, percent: Decimal) -> None:
        """Work that is more than ten points behind its plan says what hinders it, and what is done about that."""
        if not self.line.must_explain_delay or self.line.planned - Fraction(percent) <= BEHIND:
            return
        for name in REASONS:
            if name not in self.errors and not self.cleaned_data.get(name):
                self.add_error(name, _("This is more than 10 points behind plan. Fill in both fields."))


class ReadingRowForm(ProgressRowForm):
    model = IndicatorReading
    template = "actionplans/progress/indicator.html"
    FIGURE = "value"
    TEXTS = ("note",)
    PREFILLED = ("note",)
    LABELS = {
        "value": _("Value so far for %(title)s"),
        "note": _("Note on %(title)s"),
        "evidence": _("Evidence for %(title)s"),
    }

    hint = VALUE_HINT

    value = FigureField(widget=figure_box(24), error_messages={"required": _("Enter the value so far.")})
    note = row_text("")

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if "value" in data and self.line.floor is not None:
            self.ask_why_worse(data["value"], self.line.floor)
        return data

    def ask_why_worse(self, value: Decimal, last: Decimal) -> None:
        reading = IndicatorReading(indicator=self.line.indicator, as_of=self.line.day, value=value)
        if not is_worse(reading, last):
            return
        self.ask_about_fall(reading)
        if self.question and (self.question.error or self.question.rejects_row):
            return
        floor = self.question.floor if self.question else last
        if self.line.is_drop(value, floor) and self.cleaned_data.get("note") == "":
            text = _("This is below the last value, %(last)s. Enter the total so far, or explain the fall in a note.")
            self.add_error("note", ValidationError(text, code="drop", params={"last": number(floor)}))

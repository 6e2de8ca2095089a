"""The supervisor's choice about the reports that a returned one had replaced."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.html import format_html_join
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.domain.replacing import Earlier, show_figure
from filing.idempotency import digest
from persian.numbers import number

MOST_LISTED = 20


class EarlierField(forms.ChoiceField):
    """Cleans to an ``Earlier``. Each choice names the rows that were shown, so it cannot apply to any others."""

    widget: Any = forms.RadioSelect
    default_error_messages = {
        "required": gettext_lazy("Choose what happens to the earlier report for the same date."),
        "invalid_choice": gettext_lazy("The earlier reports have changed since you opened this page. Choose again."),
    }

    def __init__(self, rows: Sequence[Any], **kwargs: Any) -> None:
        shown = digest(*sorted(f"{row._meta.model_name} {row.pk}" for row in rows))[:10]
        choices = [
            (f"{Earlier.WITHDRAW}:{shown}", _("Withdraw the earlier reports too")),
            (f"{Earlier.RESTORE}:{shown}", _("Let the earlier report count again")),
        ]
        super().__init__(label=_("Earlier reports for the same date"), choices=choices, **kwargs)

    def clean(self, value: Any) -> Earlier | None:
        choice = super().clean(value)
        return Earlier(choice.partition(":")[0]) if choice else None


def add_earlier_field(form: forms.BaseForm, rows: Sequence[Any], *, required: bool = True) -> None:
    """Ask about these replaced rows, if there are any, and list them."""
    if not rows:
        return
    lines = [f"{row}: {show_figure(row)}" for row in rows[:MOST_LISTED]]
    if rows[MOST_LISTED:]:
        lines.append(_("and %(count)s more") % {"count": number(len(rows) - MOST_LISTED)})
    listed = format_html_join("", "<bdi>{}</bdi><br>", ([line] for line in lines))
    form.fields["earlier"] = EarlierField(rows, required=required, help_text=listed)

"""The form fields with which staff choose between the details of two records."""

from collections.abc import Iterable

from django import forms
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.versions import readable
from members.domain.firm_fields import firm_field
from members.domain.merging_details import BOTH, DUPLICATE, IDENTIFICATION, KEEP, LISTS, choice_key, default_sides
from members.models import Firm

OTHER_CONSENTS = gettext_lazy("These choices change which details are public. Check the consents, and confirm again.")


def detail_fields(keep: Firm, duplicate: Firm, *, prefers_duplicate: bool = False) -> dict[str, forms.ChoiceField]:
    other = _("In the application") if duplicate.state == Firm.State.APPLIED else _("In the duplicate")
    fields = {}
    for name, side in default_sides(keep, duplicate, prefers_duplicate=prefers_duplicate).items():
        sources = ((KEEP, _("On record"), keep), (DUPLICATE, other, duplicate))
        choices = [(key, f"{label}: \u2068{display_value(firm, name)}\u2069") for key, label, firm in sources]
        fields[choice_key(name)] = forms.ChoiceField(
            label=_("Identifier") if name == "legal_kind" else capfirst(firm_field(name).verbose_name),
            choices=[*choices, (BOTH, _("Both"))] if side == BOTH else choices,
            initial=side,
            required=False,
            widget=forms.RadioSelect,
        )
    return fields


def read_choices(fields: Iterable[tuple[str, forms.BoundField]]) -> dict[str, str]:
    """Return the side that is selected for each key, whether the form was posted or not."""
    return {key: field.value() for key, field in fields}


def display_value(firm: Firm, name: str) -> str:
    if name in LISTS:
        parts = list(getattr(firm, name).all())
    elif name == "logo":
        parts = [firm.logo] if firm.logo else []
    else:
        values = {part: getattr(firm, part) for part in (IDENTIFICATION if name == "legal_kind" else [name])}
        parts = [readable(firm_field(part).formfield(), str(value)) for part, value in values.items() if value]
    return _(", ").join(map(str, parts)) or "—"

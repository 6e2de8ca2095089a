"""The form that confirms the erasure of a user or a learner."""

from collections.abc import Iterable
from hashlib import sha256
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from persian.direction import isolate
from persian.forms import NormalisedCharField
from persian.text import search_key

SAME = "same"
ANSWERS = [(SAME, _("The same person: erase those records too")), ("other", _("Somebody else: keep them"))]


class PseudonymiseForm(forms.Form):
    """The name is typed, because nothing brings the data back. Each of ``other_names`` needs an answer."""

    name = NormalisedCharField(
        label=_("Type the person’s full name to continue"),
        max_length=120,
        error_messages={"required": _("Type the person’s full name to continue")},
    )

    def __init__(self, *args: Any, person: Any, other_names: Iterable[str] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.person = person
        # Not by position: a record may arrive while the page is open.
        self.questions = {f"name_{sha256(name.encode()).hexdigest()[:12]}": name for name in other_names}
        label = gettext("Some records have this person’s email address or mobile number, but the name “%(name)s”.")
        for field, name in self.questions.items():
            self.fields[field] = forms.ChoiceField(
                label=label % {"name": isolate(name)},
                choices=ANSWERS,
                widget=forms.RadioSelect,
                error_messages={"required": _("Choose whether this is the same person.")},
            )
        self.order_fields(self.questions)

    def clean_name(self) -> str:
        """Spaces and ZWNJ, ي and ی do not count: the letters do."""
        name: str = self.cleaned_data["name"]
        typed, wanted = (search_key(text).replace(" ", "") for text in (name, self.person.full_name))
        if typed != wanted:
            raise ValidationError(_("This does not match the person’s name."))
        return name

    @property
    def aliases(self) -> list[str]:
        """The other names that were confirmed as this person's."""
        return [name for field, name in self.questions.items() if self.cleaned_data[field] == SAME]

"""Ask whether a new name on a seat still means the same person or firm."""

import hashlib

from django import forms
from django.utils.html import escape
from django.utils.translation import gettext_lazy as _

from accounts.forms.same_person import UnaskedInput
from council.models import Seat
from persian.direction import isolate
from persian.names import is_same_name

PERSON_NAMES = ("person", "person_en")
FIRM_NAMES = ("firm_name", "firm_name_en")
NAMES = PERSON_NAMES + FIRM_NAMES
FIELD = "same_holder"
Renames = dict[str, tuple[str, str]]  # the old and the new name, by field


class SeatNamesForm(forms.Form):
    same_holder = forms.CharField(label=_("Is this the same person?"), required=False, widget=UnaskedInput)

    def check_names(self, seat: Seat, *, refusal: str) -> None:
        """For ``clean()``. “Yes” adds the old name to ``seat``, which is not saved here; “No” shows ``refusal``."""
        renames = self.find_renames(seat)
        if not renames:
            return
        fingerprint = hashlib.sha256(repr(renames).encode()).hexdigest()[:16]
        yes = f"yes:{fingerprint}"
        no = f"no:{fingerprint}"
        self.show_question(renames, yes=yes, no=no)
        answer = self.cleaned_data.get(FIELD)
        if answer not in (yes, no):
            self.add_error(FIELD, _("Choose an answer to continue."))
        elif answer == no and refusal not in self.non_field_errors():
            self.add_error(None, refusal)
        elif answer == yes and "person" in renames and seat.person not in seat.former_names:
            seat.former_names = [*seat.former_names, seat.person]

    def find_renames(self, seat: Seat) -> Renames:
        """Without corrected typos, titles and names that were blank."""
        pairs = {name: (getattr(seat, name), self.cleaned_data[name]) for name in NAMES if name in self.cleaned_data}
        return {
            name: (old, new) for name, (old, new) in pairs.items() if old and not is_same_name(old, new, max_letters=1)
        }

    def show_question(self, renames: Renames, *, yes: str, no: str) -> None:
        choices = [(yes, _("Yes. Only the name is being corrected or completed.")), (no, _("No"))]
        self.fields[FIELD].widget = forms.RadioSelect(choices=choices)
        self.fields[FIELD].required = True
        if renames.keys().isdisjoint(PERSON_NAMES):
            self[FIELD].label = _("Is this the same firm?")
        elif not renames.keys().isdisjoint(FIRM_NAMES):
            self[FIELD].label = _("Are these the same person and the same firm?")
        self[FIELD].help_text = escape(" ".join(describe_rename(old, new) for old, new in renames.values()))


def describe_rename(old: str, new: str) -> str:
    text = _("“%(old)s” becomes “%(new)s”.") if new else _("“%(old)s” is removed.")
    return text % {"old": isolate(old), "new": isolate(new)}

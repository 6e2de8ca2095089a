"""The account on a seat, or on a proposed appointment, must be that of the person who is named."""

from accounts.domain.identity import FIELD, require_same_person
from accounts.forms.same_person import SamePersonForm
from persian.names import is_same_name


class SeatAccountForm(SamePersonForm):
    def check_account(self) -> None:
        """For ``clean()``. Correcting a typo in the name asks nothing."""
        data = self.cleaned_data
        user = data.get("user")
        if self.errors or user is None:
            return
        is_renamed = not is_same_name(self.initial.get("person", ""), data["person"], max_letters=1)
        if is_renamed or "user" in self.changed_data:
            is_english_current = not is_renamed or "person_en" in self.changed_data
            name = data["person_en"] if is_english_current and user.is_named(data["person_en"]) else data["person"]
            require_same_person(user, name, data[FIELD])

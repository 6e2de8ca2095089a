"""Match a cell to an institution, asking the user about unknown names."""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any

from django.utils.translation import gettext_lazy as _

from council.domain.institution_names import all_names
from council.models import Institution
from council.services.new_records import add_institution
from spreadsheets.importing.additions import NEW, Addable, name_key
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Checked
from spreadsheets.reading.columns import head_key

ADD_INSTITUTION = Addable(
    Institution,
    add_institution,
    _("“%(name)s” will be added as a new institution. Its name is public once a public record names it."),
)


class Institutions:
    """Read once for all rows of a file."""

    @cached_property
    def by_key(self) -> dict[str, Institution]:
        return {one.key: one for one in Institution.objects.all()}

    @cached_property
    def choices(self) -> tuple[tuple[str, Any], ...]:
        return tuple((key, str(one)) for key, one in self.by_key.items())

    @cached_property
    def words(self) -> dict[str, str]:
        return names_of(self.by_key.values(), lambda one: (one.key, *all_names(one)))

    def words_for(self, text: str) -> dict[str, str]:
        """``words``, plus each ambiguous name that ``text`` spells exactly as one institution does."""
        exact = [(key, name) for key, one in self.by_key.items() for name in all_names(one) if name in text]
        return names_of(exact, tuple) | self.words

    def one(self, line: Line, name: str, *, addable: Addable = ADD_INSTITUTION, **asked: Any) -> Institution | None:
        text = line.quiet().text(name)
        if text.startswith(NEW) and not line.has(name):  # typed once for all rows
            return self.get(text, line.checked)
        answer = line.choice(name, self.words_for(text), self.choices, addable=addable, **asked)
        return self.get(answer, line.checked)

    def several(self, line: Line, name: str) -> list[Institution]:
        words = self.words_for(line.quiet().text(name))
        answers = line.several(name, words, self.choices, addable=ADD_INSTITUTION)
        return list(dict.fromkeys(filter(None, (self.get(answer, line.checked) for answer in answers))))

    def get(self, answer: str, checked: Checked) -> Institution | None:
        """Return the institution that an answer names. One that is to be added is a placeholder."""
        name = answer.removeprefix(NEW)
        if not (answer.startswith(NEW) and name):
            return self.by_key.get(answer)
        if found := self.by_name.get(name_key(name)):
            return found
        placeholder: Institution = checked.add_new(ADD_INSTITUTION, name)
        placeholder.key = NEW + placeholder.name
        return placeholder

    @cached_property
    def by_name(self) -> dict[str, Institution]:
        return {name_key(name): one for one in self.by_key.values() for name in all_names(one)}


def names_of(rows: Iterable[Any], names: Callable[[Any], tuple[str, ...]]) -> dict[str, str]:
    """Map each name to its row's key, which is the first of its names. Ambiguous names are dropped."""
    found: dict[str, str] = {}
    keys = {}
    for own, *others in map(names, rows):
        keys[head_key(own)] = own
        for key in {head_key(name) for name in others if name}:
            found[key] = "" if key in found else own
    return {key: own for key, own in found.items() if own} | keys

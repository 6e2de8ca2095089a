"""Match a cell to an institution, asking the user about unknown names."""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any

from django.utils.translation import gettext_lazy as _

from council.domain.institution_names import all_names
from council.models import Institution
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import AddLink
from spreadsheets.reading.columns import head_key

# An import creates no institution itself, because an institution is public at once.
ADD_INSTITUTION = AddLink(
    _("Add an institution that is not listed"), "admin:council_institution_add", "council.add_institution"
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

    def one(self, line: Line, name: str, *, add_link: AddLink = ADD_INSTITUTION, **asked: Any) -> Institution | None:
        words = self.words_for(line.quiet().text(name))
        return self.by_key.get(line.choice(name, words, self.choices, add_link=add_link, **asked))

    def several(self, line: Line, name: str) -> list[Institution]:
        words = self.words_for(line.quiet().text(name))
        keys = line.several(name, words, self.choices, add_link=ADD_INSTITUTION)
        return [self.by_key[key] for key in keys if key in self.by_key]


def names_of(rows: Iterable[Any], names: Callable[[Any], tuple[str, ...]]) -> dict[str, str]:
    """Map each name to its row's key, which is the first of its names. Ambiguous names are dropped."""
    found: dict[str, str] = {}
    keys = {}
    for own, *others in map(names, rows):
        keys[head_key(own)] = own
        for key in {head_key(name) for name in others if name}:
            found[key] = "" if key in found else own
    return {key: own for key, own in found.items() if own} | keys

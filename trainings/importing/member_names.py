"""The members that a firm's name in a list may mean."""

from collections import defaultdict
from collections.abc import Iterable

from members.domain.matching import FORMS, match_key, words_of
from members.models import Firm

SHORTEST_MISSPELT = 4  # letters
MOST_WORDS = 12
MOST_SIMILAR = 20


def telling_words(name: str) -> list[str]:
    return [word for word in words_of(name) if word not in FORMS][:MOST_WORDS]


def near_spellings(key: str) -> set[str]:
    """Two keys share one of these if a letter is missing, changed or swapped."""
    if len(key) < SHORTEST_MISSPELT:
        return {key}
    return {key, *(key[:at] + key[at + 1 :] for at in range(len(key)))}


class MemberNames:
    """Indexed, so that a lookup does not grow with the number of members."""

    def __init__(self, members: Iterable[Firm]) -> None:
        self.by_spelling: dict[str, set[Firm]] = defaultdict(set)
        self.by_key: dict[str, set[Firm]] = defaultdict(set)
        self.by_word: dict[str, set[Firm]] = defaultdict(set)
        for firm in members:
            for name in filter(None, (firm.name, firm.name_en)):
                self.add(name, firm)

    def add(self, name: str, firm: Firm) -> None:
        key = match_key(name)
        self.by_key[key].add(firm)
        for spelling in near_spellings(key):
            self.by_spelling[spelling].add(firm)
        for word in telling_words(name):
            self.by_word[word].add(firm)

    def similar(self, name: str) -> list[Firm]:
        """Those spelled almost alike, then those whose name is a part of this one, or has all its words."""
        words = telling_words(name)
        if not words:
            return []
        misspelt = [self.by_spelling.get(spelling, set()) for spelling in near_spellings(match_key(name))]
        runs = ("".join(words[start:end]) for end in range(len(words) + 1) for start in range(end))
        shorter = [self.by_key.get(run, set()) for run in runs]
        longer = set.intersection(*sorted((self.by_word.get(word, set()) for word in words), key=len))
        groups = (set().union(*misspelt), set().union(*shorter), longer)
        return list(dict.fromkeys(firm for group in groups for firm in sorted(group, key=str)))[:MOST_SIMILAR]

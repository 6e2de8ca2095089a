"""A frozen edition's row: its document against its hash and its columns, state and times against the book."""

import json

from django.db.models import Max, Min

from council.domain.minutes.canonical import canonical, in_nfc
from editions.domain.book import SAMPLE, FrozenWords, is_freezing
from editions.domain.document.building import FACTS
from editions.domain.sums import sha256_of
from editions.models import YearEdition
from filing.models import Seal, StateChange
from filing.services import line_hash, seal_root
from persian.private_numbers import agree

State = YearEdition.State
SAID_ONCE = (State.FROZEN, State.PUBLISHED, State.SUPERSEDED)


def row_faults(edition, said):
    """Every fault of one row; ``said`` are the book's lines of this edition."""
    hashed = sha256_of(edition.document)
    if hashed != edition.sha256:
        yield (f"the document was changed: its SHA-256 is {hashed}, but {edition.sha256} was recorded")
    document = read(edition)
    if document is None:
        yield ("the document is not valid JSON")
        return
    if canonical(document) != edition.document:
        yield "the document is not in its canonical form"
    yield from column_faults(edition, document)
    yield from life_faults(edition, said)
    yield from seal_faults(edition)


def read(edition):
    try:
        return json.loads(edition.document)
    except ValueError:
        return None


def shown(value):
    """A value in a fault's line, the same on every machine."""
    is_nested = isinstance(value, dict | list | tuple)
    return json.dumps(value, sort_keys=True, ensure_ascii=False) if is_nested else repr(value)


def column_faults(edition, document):
    """What stands in columns beside the document says the same."""
    facts, chain = document["edition"], document["chain"]
    held = (facts["key"], chain["place"], chain["previous"] or "")
    if held != (edition.key, edition.place, edition.previous):
        yield f"the row says {edition.key}, place {edition.place}; its document says {held[0]}, place {held[1]}"
    erratum = facts["erratum"] or {"fa": "", "en": ""}
    pairs = [
        ("as_of", edition.as_of.isoformat(), facts["as_of"]),
        ("erratum", in_nfc(edition.erratum), erratum["fa"]),
        ("erratum_en", in_nfc(edition.erratum_en), erratum["en"]),
        ("is_sample", edition.is_sample, facts["is_sample"]),
        ("kind of chain", SAMPLE if edition.is_sample else FACTS, chain["kind"]),
    ]
    for name, now, then in pairs:
        if not agree(now, then):
            yield f"{name}: the row says {now!r}, its document says {then!r}"


def frozen_words(said):
    """What the book's lines say of the freezing; one line, if nobody added any."""
    return [FrozenWords.of(line.why) for line in said if is_freezing(line)]


def life_faults(edition, said):
    """Hash, state, times and decision stand outside of the document: the book tells each of them once."""
    if edition.sha256 not in [words.sha256 for words in frozen_words(said)]:
        yield (f"the audit log does not contain the hash {edition.sha256}")
    moves = [line for line in said if line.old != line.new and line.new in SAID_ONCE]
    by_state = {line.new: line for line in moves}
    if len(moves) != len(by_state):
        yield (f"the audit log records it more than once: {', '.join(line.new for line in moves)}")
    if moves and moves[-1].new != edition.state:
        yield (f"the row says it is {edition.state}, the audit log says {moves[-1].new}")
    yield from time_faults(edition, by_state)
    yield from decision_faults(edition, said, by_state.get(State.PUBLISHED))


def time_faults(edition, by_state):
    for name, state in (("frozen_at", State.FROZEN), ("published_at", State.PUBLISHED)):
        line, now = by_state.get(state), getattr(edition, name)
        if line is not None and now is not None and line.at != now:
            yield (f"{name}: the row says {now.isoformat()}, the audit log says {line.at.isoformat()}")


def decision_faults(edition, said, published):
    """By which decision it was published; before, whether one is to publish it."""
    if edition.state == State.FROZEN:
        proposals = [line.why for line in said if line.old == line.new == State.FROZEN]
        is_tied = bool(proposals) and proposals[-1].startswith("proposed: ")
        if is_tied != (edition.decision_id is not None):
            yield (f"the row says {edition.decision and edition.decision.key} is to publish it, the audit log does not")
        return
    if published is not None and published.why != edition.decision.number:
        yield (f"the row says {edition.decision.number} published it, the audit log says {published.why}")
    if edition.decision.state != "adopted":
        yield "it is published, but its decision is not adopted"


def seal_faults(edition):
    """It carries a seal of the book over all that led to it."""
    if not edition.seal:
        yield ("it has no audit checksum")
    elif not Seal.objects.filter(root=edition.seal).exists():
        yield (f"its checksum {edition.seal} is not in the audit log")


def chain_faults(editions):
    """Each place once, none left out, each edition holding the hash of the one before."""
    before = ""
    for place, edition in enumerate(editions, 1):
        if edition.place != place:
            yield (f"{edition.key}: it is at position {edition.place} in its chain, expected {place}")
        if edition.previous != before:
            yield (
                f"{edition.key}: it follows {edition.previous or 'nothing'}, but the previous report is "
                f"{before or 'none'}"
            )
        before = edition.sha256


def dropped(editions, lines):
    """Editions that the book knows as frozen and that are gone, also the newest ones, which no chain would miss.

    Only a sample edition may have been removed: its lines ended with that.
    """
    there = {edition.sha256 for edition in editions}
    for key, said in lines.items():
        for words in (FrozenWords.of(line.why) for line in said if is_freezing(line)):
            if words.sha256 not in there:
                yield (f"{key}: the report with the hash {words.sha256} was finalised and is missing")


def book_faults():
    previous, last = "", 0
    for seal in Seal.objects.order_by("pk"):
        lines = list(StateChange.objects.filter(pk__range=(seal.first_id, seal.last_id)).order_by("pk"))
        for line in lines:
            if line_hash(line) != line.sha256:
                yield f"audit log: entry {line.pk} was changed ({line})"
        if seal.previous != previous:
            yield (f"audit log: checksum {seal} does not follow the previous checksum")
        if len(lines) != seal.count or seal_root(seal.previous, [line.sha256 for line in lines]) != seal.root:
            yield (f"audit log: entries {seal} do not match their checksum")
        previous, last = seal.root, seal.last_id
    yield from unsealed_faults(last)


def unsealed_faults(last):
    """Lines after the newest seal have their own hash only; lines before the first seal's first were never sealed."""
    for line in StateChange.objects.filter(pk__gt=last).order_by("pk").iterator():
        if line_hash(line) != line.sha256:
            yield f"audit log: entry {line.pk} was changed ({line})"
    sealed = Seal.objects.aggregate(first=Min("first_id"), last=Max("last_id"))
    if sealed["first"] is not None:
        total = sum(Seal.objects.values_list("count", flat=True))
        there = StateChange.objects.filter(pk__lte=sealed["last"]).count()
        if there != total:
            yield (f"audit log: the checksum covers {total} entries, but {there} were found")

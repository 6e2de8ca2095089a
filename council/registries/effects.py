"""What adopting a decision does: rooms above register effects, so that the council knows no plans and no firms."""

from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils.functional import Promise
from django.utils.translation import gettext as _

_effects = {}
_undos = {}
_guards = {}
_kinds = {}


@dataclass(frozen=True)
class Kind:
    """A kind of decision: its name in addresses, its words, and which decisions are of it.

    ``which`` is a condition over ``Decision``; a decision may be of several kinds. ``is_way``: says how it was decided,
    not what it does. ``add_url(decision)``: the page on
    which an object is tied to a proposed decision, or None. ``is_exclusive``: such a proposal offers none of these.
    """

    name: str
    label: str | Promise
    which: Q
    add_url: object = None
    order: int = 50
    is_way: bool = False
    is_exclusive: bool = False


def register(name, effect, kinds=(), undo=None, guard=None):
    """``effect(decision, by)`` runs inside the adopting transaction; a ValidationError refuses the whole adoption.

    ``undo(decision, by, why)`` puts back what the effect did, inside the transaction that takes the decision back; a
    ValidationError says what rests on it already and refuses that. An effect without one refuses for all decisions of
    its kinds. ``guard(decision)`` can refuse before any effect is undone. A ``BlockedError`` links to its cause.
    Called in ``AppConfig.ready()``.
    """
    _effects[name] = effect
    _undos[name] = undo or refusing(kinds)
    if guard:
        _guards[name] = guard
    _kinds.update({kind.name: kind for kind in kinds})


def run_all(decision, by):
    """Run every registered effect in the order of registration."""
    for effect in _effects.values():
        effect(decision, by)


def undo_all(decision, by, why):
    """Put everything back, what was done last first."""
    for guard in _guards.values():
        guard(decision)
    for undo in reversed(_undos.values()):
        undo(decision, by, why)


def refusing(kinds):
    """The undo of an effect that brings none."""

    def undo(decision, by, why):
        for kind in kinds:
            if type(decision).objects.filter(kind.which, pk=decision.pk).exists():
                text = _("The effect of this decision cannot be undone: %(kind)s. A later decision can change it.")
                raise ValidationError(text % {"kind": kind.label}, code="no undo")

    return undo


def kinds():
    """Every kind of decision by name, what is most common first; what is of none of them is a plain resolution."""
    return dict(sorted(_kinds.items(), key=lambda pair: pair[1].order))

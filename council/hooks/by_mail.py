"""Decisions by mail among the kinds of decision: a way to decide, by which the register can be filtered."""

from typing import Any

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from council.models import Meeting
from council.registries.effects import Kind


def mail_kind() -> Kind:
    return Kind(
        "by_mail",
        _("by correspondence"),
        Q(agenda_item__meeting__number=Meeting.BETWEEN, paper_minutes=None),
        order=95,
        is_way=True,
    )


def nothing(*_arguments: Any) -> None:
    """A no-op: deciding by mail has no effect to apply or undo."""

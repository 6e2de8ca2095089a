"""Withhold and restore public content."""

from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from filing.models import Withholding
from filing.services import record_change
from filing.withholding.registry import Content, contents
from persian import clock
from persian.text import normalise

Item = tuple[Content, Any]


def copies(content: Content, row: Any, user: Any) -> list[Item]:
    """The other records that show the same file or words, as far as the user may withhold them."""
    if not content.file:
        return [(content, other) for other in content.repeats(row)]
    file = getattr(row, content.file)
    return [
        (kind, other)
        for kind in contents().values()
        if kind.file and kind.allows(user)
        for other in kind.rows().filter(**{f"{kind.file}__sha256": file.sha256}).exclude(**{kind.file: file})
    ]


@transaction.atomic
def withhold(*, content: Content, row: Any, reason: str, by: Any, with_copies: bool = False) -> None:
    """Show the public the role, day and reason instead. Raises ValidationError."""
    facts = build_facts(content, reason, by)
    for kind, one in [(content, row), *(copies(content, row, by) if with_copies else [])]:
        if Withholding.objects.get_or_create(**kind.target(one), defaults=facts)[1]:
            audit(kind, one, "withheld", reason, by)
        elif one is row:
            raise ValidationError(_("This is already withheld."), code="withheld")


@transaction.atomic
def restore(*, content: Content, row: Any, reason: str, by: Any, with_copies: bool = False) -> None:
    """Show it to those who saw it before. Raises ValidationError."""
    checked(content, reason, by)
    for kind, one in [(content, row), *(copies(content, row, by) if with_copies else [])]:
        if Withholding.objects.filter(**kind.target(one)).delete()[0]:
            audit(kind, one, "restored", reason, by)
        elif one is row:
            raise ValidationError(_("This is not withheld."), code="not_withheld")


def build_facts(content: Content, reason: str, by: Any) -> dict[str, Any]:
    return {"reason": checked(content, reason, by), "role": acting_role(content, by), "at": clock.now()}


def checked(content: Content, reason: str, by: Any) -> str:
    if not content.allows(by):
        raise PermissionDenied
    if not (reason := normalise(reason, one_line=True)):
        raise ValidationError({"reason": _("Give a reason.")})
    return reason


def acting_role(content: Content, user: Any) -> str:
    """The user's group that grants the permission. A superuser needs none."""
    grants = Q()
    for permission in content.permissions:
        app, codename = permission.split(".")
        grants |= Q(permissions__content_type__app_label=app, permissions__codename=codename)
    return user.groups.filter(grants).order_by("name").values_list("name", flat=True).first() or "administrator"


def audit(content: Content, row: Any, step: str, reason: str, by: Any) -> None:
    if content.file:
        reason = f"{reason} (SHA-256 {getattr(row, content.file).sha256})"
    record_change(content.record(row), by=by, old="", new=f"{'file' if content.file else 'text'} {step}", why=reason)

"""The dashboard's request for a new static copy."""

from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.registries.waiting import Kind, WaitingItem
from editions.models import StaticCopy
from editions.models.static_copy import MAY_COPY


def waiting_items(user: Any) -> list[WaitingItem]:
    """It stays after the ZIP has expired, because the copy is still on the website."""
    if not user.has_perm(MAY_COPY) or not StaticCopy.objects.exists():  # most offices never make one
        return []
    last: Any = StaticCopy.objects.finished().first()
    if last is None or not last.is_outdated:
        return []
    hint = _("Something became private after the last copy was made. The copy on the website may still show it.")
    url = reverse("admin:static_copy")
    return [WaitingItem(1, _("Make a new copy for the website"), url, hint, kind=Kind.WARNING)]

"""Visits and calls in “Recent activity”. Those to the reader's own firm are neither named nor counted."""

from collections.abc import Collection

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from reach.models import Visit


def find_visits(keys: Collection[str], user: User) -> dict[str, Record]:
    rows = rows_with(Visit.objects.visible_to(user).select_related("firm"), "pk", keys)
    return {visit.key: Record(str(visit.firm), admin_url(visit)) for visit in rows}


def register_topics() -> None:
    visits = Topic(
        title=_("Visits and calls"),
        icon="pin",
        model=Visit,
        new="recorded",
        find=find_visits,
        permissions=("reach.view_visit",),
        names_author=True,
    )
    register(40, visits)

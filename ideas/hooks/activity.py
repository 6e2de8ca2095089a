"""New ideas in “Recent activity”. Their submitters and scores are never listed."""

from collections.abc import Collection

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from ideas.models import Idea


def find_ideas(keys: Collection[str], user: User) -> dict[str, Record]:
    rows = rows_with(Idea.objects.visible_to(user), "pk", keys)
    return {idea.key: Record(str(idea), admin_url(idea)) for idea in rows}


def register_topics() -> None:
    submitted = Topic(
        title=_("Ideas submitted"),
        icon="bolt",
        model=Idea,
        new=Idea.State.SUBMITTED,
        old=("",),
        find=find_ideas,
        permissions=("ideas.view_idea",),
        module="ideas",
    )
    register(80, submitted)

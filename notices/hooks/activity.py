"""Messages to members in “Recent activity”."""

from collections.abc import Collection
from functools import partial

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from notices.models import Notice


def find_notices(keys: Collection[str], user: User, *, is_retrospective: bool) -> dict[str, Record]:
    rows = Notice.objects.visible_to(user).filter(state=Notice.State.SENT, is_retrospective=is_retrospective)
    found = rows_with(rows, "pk", keys)
    return {notice.key: Record(str(notice), reverse("notices:notice", args=[notice.pk])) for notice in found}


def register_topics() -> None:
    topic = partial(Topic, model=Notice, old=("",), permissions=("notices.view_notice",), names_author=True)
    register(
        50,
        topic(
            title=_("Messages to members"),
            icon="messages",
            new=Notice.State.SENT,
            find=partial(find_notices, is_retrospective=False),
        ),
        topic(
            title=_("Past gatherings recorded"),
            icon="members",
            new="recorded",
            former_new=Notice.State.SENT,
            find=partial(find_notices, is_retrospective=True),
        ),
    )

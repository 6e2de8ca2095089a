"""What happens to notices and replies when their firm is merged or deleted."""

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.registries import mistakes
from members.registries.merging import Merge, Move, OnePer, delete_other, register
from notices.models import Notice, NoticeReply
from persian.jalali import format_moment
from persian.numbers import number


def is_history(reply: NoticeReply) -> bool:
    """It says who attended, or what was bought."""
    return reply.came is not None or reply.notice.bought_on is not None


def describe_reply(reply: NoticeReply) -> str:
    if is_history(reply):
        return ""
    answer = _("Yes: %(amount)s") % {"amount": number(reply.amount or reply.people)} if reply.is_coming else _("No")
    return f"{reply.firm}, {format_moment(reply.answered_at)}: {answer}"


def drop_other_reply(_retained: NoticeReply, other: NoticeReply, _merge: Merge) -> None:
    if not is_history(other):
        other.delete()


def register_rules() -> None:
    register("notices.Notice.from_firm", Move())
    register("notices.NoticeStop.firm", OnePer(settle=delete_other))
    register(
        "notices.NoticeReply.firm",
        OnePer(
            fields=("notice",),
            rank=lambda reply: (reply.came or 0, reply.answered_at),
            settle=drop_other_reply,
            subject=lambda reply, _other: _("Both replied to “%(notice)s”") % {"notice": reply.notice},
            describe=describe_reply,
            outcome=gettext_lazy("One reply counts. Recorded attendance and completed purchases do not change."),
        ),
    )
    has_bought = Q(is_coming=True, is_left_out=False, notice__bought_on__isnull=False)
    mistakes.register("notices.NoticeReply.firm", mistakes.Delete(unless=has_bought))
    mistakes.register("notices.Notice.from_firm", mistakes.Delete(unless=Q(state=Notice.State.SENT)))
    mistakes.name_by("notices.NoticeReply", lambda reply: reply.notice)
    mistakes.count_only("notices.NoticeStop")

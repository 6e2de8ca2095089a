"""Members' comments in the meeting's editor."""

from collections.abc import Iterable
from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from council.admin.editor.board import Board
from council.domain.comments import with_current_topics
from council.models import Comment
from council.services.comment_remarks import take_over_comment
from council.services.received_comments import mark_comments_read


def read_comments(items: Iterable[Any], user: User) -> dict[int, list[Comment]]:
    """By agenda item. No query unless one of them ``has_comments``."""
    commented = {item.pk: item for item in items if item.has_comments}
    found: dict[int, list[Comment]] = {}
    for comment in with_current_topics(
        Comment.objects.visible_to(user).filter(agenda_item__in=commented).with_authors()
    ):
        comment.agenda_item = commented[comment.agenda_item_id]
        found.setdefault(comment.agenda_item_id, []).append(comment)
    return found


def find_comment(board: Board, key: int | None, by: User) -> Comment:
    if not by.has_perm("council.change_comment"):
        raise PermissionDenied
    found: list[Comment] = [comment for line in board.items for comment in line.comments if comment.pk == key]
    if not found:
        raise ValidationError(_("This comment no longer exists."))
    return found[0]


def take_comment(board: Board, key: int | None, by: User) -> str:
    comment = find_comment(board, key, by)
    take_over_comment(comment=comment, by=by)
    return f"item-{comment.agenda_item_id}"


def mark_read(board: Board, key: int | None, by: User) -> str:
    """``key``: the item's newest comment on the page."""
    comment = find_comment(board, key, by)
    mark_comments_read(agenda_item=comment.agenda_item, up_to=comment.pk)
    return f"item-{comment.agenda_item_id}"

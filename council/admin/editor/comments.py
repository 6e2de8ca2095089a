"""Members' comments in the meeting's editor."""

from collections.abc import Iterable
from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.db.models import F
from django.utils.translation import gettext as _

from accounts.models import User
from council.admin.editor.board import Board
from council.domain.comments import with_current_topics
from council.models import AgendaItem, Comment, Seat
from council.services.comment_remarks import take_over_comment
from council.services.received_comments import mark_comments_read

COLUMNS = [field.attname for field in Comment._meta.concrete_fields]
CLERK_COLUMNS = ("id", "full_name", "email", "mobile")


def read_commented_items(
    agenda: Any, seats: Iterable[Seat], user: User
) -> tuple[dict[int, AgendaItem], dict[int, list[Comment]]]:
    """The items in order and their comments, both by the item's key, in one query. ``seats``: all that there are."""
    joined = {f"comment_{name}": F(f"comments__{name}") for name in COLUMNS}
    joined |= {f"clerk_{name}": F(f"comments__entered_by__{name}") for name in CLERK_COLUMNS}
    seat_by_key = {seat.pk: seat for seat in seats}
    may_read = user.has_perm("council.view_comment")
    items: dict[int, AgendaItem] = {}
    comments: dict[int, list[Comment]] = {}
    for row in agenda.annotate(**joined).order_by("order", "pk", "comment_id"):
        item = items.setdefault(row.pk, row)
        if row.comment_id and may_read:
            comment = Comment(**{name: getattr(row, f"comment_{name}") for name in COLUMNS})
            comment.agenda_item = item
            if comment.seat_id in seat_by_key:
                comment.seat = seat_by_key[comment.seat_id]
            if comment.entered_by_id:
                comment.entered_by = User(**{name: getattr(row, f"clerk_{name}") for name in CLERK_COLUMNS})
            comments.setdefault(item.pk, []).append(comment)
    with_current_topics(comment for rows in comments.values() for comment in rows)
    return items, comments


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

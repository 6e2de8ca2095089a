"""The editor's button that attaches a generated paper to an agenda item."""

from dataclasses import dataclass

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils.translation import gettext as _

from accounts.models import User
from council.admin.editor.board import Board, ItemLine
from council.registries.generated_papers import PaperSource, source_for
from council.services.files import attach_generated


@dataclass(frozen=True)
class Attached:
    is_new: bool
    had_files: bool

    def report(self, request: HttpRequest) -> None:
        if not self.is_new:
            messages.info(request, _("The same file is already attached to this item."))
        elif self.had_files:
            messages.success(
                request, _("The file was attached. If it replaces an earlier one, remove that under “Files”.")
            )
        else:
            messages.success(request, _("The file was attached. You can open or remove it under “Files”."))


def offered_source(line: ItemLine, user: User) -> PaperSource | None:
    return source_for((kind.name for one in line.decisions if one.is_open for kind in one.kinds), user)


def attach_paper(board: Board, key: int | None, by: User) -> str:
    """Return the anchor of the item. Raises ValidationError."""
    line = board.item(key)
    source = line and offered_source(line, by)
    if not source:
        raise ValidationError(_("This item no longer has a proposal to attach."))
    added = attach_generated(item=line.item, source=source, by=by)
    board.outcome = Attached(is_new=bool(added), had_files=bool(line.item.files_kept))
    return f"item-{key}"

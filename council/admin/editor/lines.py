"""Quick entry: each line is posted in the background, and the response holds the changed fragments."""

from django.contrib.auth.decorators import permission_required
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.views.decorators.http import require_POST

from core.admin.pages import REFUSED
from council.admin.editor import drafts
from council.admin.editor.acts import number, perform
from council.admin.editor.board import Board
from council.admin.editor.cells import prints_of
from council.admin.editor.reading import Reader
from council.admin.editor.saving import save_form
from council.admin.editor.views import RECEIPT, context_of, find_meeting, stays_current
from filing.idempotency import claim


@require_POST
@permission_required("council.change_meeting", raise_exception=True)
def meeting_line(request: HttpRequest, object_id: int) -> HttpResponse:
    """Save the form and add the line atomically. Idempotent, in case a response is lost.

    A rejection without a reason means a field error: the script then submits the form normally.
    """
    posted = request.POST
    user = request.user
    meeting = find_meeting(object_id, user)
    current = number(posted.get("c-item", ""))
    receipt = posted.get("sent", "")
    if posted.get("who") != str(user.pk) or not RECEIPT.fullmatch(receipt):
        return JsonResponse({}, status=REFUSED)
    try:
        with transaction.atomic():
            board = save_form(meeting=meeting, posted=posted, by=user, current=current)
            if not board.is_saved:
                transaction.set_rollback(True)
                return JsonResponse({}, status=REFUSED)
            is_first = claim("council.line", object_id, receipt, user=user).is_first
            if is_first:
                perform("capture", board=board, posted=posted, by=user)
            drafts.settle(meeting=meeting, user=user, posted=posted, used={"c-text"})
    except ValidationError as refusal:
        return JsonResponse({"refusals": refusal.messages}, status=REFUSED)
    fresh = Reader(find_meeting(object_id, user), user).read(stays_current("capture", "composer", board, current))
    current = next((line.item.pk for line in fresh.items if line.is_current), None)
    only = changed_items(board, {current, number(posted.get("was", ""))})
    fresh.fill_loose(drafts.loose(posted))
    changed = [line for line in fresh.items if only is None or line.item.pk in only]
    context = context_of(fresh, user) | {"is_whole": only is None, "changed": changed}
    parts = render_to_string("admin/council/editor_parts.html", context, request)
    cells = fresh.cells if only is None else [cell for line in changed for cell in line.own_cells]
    return JsonResponse({"parts": parts, "base": prints_of(cells), "current": current})


def changed_items(board: Board, in_work: set[int | None]) -> set[int | None] | None:
    """The items to render again: edited ones, and the current and previous one. None means the whole page."""
    written = board.written_items
    return None if written is None or board.added_to is None else written | in_work | {board.added_to}

"""The plan editor's ``save_edit`` as it was up to 0.10.0, when it took the review form."""

from dataclasses import replace
from importlib import import_module
from typing import Any


def save_edit(*, workspace: Any, routes: Any, by: Any, review: Any = None) -> Any:
    editing = import_module("actionplans.services.editing")
    if review is None:
        return editing.save_edit(workspace=workspace, changes=replace(routes, is_revised=False), by=by)
    return editing.save_edit(
        workspace=workspace,
        changes=routes,
        correction_reason=review.cleaned_data.get("correction_reason", ""),
        council_reason=review.cleaned_data.get("council_reason", ""),
        agenda=review.get_agenda_choice(),
        weights=review.weights,
        discarded=review.deferred,
        by=by,
    )

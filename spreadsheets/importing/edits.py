"""What the user types and ticks in a preview. It travels with the upload, so no later page loses it."""

from typing import Any

from django.http import QueryDict

from core.forms.confirming import fingerprint
from persian.text import normalise

PREFIX = "edit-"
CHECKBOXES = "checkboxes"  # lists the names of a page's checkboxes, because a browser sends only the ticked ones


def box_name(purpose: str, *subject: Any) -> str:
    return f"{PREFIX}{purpose}-{fingerprint(*subject)}"


def read_edits(posted: QueryDict) -> dict[str, str]:
    """Return the value of each box on the page by its name; '' for a checkbox that is not ticked."""
    unticked = {name: "" for names in posted.getlist(CHECKBOXES) for name in names.split()}
    return unticked | {name: normalise(str(posted[name])) for name in posted if name.startswith(PREFIX)}

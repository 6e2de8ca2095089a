"""Keep withheld words out of a later version's notes, and private ones out of its list of changes."""

from copy import deepcopy
from typing import Any

Row = dict[str, Any]
REPORTS = {"entries", "readings"}  # sections of a document
SHORTEST_QUOTE = 20  # characters; a shorter text, such as “none”, may occur in a note by chance


def masked_note(note: Row, notices: dict[str, str]) -> Row:
    """A note is prefilled from a report, and may have been added to. ``notices``: by the withheld text."""
    masked = dict(note)
    for name in ("reason", "corrective_action"):
        for text in sorted(notices, key=len, reverse=True):
            if text == masked[name] or len(text) >= SHORTEST_QUOTE:
                masked[name] = masked[name].replace(text, notices[text])
    return masked


def masked_like(old: Row, new: Row) -> Row:
    """A copy of the earlier document, without the notes' words that the later one withholds."""
    masked = dict(old)
    notices: dict[str, str] = {}
    for section in old.keys() & REPORTS:
        later = {row["key"]: row for row in new.get(section, [])}
        for row in old[section]:
            if notice := later.get(row["key"], {}).get("withheld"):
                notices |= {row[name]: notice["fa"] for name in ("obstacle", "corrective_action") if row.get(name)}
    if notices:
        masked["notes"] = [masked_note(note, notices) for note in old["notes"]]
    return masked


def without_private_captions(*documents: Row) -> list[Row]:
    """Return copies without the caption of any file that is private or withheld in one of them.

    A document does not say whether a caption was typed, and an earlier one may have the file's name in its place.
    """
    copies = [one | {name: deepcopy(one[name]) for name in one.keys() & REPORTS} for one in documents]
    reports = [row for one in copies for name in REPORTS for row in one.get(name, [])]
    files = [file for row in reports for file in row.get("evidence", [])]
    private = {file["sha256"] for file in files if not file["is_public"]}
    for file in files:
        if file["sha256"] in private:
            file["caption"] = ""
    return copies

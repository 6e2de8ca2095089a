"""Keep withheld words out of a later version's notes and out of its list of changes."""

from typing import Any

Row = dict[str, Any]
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
    """A copy of the earlier document, without the notes' words and the captions that the later one withholds."""
    masked = dict(old)
    notices: dict[str, str] = {}
    for section in old.keys() & {"entries", "readings"}:
        later = {row["key"]: row for row in new.get(section, [])}
        masked[section] = [masked_captions(row, later.get(row["key"], {})) for row in old[section]]
        for row in old[section]:
            if notice := later.get(row["key"], {}).get("withheld"):
                notices |= {row[name]: notice["fa"] for name in ("obstacle", "corrective_action") if row.get(name)}
    if notices:
        masked["notes"] = [masked_note(note, notices) for note in old["notes"]]
    return masked


def masked_captions(report: Row, later: Row) -> Row:
    hashes = {file["sha256"] for file in later.get("evidence", []) if file.get("withheld")}
    if not hashes:
        return report
    files = [file | {"caption": ""} if file["sha256"] in hashes else file for file in report["evidence"]]
    return report | {"evidence": files}

"""The filter menus of a public list, as links that need no JavaScript."""

from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlencode

MIN_ROWS = 10
Menu = tuple[str, Any, Mapping[str, Any]]  # parameter, title, labels by value


def filter_context(
    menus: Sequence[Menu], chosen: Mapping[str, str], count: int, *, hidden: Sequence[Menu] = ()
) -> dict[str, Any]:
    """The context of ``layouts/list.html``. A short list has no menus unless it is filtered.

    ``hidden`` filters have no menu: they are reached by a link, and can only be removed.
    """

    def toggled(name: str, value: str) -> str:
        others = {key: kept for key, kept in chosen.items() if key != name}
        return "?" + urlencode(others if chosen.get(name) == value else others | {name: value})

    def option(name: str, value: str) -> dict[str, Any]:
        label = labels.get(name, {}).get(value, value)
        return {"words": label, "url": toggled(name, value), "is_chosen": chosen.get(name) == value}

    labels = {name: values for name, _title, values in (*menus, *hidden)}
    return {
        "filters": [
            {"title": title, "is_chosen": name in chosen, "options": [option(name, value) for value in values]}
            for name, title, values in menus
            if values and (chosen or count >= MIN_ROWS)
        ],
        "active": [option(name, value) for name, value in chosen.items()],
        "text": chosen.get("q", ""),
        "kept": [(name, value) for name, value in chosen.items() if name != "q"],
        "query": urlencode(chosen),
        "is_filtered": bool(chosen),
    }

"""What the apps above add to a member's page in the admin. They register in ``AppConfig.ready()``.

Every provider is called as ``provider(firm, user)`` and checks the user's permissions itself.

- ``figures.register(order, provider)``: a ``Figure`` or None.
- ``actions.register(order, provider)``: an ``Action`` or None.
- ``cards.register(order, provider)``: ``{"template": …, "context": {…}}`` or None; the template reads ``card``.
- ``timeline.register(order, provider)``: a list of ``Entry``.
"""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from council.registries.panels import Panels


@dataclass(frozen=True)
class Figure:
    title: Any
    value: Any
    unit: Any = ""
    note: Any = ""


@dataclass(frozen=True)
class Action:
    """With an ``icon`` it is a button beside the heading; without one, a line of the menu."""

    label: Any
    url: str
    icon: str = ""
    is_default: bool = False
    is_destructive: bool = False


@dataclass(frozen=True)
class Kind:
    """One filter of the timeline, which is offered if the member has such an entry. ``tone``: "", "ok" or "run"."""

    key: str
    label: Any
    icon: str = "flag"
    tone: str = ""


@dataclass(frozen=True)
class Entry:
    kind: Kind
    day: dt.date
    title: Any
    detail: Any = ""
    url: str = ""
    remark: Any = ""
    remark_note: Any = ""


figures = Panels()
actions = Panels()
cards = Panels()
timeline = Panels()

"""How often strangers may try at the doors of the ideas' room."""

from accounts.views.guards.throttle import STRANGERS, Throttle, too_many

__all__ = ["may", "too_many"]

may = Throttle("ideas", dict(STRANGERS)).may

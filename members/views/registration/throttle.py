"""How often strangers may try at the doors of the firms' room."""

from accounts.views.guards.throttle import STRANGERS, Throttle, too_many

__all__ = ["may", "too_many"]

may = Throttle("members", dict(STRANGERS)).may

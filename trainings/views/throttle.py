"""How often strangers may try at the doors of the courses' room."""

from accounts.views.guards.throttle import STRANGERS, Throttle, too_many

__all__ = ["may", "too_many"]

may = Throttle("trainings", STRANGERS | {"certificate": STRANGERS["guess"]}).may

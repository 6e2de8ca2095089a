"""What elections and ballots register with the rest of the portal."""

from council import data_checks, redating, subjects
from council.elections import describe_elections
from council.services.elections import follow_date, move_elections
from filing.data_checks import register as register_check


def register() -> None:
    """Called in ``AppConfig.ready()``."""
    subjects.register("elections", describe=describe_elections, move=move_elections, order=90)
    redating.register("seats", follow_date)
    for check in data_checks.CHECKS:
        register_check(check)

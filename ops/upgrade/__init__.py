"""From one release to the next by one command (docs/upgrading.md)."""


class UpgradeError(Exception):
    """Why the upgrade did not go on, how the portal stands now, and what to do."""

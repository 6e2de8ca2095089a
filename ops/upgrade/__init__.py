"""Upgrade to a new release with one command (docs/upgrading.md)."""


class UpgradeError(Exception):
    """Why the upgrade did not go on, how the portal stands now, and what to do."""

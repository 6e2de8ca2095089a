"""Upgrade to a new release with one command (docs/upgrading.md)."""


class UpgradeError(Exception):
    """A failed upgrade. The message gives the cause, the portal's state and what to do."""

"""The setup wizard, ``manage.py setup``: from an empty folder to a portal with its administrator and its cluster.

``wizard`` runs the ``steps``, which ask their ``questions`` through ``prompts``. ``database``, ``mail``, ``sms`` and
``backup_copy`` test the answers, ``backup_key`` has a key written down, ``settings_file`` saves them all, and
``finish`` continues with the new settings. ``lost_settings`` first looks for missing ones in a backup.
"""


class Problem(Exception):  # noqa: N818  (an answer of the world outside, not a fault)
    """A test of the answers failed. The message gives translated advice."""


class Stop(Exception):  # noqa: N818  (somebody wants it)
    """The setup ends here; ``code`` is its exit status."""

    def __init__(self, text: str, code: int) -> None:
        super().__init__(text)
        self.code = code


WRONG_ANSWER = 2
NOT_WORKING = 3
NOT_FINISHED = 4
INTERRUPTED = 130

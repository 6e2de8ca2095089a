"""``manage.py setup``: from a folder without settings to a portal with its administrator and its cluster.

``start`` lets Django begin without an ``.env``; ``talk`` asks, ``readers`` understand, ``steps`` put the questions in
their order, ``way`` the steps; ``database``, ``mail`` and ``sms`` try what was answered by using it; ``settings_file``
writes it down; ``finish`` works under the new settings.
"""


class Problem(Exception):  # noqa: N818  (an answer of the world outside, not a fault)
    """What does not work with these answers, and what to do, in the reader's language."""


class Stop(Exception):  # noqa: N818  (somebody wants it)
    """The setup ends here; ``code`` is its exit status."""

    def __init__(self, text: str, code: int) -> None:
        super().__init__(text)
        self.code = code


WRONG_ANSWER, NOT_WORKING, NOT_FINISHED, INTERRUPTED = 2, 3, 4, 130

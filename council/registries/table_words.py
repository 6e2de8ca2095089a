"""Registry of report texts for meetings, supplied by higher apps: this app knows no plans or figures."""

from collections.abc import Callable

from council.models import Meeting

Writer = Callable[[Meeting], str]
_writers: list[Writer] = []


def register(writer: Writer) -> None:
    """``writer(meeting)`` gives Persian sentences for the agenda item that reports. Called in ``AppConfig.ready()``."""
    _writers.append(writer)


def report_words(meeting: Meeting) -> str:
    return "\n".join(filter(None, (writer(meeting) for writer in _writers)))

"""What rooms above this one say of a year on its pages."""

_rooms = []
_files = []
_reasons = []


def register(notice):
    """``notice(year, words)`` reads what its room counted of a year of ``read_years(counted=True)``.

    It gives None, or a dict: ``template`` for the downloads of the year's page, ``url``, and what the
    template needs. With ``pdf`` and ``published_on`` it is the year's final report, which the page offers on top.
    Called in ``AppConfig.ready()``.
    """
    _rooms.append(notice)


def notices_of(year, words):
    return [found for notice in _rooms if (found := notice(year, words)) is not None]


def register_files(files):
    """``files(year, day, words)``: what a room makes of the year as it stands on the day that its page shows.

    It gives a list as ``includes/downloads.html`` shows it. Called in ``AppConfig.ready()``.
    """
    _files.append(files)


def files_of_day(year, day, words):
    return [file for files in _files for file in files(year, day, words)]


def register_reasons(reasons):
    """``reasons(year, day)``: why plans are late, as a published report says. Called in ``AppConfig.ready()``.

    It gives dicts by plan number: ``reason``, ``corrective_action``, and the report's ``url`` and ``as_of``.
    """
    _reasons.append(reasons)


def published_reasons(year, day):
    return {number: reason for reasons in _reasons for number, reason in reasons(year, day).items()}


def workbooks_of_day(year, day, words):
    """Those with every table of the year, which stand beside the CSV of one."""
    return [file for file in files_of_day(year, day, words) if file["format"] == "XLSX"]

"""What the portal serves as XML, as the tests read it."""

from xml.etree import ElementTree as ET

from icalendar import Calendar


def root_of(response):
    """The root of a feed or a picture that the portal itself made."""
    return ET.fromstring(response.content)  # noqa: S314  (our own words, no stranger's)


def events(client, path):
    response = client.get(path)
    assert response.headers["Content-Type"] == "text/calendar; charset=utf-8"
    return Calendar.from_ical(response.content).walk("VEVENT")

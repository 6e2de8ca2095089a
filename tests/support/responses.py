"""Reading a response of the test client."""

from django.contrib.messages import get_messages

from tests.reports.shown import shown


def shown_messages(response):
    return [str(message) for message in response.context["messages"]]


def queued_messages(response):
    return [str(message) for message in get_messages(response.wsgi_request)]


def compact_html(response):
    return " ".join(response.text.split())


def error_summary(response):
    return shown(response).one("div", id="errors").text

"""Opening the admin's pages about members as a person would, in English."""

from django.urls import reverse
from django.utils import translation

from post.models import Message
from tests.simulation.browser import Browser


def browser_of(user):
    return Browser(user, before_request=lambda: None)


def url(name, *args):
    with translation.override("en"):
        return reverse(name, args=args)


def page_of(browser, firm, **query):
    return browser.open(url("admin:members_firm_change", firm.pk), query)


def edit(browser, firm, **values):
    page = page_of(browser, firm).form("row_version").submit(values)
    firm.refresh_from_db()
    return page


def acts_of(firm):
    return list(firm.reviews.values_list("act", flat=True))


def messages_of(kind="members.review"):
    return list(Message.objects.filter(kind_name=kind).order_by("pk").values_list("to", "body"))

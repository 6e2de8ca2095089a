"""Reading “Coming up” and “Recent activity” as a person does."""

import datetime as dt

from django.contrib.auth.models import Permission
from django.test import Client

from persian.jalali import today
from tests.reports.shown import shown
from tests.support import build

COMING_UP = "/en/admin/coming-up/"
RECENT = "/en/admin/recent-activity/"
CARDS = "/en/admin/dashboard-cards/"


def in_days(count):
    return today() + dt.timedelta(days=count)


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def clerk_with(*permissions):
    """Somebody with a role that an administrator defined."""
    user = build.user(is_staff=True)
    for permission in permissions:
        app, codename = permission.split(".")
        user.user_permissions.add(Permission.objects.get(content_type__app_label=app, codename=codename))
    return user


def events_in(response):
    """The title and the line below it, for each row."""
    lists = shown(response).all("ol", class_="calendar-list")
    return [(row.one("a").text, row.one("small").text) for found in lists for row in found.all("div")]


def coming_up(user):
    return events_in(signed_in(user).get(COMING_UP))


def coming_kinds(user):
    return [detail.partition(" ·")[0] for _title, detail in coming_up(user)]


def lines_in(response):
    """The title and the count of each line. A meeting or decision has no count."""
    lines = []
    for found in shown(response).all("ul", class_="activity-list"):
        for row in found.all("li"):
            title = next(node for node in row.one("div").children if not isinstance(node, str))
            counts = row.all("span", class_="activity-count")
            lines.append((title.text, int(counts[0].text) if counts else None))
    return lines


def recent(user):
    return lines_in(signed_in(user).get(RECENT))


def recent_text(user):
    return shown(signed_in(user).get(RECENT)).one("main").text


def list_links(response):
    page = shown(response)
    lists = page.all("ol", class_="calendar-list") + page.all("ul", class_="activity-list")
    return {url for found in lists for _text, url in found.links()}

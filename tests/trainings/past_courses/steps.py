"""What the office does with a past course."""

import datetime as dt

from tests.dues.pages import open_page
from trainings.models import Enrolment
from trainings.services.enrolling import enrol_person

FIRST = dt.date(2024, 6, 1)
LAST = dt.date(2024, 6, 20)
FACTS = {"title": "Dyeing", "summary": "Natural dyes", "provider_new": "Trade school", "kind": "skill", "place": "Hall"}
FACTS |= {"first_day": FIRST, "last_day": LAST, "hours": 24, "fee": "500000"}


def add_form(user):
    listing = open_page(user, "admin:trainings_course_changelist")
    [link] = listing.tree.xpath("//a[normalize-space()='Record a past course']/@href")
    return listing.browser.open(link).form("title")


def admin(user, name, course, *args):
    return open_page(user, f"admin:trainings_course_{name}", course.pk, *args)


def enrol(course, by, name, firm=None):
    contact = f"{name.lower()}@example.org"
    return enrol_person(course=course, door=Enrolment.Door.STAFF, by=by, full_name=name, contact=contact, firm=firm)


def end(user, course):
    admin(user, "act", course, "end").form("without_attendance").submit({"without_attendance": "on"}).accepted()
    course.refresh_from_db()


def states(course):
    return list(course.enrolments.order_by("number").values_list("state", flat=True))

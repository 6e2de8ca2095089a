"""Saving the meeting's editor: at most 150 ms on the server with thirty agenda items, and twelve queries for its page.
A line of the quick box is answered within 300 ms, at a meeting of seven items and at one of thirty: the form is saved,
the line understood and written, and its item drawn again. The script of the page sends it beside what is typed next.

The whole form is sent, as the browser does; what changes is one box, then one box of every item. Times are the
processor's (this process, system calls included), from the request to the redirect, through the whole stack of
middleware: what a clock on the wall shows depends on who else uses the machine.
"""

import json
import os
import statistics
import sys
import time

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.contrib.auth import get_user_model
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext, setup_test_environment, teardown_test_environment
from django.urls import reverse
from django.utils.http import urlencode

from benchmarks.aims import report_aim
from benchmarks.served import load_sample
from council.admin.editor.cells import fingerprint
from council.models import ActionItem, AgendaItem, Attendance, Decision, Meeting, ProgramYear, Remark, Seat

ITEMS, ROUNDS, WARM_UP = 30, 11, 2
USUAL = 7  # items of a real meeting
BUDGET, QUERIES = 150, 12  # milliseconds, queries
LINE = 300  # milliseconds
AGENT = "facilitator@sample.example"


def measure_editor():
    """Print the measured figures; ends the run when a promise is broken."""
    setup_test_environment()  # the client then gives the context of a page
    meeting, client = full_meeting(), Client(SERVER_NAME="localhost")
    client.force_login(get_user_model().objects.get(email=AGENT))
    address = reverse("admin:council_meeting_board", args=[meeting.pk])
    with CaptureQueriesContext(connection) as captured:
        boxes = len(client.get(address).context["board"].cells)
    page = len(captured)
    one = saving(client, address, lambda names: names[:1])
    every = saving(client, address, lambda names: names)
    print(f"meeting editor, {ITEMS} agenda items, {boxes} boxes, {connection.vendor}: median of {ROUNDS} saves")
    print(f"  page     {page} queries  (aim {QUERIES})")
    print(f"  one box  {one:6.1f} ms CPU  (aim {BUDGET})")
    print(f"  {ITEMS} boxes {every:6.1f} ms CPU  (aim {BUDGET})")
    line, long_line = capturing(client, full_meeting(USUAL)), capturing(client, meeting)
    print(f"  a line   {line:6.1f} ms CPU with {USUAL} items, {long_line:.1f} ms with {ITEMS}  (aim {LINE})")
    report_aim("opening the editor", page, QUERIES, " queries")
    report_aim("saving", max(one, every), BUDGET, " ms")
    report_aim("quick entry", max(line, long_line), LINE, " ms")


def full_meeting(items=ITEMS):
    """A held meeting: everybody there, and under each item a remark, a proposal and an action item."""
    year = ProgramYear.objects.order_by("year").last()
    number = 1 + max(year.meetings.values_list("number", flat=True), default=0)
    meeting = Meeting.objects.create(year=year, number=number, held_on=year.start, state=Meeting.State.HELD)
    seats = list(Seat.objects.in_force(meeting.held_on).filter(alternate_for=None).select_related("institution"))
    Attendance.objects.bulk_create(Attendance(meeting=meeting, seat=seat) for seat in seats)
    speaker = next(seat.institution for seat in seats if seat.institution)
    for order in range(1, items + 1):
        item = AgendaItem.objects.create(
            meeting=meeting, order=order, kind="decision", title=f"بند {order}", text="متن"
        )
        Remark.objects.create(agenda_item=item, institution=speaker, text="نظر")
        Decision.objects.create(agenda_item=item, text="پیشنهاد", by_consensus=True)
        ActionItem.objects.create(meeting=meeting, agenda_item=item, number=order, text="پیگیری", seat=seats[0])
    return meeting


def saving(client, address, choose):
    """The median of so many saves of the whole form, in ms; each changes the chosen texts of the items."""
    context = client.get(address).context
    form = {cell.name: cell.shown for cell in context["board"].cells} | {"act": "save"}
    base = json.loads(context["base"])
    texts = [name for name in form if name.startswith("item-") and name.endswith("-text") and "-act-" not in name]
    times = [save(client, address, form, base, choose(texts), number) for number in range(WARM_UP + ROUNDS)]
    return statistics.median(times[WARM_UP:])


def save(client, address, form, base, names, number):
    """One save; ``form`` and ``base`` then are what the next page would show."""
    form |= {name: f"متن {number} از {name}" for name in names}
    body = urlencode(form | {"base": json.dumps(base)})
    start = time.process_time()
    response = client.post(address, body, content_type="application/x-www-form-urlencoded")
    spent = time.process_time() - start
    if response.status_code != 302:
        sys.exit(f"{address} answered {response.status_code}.")
    base |= {name: fingerprint(form[name]) for name in names}
    return spent * 1000


def capturing(client, meeting):
    """The median of so many lines, in ms, each sent with the whole form as the page's script does.

    While it is timed nobody listens to the templates, as the test environment does for the context of a page.
    """
    times, who = [], client.session["_auth_user_id"]
    address, target = (reverse(f"admin:council_meeting_{name}", args=[meeting.pk]) for name in ("board", "line"))
    for number in range(WARM_UP + ROUNDS):
        context = client.get(address).context
        form = {cell.name: cell.shown for cell in context["board"].cells} | {"base": context["base"], "who": who}
        line = {"c-text": f"نکته {number} از گفت‌وگو", "c-item": meeting.agenda.first().pk, "sent": f"line{number}"}
        body = urlencode(form | line)
        teardown_test_environment()
        start = time.process_time()
        response = client.post(target, body, content_type="application/x-www-form-urlencoded")
        times.append((time.process_time() - start) * 1000)
        setup_test_environment()
        if response.status_code != 200:
            sys.exit(f"{target} did not take the line.")
    return statistics.median(times[WARM_UP:])


if __name__ == "__main__":
    load_sample()
    measure_editor()

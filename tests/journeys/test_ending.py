"""A lone clerk who started in the third year ends the programme, by links and buttons alone and with no refusal."""

import re
from urllib.parse import urljoin, urlsplit

import pytest
from django.contrib.auth.models import Group
from django.test import Client
from lxml import html

from accounts.domain import roles
from accounts.models import User
from council.models import Decision, Seat
from editions.models.closing import CRITERIA
from editions.services.verifying import faults
from handover.models import Criterion, HandoverClosing
from handover.services import assess
from members.models import Network
from persian.jalali import today
from post.tasks.clock import works
from tests.handover import build_handover
from tests.support import build
from tests.support.ending import morning
from tests.support.journeys import Clerk, Person, press
from tests.support.paper import scan

pytestmark = [pytest.mark.long, pytest.mark.django_db, pytest.mark.usefixtures("english", "no_messages")]
TRACK = "Guide to ending the programme"


class CountingClerk(Clerk):
    forms = 0

    def press(self, label, values=None):
        self.forms += 1
        super().press(label, values)


def public(path):
    return Person().open(f"/en/{path}").text


def start_third_year(clerk):
    clerk.follow("*Name the cluster*")
    clerk.press("Save", {"name": "Carpet Cluster", "province": "Fars", "stage": "running", "first_year": "1401"})
    clerk.follow("Seats and institutions", "Add seat")
    clerk.press("Save", {"person": "Chair", "role": "chair"})
    clerk.follow("Dashboard", "Set the quorum*")
    clerk.press("Save")
    clerk.follow("Dashboard", "*Add a plan*")
    clerk.press("Save", {"title": "Export fair"})
    clerk.follow("Dashboard", "Already approved on paper*")
    clerk.press("Record*", {"decided_on": today().isoformat(), "number": "12", "scan": scan()})


def finalise_report(clerk):
    clerk.follow("Dashboard", "Record progress")
    clerk.press("Save", {"a*-percent": "100", "a*-narrative": "It is done."})
    clerk.follow("Dashboard", "Close the year")
    clerk.press("Close the year")
    clerk.follow("Dashboard", "Prepare")
    clerk.press("Start")
    clerk.press("Finalise the annual report")
    for work in works().values():
        work()


@pytest.fixture
def clerk(time_machine):
    """After Nowruz, with the last annual report on the agenda of today's meeting."""
    time_machine.move_to(morning(1403, 2, 26))
    clerk = CountingClerk(User.objects.create_superuser("clerk@example.org", full_name="Clerk"))
    start_third_year(clerk)
    time_machine.move_to(morning(1404, 1, 16))
    finalise_report(clerk)
    clerk.forms = 0
    clerk.follow("Dashboard", "Propose to the council")
    assert "Extend" not in clerk.text
    clerk.follow("Add a meeting")
    clerk.press("Save", {"held_on": today().isoformat()})
    clerk.press("Propose to the council")
    return clerk


def hold_meeting(clerk):
    clerk.press("Mark as held")
    clerk.press("Mark the rest present")
    while "to decide" in clerk.text:
        clerk.press("Record as adopted", {"dec-*-mode": "c"})
    clerk.press("Finalise the minutes")
    clerk.press("Publish the minutes")


def publish_closing_report(clerk):
    clerk.follow("Dashboard", "Write the text")
    clerk.press("Save", dict.fromkeys(CRITERIA, "It went well.") | {"is_published": "on"})


def invite_successor(clerk):
    groups = [group.pk for group in Group.objects.filter(name__in=[roles.ADMINISTRATOR, roles.STAFF])]
    clerk.follow("Dashboard", "Users", "Add user")
    clerk.press("Save", {"full_name": "Successor", "email": "successor@example.org", "groups": groups})
    return copy_invitation(clerk)


def copy_invitation(clerk):
    if "/accounts/invitation/" not in clerk.page.source:
        clerk.press("*link*")
    return re.search(r"https?://[^/\s]+(/[^\s\"<]*invitation/[^\s\"<]+)", clerk.page.source)[1]


def approve_next_plan(clerk):
    clerk.follow("Dashboard", "Plan the year 1404*", "New plan*")
    clerk.press("Save", {"title": "Online shop"})
    clerk.press("Save")
    clerk.press("Propose to the council")
    clerk.press("Propose", {"held_on": today().isoformat()})
    hold_meeting(clerk)


def test_office_hands_over(clerk):
    clerk.follow("Dashboard", "Switch on “Handover”")
    clerk.press("Save", {"handover": "on"})
    clerk.follow("Dashboard", "Propose the sign-off")
    clerk.press("Propose the sign-off", {"exception": "No criteria or tasks were agreed."})
    hold_meeting(clerk)
    publish_closing_report(clerk)
    invitation = invite_successor(clerk)
    assert clerk.forms <= 15
    clerk.follow("Dashboard")
    assert "The successor has not signed in yet." in clerk.text

    form = Person().open(invitation).forms[-1]
    form.submit({name: build.PASSWORD for name in form.names if "password" in name}).accepted()
    successor = Clerk(User.objects.get(full_name="Successor"))
    assert TRACK not in successor.text
    successor.follow("Users", "Clerk")
    successor.press("Save", {"is_active": None})
    approve_next_plan(successor)

    assert not User.objects.get(full_name="Clerk").is_active
    assert "Year 3 of the 3-year cluster programme" in public("progress/1403/")
    assert "One of the network’s own years." in public("progress/1404/")
    assert "Online shop" in public("progress/1404/")
    assert list(faults()) == []


def hand_over_task(clerk):
    clerk.follow("Dashboard", "Handover", "Add a task", "Add a network")
    clerk.press("Save", {"name": "Carpet Network", "kind": "inclusive", "legal_form": "association"})
    clerk.page = clerk.page.browser.open("/en/admin/")  # the pop-up has closed
    clerk.follow("Handover", "Add a task")
    task = {"title": "Keep the accounts", "due_on": today().isoformat()}
    clerk.press("Save", task | {"holder_seat": Seat.objects.get().pk, "receiver": Network.objects.get().pk})
    clerk.follow("Start working jointly*")
    clerk.press("Start working jointly")
    clerk.follow("Hand over *")
    clerk.press("Hand over")
    assert "An officer of the network must sign in and accept this task." in clerk.text


def accept_task_as_new_officer(clerk):
    clerk.follow("Users", "Add user")
    clerk.press("Save", {"full_name": "Officer", "email": "officer@example.org"})
    invitation = copy_invitation(clerk)
    clerk.follow("Handover", "Officers", "Add network officer")
    office = {
        "network": Network.objects.get().pk,
        "person": "officer@example.org",
        "full_name": "Officer",
        "valid_from": today().isoformat(),
    }
    clerk.press("Save", office)

    page = Person().open(invitation).forms[-1].submit().accepted()
    page = press(page, "Save password", {"password*": build.PASSWORD})
    [respond] = page.tree.xpath("//main//a[contains(., 'Respond')]/@href")
    press(page.browser.open(respond), "Accept*")


def meet_default_criteria(clerk):
    """Each at its neighbours' pass score of 3; only the records need full marks."""
    clerk.follow("Handover", "Add the default criteria")
    clerk.press("Add the default criteria")
    clerk.follow("Assess")
    records = Criterion.objects.get(key="records-and-accounts")
    clerk.press("Review before recording", {"*-score": "3", "*-note": "Seen.", f"*[!0-9]{records.pk}-score": "4"})
    clerk.press("Record scores")
    clerk.follow("Handover", "Record confirmation")
    criteria = list(Criterion.objects.values_list("pk", flat=True))
    clerk.press("Mark as confirmed", {"decision": Decision.objects.adopted().get().pk, "criteria": criteria})


def test_office_hands_over_without_an_exception(clerk):
    clerk.follow("Dashboard", "Switch on “Handover”")
    clerk.press("Save", {"handover": "on"})
    hand_over_task(clerk)
    accept_task_as_new_officer(clerk)
    meet_default_criteria(clerk)
    clerk.follow("Dashboard", "Propose the sign-off")
    clerk.press("Propose the sign-off")
    hold_meeting(clerk)
    publish_closing_report(clerk)

    page = public("handover/")
    assert HandoverClosing.objects.get(state="closed").exception == ""
    assert "7 of 7 required criteria met" in page
    assert "1 of 1 tasks accepted" in page
    assert "Closing report (PDF)" in page


def crawl(*paths):
    """The HTML pages that a visitor reaches by links without a query, by path."""
    client, waiting, seen, pages = Client(), set(paths), set(), {}
    while waiting:
        seen.add(path := waiting.pop())
        response = client.get(path, follow=True)
        if response.streaming:
            b"".join(response.streaming_content)
        elif response["Content-Type"].startswith("text/html"):
            pages[path] = response.text
            links = [urlsplit(urljoin(path, href)) for href in html.fromstring(response.text).xpath("//a/@href")]
            waiting |= {link.path for link in links if not (link.scheme or link.netloc or link.query)} - seen
    return pages


def test_no_public_page_credits_a_supervisor_who_never_existed(clerk, client):
    clerk.follow("Dashboard", "Switch on “Handover”")
    clerk.press("Save", dict.fromkeys(clerk.page.tree.xpath("//main//input[@type='checkbox']/@name"), "on"))
    assess(criterion=build_handover.criterion(), as_of=today(), score=3, note="Seen.", by=User.objects.get())
    clerk.follow("Dashboard", "Propose the sign-off")
    clerk.press("Propose the sign-off", {"exception": "No tasks were agreed."})
    hold_meeting(clerk)
    publish_closing_report(clerk)
    approve_next_plan(clerk)

    unlinked = [f"{prefix}/{name}/" for prefix in ("", "/en") for name in ("market", "ideas", "jobs")]
    pages = crawl("/", "/en/", *unlinked)
    pages["openapi"] = str(client.get("/api/v1/openapi.json").json())

    assert "Includes the secretariat’s own scores" in pages["/en/handover/"]
    assert "خودارزیابی دبیرخانه" in pages["/handover/"]
    claim = re.compile("supervisor|inspector|ناظر|بازرس|portal account", re.IGNORECASE)
    assert [(path, line) for path, text in pages.items() for line in text.splitlines() if claim.search(line)] == []


def test_office_extends(clerk):
    hold_meeting(clerk)
    clerk.follow("Plans", "*After the programme", "Change the programme’s length")
    clerk.press("Save", {"years": "4"})
    approve_next_plan(clerk)
    clerk.follow("Dashboard")

    assert TRACK not in clerk.text
    assert "Year 4 of the 4-year cluster programme" in public("progress/1404/")


def test_office_never_hands_over(clerk, time_machine):
    hold_meeting(clerk)
    publish_closing_report(clerk)
    clerk.follow("Dashboard")
    assert "Edit the text" not in clerk.text
    clerk.press("Hide these steps for everyone")
    time_machine.move_to(morning(1406, 3, 1))
    clerk.follow("Meetings", "Add meeting")
    clerk.press("Save", {"held_on": today().isoformat()})
    clerk.follow("Dashboard")

    assert TRACK not in clerk.text
    assert "Plan the year" not in clerk.text
    assert "Year 3 of the 3-year cluster programme" in public("progress/1403/")
    assert public("progress/").count("After the programme") == 2

"""A handicraft cluster goes from an empty portal to a published annual report. No member has an email address."""

import pytest
from django.test import Client

from accounts.models import User
from editions.models import YearEdition
from editions.services.freezing_jobs import run_waiting
from members.models import Firm
from persian.jalali import today, year_of
from post.models import Message
from post.tasks import leases
from tests.browser import test_first_hour as first_hour
from tests.cluster_portal.test_brand import IMAGE
from tests.support.images import image
from tests.support.newcomer import Newcomer

pytestmark = pytest.mark.release
WEAVERS = {"Golnar Ahmadi": "09130000001", "Zivar Karimi": "09130000002", "Rahim Moradi": "09130000003"}
ACCENT = "#9a2b35"


def describe_the_cluster(owner):
    owner.press("Name the cluster")
    owner.write("#id_name", "Kilim Cluster")
    owner.write("#id_province", "Fars")
    owner.tick("#id_allows_producers")
    owner.write("#id_accent", ACCENT)
    owner.page.set_input_files(
        "#id_logo_upload", {"name": "logo.png", "mimeType": "image/png", "buffer": image().read()}
    )
    owner.save()
    owner.later("Add your sectors")
    owner.write("#id_name", "Weaving")
    owner.save()


def add_the_weavers(owner):
    owner.dashboard("Add a member")
    for place, (name, mobile) in enumerate(WEAVERS.items(), 1):
        owner.write("#id_name", name)
        owner.write("#id_contact_phone", mobile)
        owner.tick("label:has([name=channel][value=paper])")
        owner.save(is_last=place == len(WEAVERS))


def finalise_the_report(facilitator):
    facilitator.press("Reports", "#nav-sidebar")
    facilitator.tick(".row-actions summary")
    facilitator.press("Prepare the annual report now")
    facilitator.press("Start", "main")
    for box in facilitator.page.locator("#notes :is([name$=-reason], [name$=-corrective_action])").all():
        box.fill("The wool arrived late.")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(leases, "LOOK_AGAIN", 3600)  # the page's own reload would abort the next navigation
        facilitator.press("Finalise the annual report")
    assert run_waiting() == 1


def publish_the_report(facilitator):
    facilitator.page.goto("/en/admin/council/meeting/add/")
    facilitator.write("#id_held_on", today().isoformat())
    facilitator.write("#id_starts_at", "16:00")
    facilitator.write("#id_place", "Crafts House")
    facilitator.save()
    for line, shown in (("item: Annual report", "[name$=-title]"), ("decision: Publish the report.", ".proposal")):
        facilitator.write("#c-text", line)
        facilitator.page.keyboard.press("Enter")
        facilitator.page.wait_for_selector(shown, state="attached")
    facilitator.tick("details.ties > summary")
    facilitator.press("Publication of an annual report")
    facilitator.page.select_option("[name=edition]", index=1)
    facilitator.press("Link the report to this decision")
    for step in ("Call the meeting", "Mark as held", "Mark the rest present"):
        facilitator.press(step)
    facilitator.tick(".proposal label:has-text('consensus')")
    facilitator.press("Record as adopted")


def test_a_cluster_of_weavers_publishes_its_annual_report(visit):
    browser = visit(language="en-GB")
    browser.sign_in(Client(), User.objects.create_superuser("owner@example.org", full_name="Sara Karimi"))
    browser.page.goto("/en/admin/")
    owner = Newcomer(browser.page)

    describe_the_cluster(owner)
    first_hour.seat_the_council(owner)
    first_hour.invite_colleagues(owner)
    add_the_weavers(owner)
    facilitator = first_hour.accept_the_invitation(visit, "reza@example.org")
    first_hour.draft_the_plans(facilitator)
    first_hour.hold_the_meeting(facilitator)
    first_hour.start_the_year_and_report(facilitator)
    first_hour.verify(first_hour.accept_the_invitation(visit, "nasrin@example.org"))
    finalise_the_report(facilitator)
    publish_the_report(facilitator)

    visitor, report = visit(language="en-GB").page, f"/en/progress/{year_of(today())}/editions/1/"
    visitor.goto("/en/members/")
    assert [name for name in WEAVERS if name in visitor.inner_text("main")] == list(WEAVERS)
    visitor.goto(report)
    assert YearEdition.objects.get().state == "published"
    assert "Joint purchasing" in visitor.inner_text("main")
    assert visitor.evaluate("getComputedStyle(document.body).getPropertyValue('--karun')") == ACCENT
    assert visitor.locator("header .brand img").evaluate("logo => logo.naturalWidth") > 0
    assert visitor.locator("a[href*='/market/'], a[href*='/ideas/']").count() == 0
    assert IMAGE.search(visitor.context.request.get(f"{report}report.pdf").body())
    assert set(Firm.objects.values_list("contact_email", flat=True)) == {""}
    texted = set(Message.objects.filter(channel="sms").values_list("to", flat=True))
    assert texted >= {f"+98{mobile[1:]}" for mobile in WEAVERS.values()}

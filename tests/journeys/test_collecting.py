"""One clerk without mail collects a month's progress from the leads, by the links and buttons of each page."""

import pytest

from accounts.models import User
from actionplans.models import IndicatorReading, ProgressEntry
from filing.models import ImportBatch
from tests.support import build
from tests.support.journeys import Clerk
from tests.support.monthly_round import build_round, send_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "no_messages")]


def test_six_leads_take_four_pages(time_machine):
    time_machine.move_to("2024-09-28T12:00+03:30")  # 7 Mehr 1403
    build.cluster()
    build_round(plans=9, leads=6)

    clerk = Clerk(User.objects.create_superuser("clerk@example.org", full_name="Clerk"))  # 1: the dashboard
    clerk.follow("Leads’ sheets")  # 2
    assert clerk.text.count(": Due") == 9
    links = clerk.page.tree.xpath("//a[normalize-space()='Their sheet']/@href")
    files = [send_back(clerk.page.browser.open(link).content, f"{place}.xlsx") for place, link in enumerate(links)]
    assert len(files) == 6
    clerk.press("Upload and check", {"file": files})  # 3: the preview
    clerk.press("Import")  # 4: the leads again

    assert clerk.text.count(": Awaiting verification") == 9
    assert ProgressEntry.objects.waiting().count() == 36
    assert IndicatorReading.objects.waiting().count() == 18
    assert ImportBatch.objects.count() == 1

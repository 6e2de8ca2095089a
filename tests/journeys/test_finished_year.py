"""From an empty portal to finished, verified years in public, with a file in a town council's own layout."""

import csv
import io
from collections import Counter

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from accounts.domain import roles
from accounts.models import User
from actionplans.models import ActionPlan, Activity, ProgressEntry
from tests.actionplans.build_desk import PDF
from tests.simulation.browser import Form
from tests.support.journeys import Person, press

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = [
    "Tier 0",
    "Tier 1",
    "Tier 2",
    "Item.Name",
    "Item.Status",
    "Item.Start",
    "Item.End",
    "Item.Progress",
    "Item.Type",
]
LONG_TITLE = "Repair the pavements: " + " / ".join(f"Harbour Street, block {number}" for number in range(12))
WORK = {
    "Line 1.1 Support local trade.": [("Open a help desk", "100%"), ("Open a help desk", "50%")],
    "Line 1.2 Train apprentices.": [("Find workshops", "100%")],
    "Line 2.1 Renew the streets.": [(LONG_TITLE, "75%"), ("Plant trees", ""), ("Add lamps", "25%"), ("Pave", "100%")],
}


def town_plan():
    """No dates or weights. The plans stand at 75, 100 and 50 percent, so the year stands at 75."""
    out = io.StringIO()
    writer = csv.writer(out)
    writer.writerow(HEADS)
    for plan, activities in WORK.items():
        for number, (title, progress) in enumerate(activities, 1):
            status = {"100%": "Finished", "": ""}.get(progress, "Under way")
            writer.writerow(
                [f"AXIS {plan[5]}. Town", plan, f"{number}. A promise.", title, status, "", "", progress, ""]
            )
    return out.getvalue().encode()


@pytest.fixture
def submitted(monkeypatch):
    """Count the forms that people submit, by address."""
    counts, submit = Counter(), Form.submit

    def counting(form, *args, **kwargs):
        counts[form.action] += 1
        return submit(form, *args, **kwargs)

    monkeypatch.setattr(Form, "submit", counting)
    return counts


def set_up():
    owner = Person(User.objects.create_superuser("owner@example.org", full_name="Owner"))
    owner.add("council_cluster", name="Harbour Cluster", province="Fars", stage="running", first_year="1401")
    return owner.invite("officer", roles.STAFF), owner.invite("engineer", roles.SUPERVISOR)


def upload(page, content):
    return press(page, "Upload and check", {"file": SimpleUploadedFile("plan.csv", content)})


def enter_year(staff, supervisor, year, content, matching=None):
    page = upload(staff.admin("actionplans_import", year), content)
    press(press(page, "Continue", matching) if matching else page, "Import")
    paper = {"decided_on": f"{year}/02/10", "number": f"{year}-7", "scan": SimpleUploadedFile("minutes.pdf", PDF)}
    staff.admin("earlier_decision", subject=year).form("scan").submit(paper).accepted()
    page = upload(staff.admin("actionplans_progress_import", year), content)
    (column,) = page.tree.xpath("//option[contains(., 'Progress:')]")
    page = press(page, "Continue", {column.getparent().name: column.get("value")})
    # Two activities have one title and no dates, so each row is asked about.
    first, second = page.tree.xpath("//select[@name='meaning-0']/option[contains(., 'help desk')]/@value")
    press(press(page, "Continue", {"meaning-0": first, "meaning-1": second}), "Import")
    (review,) = (link for link in supervisor.admin("actionplans_verify_desk").links if "/verify/imports/" in link)
    press(supervisor.open(review), "Verify selected as reported")
    press(staff.admin("actionplans_year_close", year), "Close the year")


def test_past_years_reach_the_public(submitted):
    people = set_up()
    not_needed = {f"column-0-{place}": "" for place in range(len(HEADS))}
    enter_year(*people, 1403, town_plan(), not_needed | {"column-0-1": "plan_title", "column-0-3": "activity"})
    assert submitted.total() == 15
    assert Counter(ActionPlan.objects.values_list("state", flat=True)) == {"completed": 1, "closed": 2}
    assert Activity.objects.count() == 7
    assert ProgressEntry.objects.verified().count() == 6
    assert LONG_TITLE in Person().open("/en/progress/1403/plans/3/").text

    submitted.clear()
    enter_year(*people, 1401, town_plan())
    assert submitted.total() == 9
    for year in (1401, 1403):
        assert "75.0%" in Person().open(f"/en/progress/{year}/").text

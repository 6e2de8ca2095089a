"""From an empty portal to a first verified figure on the public page: by links alone, counted, and never refused."""

from django.test import Client

from accounts.models import User
from council.models import Invitation
from persian.jalali import today
from tests.accounts.test_proof import link_sent_to
from tests.support.newcomer import Newcomer

MOST = 130
SECTORS = ["Weaving", "Dyeing", "Sales"]
INSTITUTIONS = {
    "Industrial Parks Company": "industrial parks company",
    "Governorate of Fars": "governorate",
    "Shiraz University": "university",
}
SEATS = [
    ("Sara Karimi", "chair", "Industrial Parks Company"),
    ("Reza Ahmadi", "secretary (facilitator)", None),
    ("Mina Amini", "support institution", "Governorate of Fars"),
    ("Ali Rezaei", "support institution", "Shiraz University"),
    ("Leila Moradi", "cluster stakeholder", None),
    ("Omid Naderi", "cluster stakeholder", None),
    ("Zahra Bagheri", "cluster stakeholder", None),
]
COLLEAGUES = [("Reza Ahmadi", "reza@example.org", "Facilitator"), ("Nasrin Jafari", "nasrin@example.org", "Technical")]
PLANS = ["Joint purchasing", "Design training", "Export fair"]


def describe_the_cluster(owner):
    owner.press("Name the cluster")
    owner.write("#id_name", "Fars Carpet Cluster")
    owner.write("#id_province", "Fars")
    owner.save()
    owner.later("Add your sectors")
    for name in SECTORS:
        owner.write("#id_name", name)
        owner.save()
        if name != SECTORS[-1]:
            owner.press("Add sector")


def seat_the_council(owner):
    owner.menu("Council", "Seats and institutions")
    owner.press("Institutions", ".tabs")
    owner.press("Add institution")
    for place, (name, kind) in enumerate(INSTITUTIONS.items(), 1):
        owner.write("#id_name", name)
        owner.choose("#id_kind", kind)
        owner.save(is_last=place == len(INSTITUTIONS))
    owner.press("Seats", ".tabs")
    owner.press("Add seat")
    for place, (person, role, institution) in enumerate(SEATS, 1):
        owner.write("#id_person", person)
        owner.choose("#id_role", role)
        if institution:
            owner.pick("institution", institution)
        owner.write("#id_mobile", f"0912000000{place}")
        owner.save(is_last=place == len(SEATS))
    owner.later("Set the quorum")
    owner.choose("#id_quorum", "at least two thirds")
    owner.save()


def invite_colleagues(owner):
    owner.later("Invite colleagues")
    for name, email, role in COLLEAGUES:
        if name != COLLEAGUES[0][0]:
            owner.press("Add user")
        owner.write("#id_full_name", name)
        owner.write("#id_email", email)
        owner.tick(f"label:has([name=groups]):has-text('{role}') >> nth=0")
        owner.save()


def accept_the_invitation(visit, email):
    person = Newcomer(visit(language="en-GB").page)
    person.page.goto(link_sent_to(email))
    person.count += 1
    person.press("Activate my account")
    return person


def draft_the_plans(facilitator):
    facilitator.press("Add a plan")
    for place, title in enumerate(PLANS, 1):
        facilitator.write("#plan-form [name$=title] >> nth=0", title)
        facilitator.save(is_last=place == len(PLANS))
    facilitator.save()  # the last plan's editor, which leads back to the year
    facilitator.press("Propose to the council")
    facilitator.write("#id_held_on", today().isoformat())
    facilitator.press("Propose", "main")


def hold_the_meeting(facilitator):
    facilitator.way("Hold a meeting")
    facilitator.press("Enter the start time and the place first")
    facilitator.write("#id_starts_at", "10:00")
    facilitator.write("#id_place", "Town hall")
    facilitator.press("Save", "main")
    for step in ("Call the meeting", "Mark as held", "Mark the rest present"):
        facilitator.press(step)
    facilitator.tick(".proposal label:has-text('consensus')")
    for step in ("Record as adopted", "Finalise the minutes", "Publish the minutes"):
        facilitator.press(step)


def start_the_year_and_report(facilitator):
    facilitator.way("Hold a meeting")
    facilitator.press("Approve the year")
    facilitator.dashboard("Record progress")
    facilitator.write("[name$=-percent] >> nth=0", "40")
    facilitator.write("[name$=-narrative] >> nth=0", "Twelve suppliers have been listed.")
    facilitator.press("Save", ".send")


def verify(supervisor):
    supervisor.press("Verification", "main")
    supervisor.tick("[name$=-decision][value=v]")
    supervisor.press("Review and record", ".send")
    supervisor.press("Record the decisions")


def test_a_new_cluster_reaches_its_first_verified_figure(visit, record_property):
    browser = visit(language="en-GB")
    browser.sign_in(Client(), User.objects.create_superuser("owner@example.org", full_name="Sara Karimi"))
    browser.page.goto("/en/admin/")
    owner = Newcomer(browser.page)

    describe_the_cluster(owner)
    seat_the_council(owner)
    invite_colleagues(owner)
    facilitator = accept_the_invitation(visit, "reza@example.org")
    draft_the_plans(facilitator)
    hold_the_meeting(facilitator)
    start_the_year_and_report(facilitator)
    supervisor = accept_the_invitation(visit, "nasrin@example.org")
    verify(supervisor)
    visitor = visit(language="en-GB").page
    visitor.goto("/en/")

    count = owner.count + facilitator.count + supervisor.count
    record_property("interactions", count)
    headline = " ".join(visitor.locator("#headline").inner_text().split())
    assert headline.startswith("13.3% of the work done")  # 40% of one of three equal plans
    assert headline.endswith("Covers 1 of 3 plans.")
    assert visitor.locator(".plan .st").all_inner_texts() == ["In progress", "No report yet", "No report yet"]
    visitor.goto("/en/progress/compare/")
    assert visitor.locator("tr:has-text('Decisions adopted') td").last.inner_text().strip() == "1"
    assert Invitation.objects.filter(message__channel="sms").count() == len(SEATS)
    assert count <= MOST

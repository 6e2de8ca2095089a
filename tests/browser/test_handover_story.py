"""The hand-over from end to end: assessed, passed on duty by duty, refused once for a missing must-have, decided."""

import pytest
from django.test import Client

from council.models import Meeting
from handover.models import Criterion, Duty, HandoverClosing
from tests.browser.buttons import adopt_by_consensus, press_first
from tests.council.build_council import ready
from tests.handover import build_handover as build_here
from tests.support import build

pytestmark = [pytest.mark.usefixtures("empty_cache"), pytest.mark.release]
OVERVIEW = "/admin/handover/overview/"
SCORECARD = "/handover/"


@pytest.fixture
def as_person(visit):
    """``as_person(user, width)``: that person's browser, without script: every step works so."""

    def open_browser(user=None, width=1280, **options):
        browser = visit(width, 1600, script=False, **options)
        if user:
            browser.sign_in(Client(), user)
        return browser

    return open_browser


def assess(page, criterion, score):
    page.goto("/admin/handover/criterion/assess/")
    page.fill("[name=as_of]", "۱۴۰۳/۰۲/۲۶")  # the day of the meeting: later scores do not count at its decision
    page.check(f"[name=c{criterion.pk}-score][value='{score}']", force=True)
    page.fill(f"#c{criterion.pk}-note", "سند ثبت دیده شد")
    press_first(page, ".primary[value=review]")
    press_first(page, "[value=confirm]")


def confirm(page, criterion, decision):
    page.goto("/admin/handover/criterion/confirm/")
    page.select_option("#id_decision", str(decision.pk))
    page.check(f"[name=criteria][value='{criterion.pk}']", force=True)
    press_first(page, "#content-main button.primary")


def adopt(page, decision):
    """The council's word as the secretary records it; gives what stands in the way, if anything does."""
    adopt_by_consensus(page, decision)
    return page.locator("#errors").inner_text().strip() if page.locator("#errors").count() else ""


def test_the_hand_over_reaches_its_decision_after_one_refusal(as_person, supervisor, facilitator, staff):
    build.cluster(handover_due_year=1403)
    must_have = build_here.criterion(text="شبکه فراگیر ثبت شده است")
    duty = build_here.duty(title_en="Secretariat")
    secretary = build_here.officer(duty.receiver).user
    decision = ready(text="اداره امور خوشه به شبکه فراگیر سپرده می‌شود.")
    watcher, desk = as_person(supervisor).page, as_person(facilitator)

    assess(watcher, must_have, 2)
    desk.page.goto(OVERVIEW)
    for step in ("انجام مشترک", "واگذاری"):
        press_first(desk.page, f".standing .btn:has-text('{step}')")
        press_first(desk.page, "main form button")
    network = as_person(secretary, 360).page
    network.goto("/handover/desk/")
    press_first(network, "button:has-text('پذیرش')")
    duty.refresh_from_db()
    assert (duty.state, duty.accepted_by) == (Duty.State.ACCEPTED, secretary)

    desk.page.goto(f"/admin/handover/handoverclosing/propose/{decision.pk}/")
    press_first(desk.page, "[name=act][value=propose]")
    desk.forgive("Failed to load resource")
    refusal = adopt(desk.page, decision)
    assert "تأیید نهایی واگذاری هنوز ممکن نیست" in refusal
    assert "«شبکه فراگیر ثبت شده است»: امتیاز فعلی ۲، امتیاز لازم ۳." in refusal
    assert "«شبکه فراگیر ثبت شده است»: شورا هنوز آن را تأیید نکرده است." in refusal
    assert HandoverClosing.objects.get().state == "proposed"

    assess(watcher, must_have, 4)
    confirm(as_person(staff).page, must_have, build.adopted_decision(decision.agenda_item, number="1403/01-09"))
    assert adopt(desk.page, decision) == ""
    assert HandoverClosing.objects.get().state == "closed"
    Meeting.objects.update(state=Meeting.State.PUBLISHED)
    stranger = as_person().page
    stranger.goto(SCORECARD)
    assert "در ۲۶ اردیبهشت ۱۴۰۳ واگذار شد" in stranger.inner_text("main")
    press_first(stranger, ".notice--done a")
    assert stranger.locator("#handover").count() == 1


def test_the_pages_pass_axe_and_stay_within_the_screen(look_over, cast):
    build.cluster(handover_due_year=1403)
    long = "معیاری با نامی بسیار بلند که در یک خط جا نمی‌گیرد و باید بشکند بی آنکه صفحه از پهنا بیرون بزند"
    row = build_here.criterion(score=2, text=long, text_en="A criterion " * 12)
    build_here.evidence(row.assessments.get())
    Criterion.objects.filter(pk=row.pk).update(threshold=None)
    build_here.criterion(score=3, must_have=False)
    duty = build_here.duty("transferred", title=long)
    build_here.duty("shadowing", receiver=duty.receiver, returned_because=long)
    build_here.officer(duty.receiver, cast["firm_a"])
    roles = (
        f"/admin/handover/roletransfer/pack/roles/?leaving={cast['facilitator'].email}&arriving={cast['firm_a'].email}"
    )
    pages = {
        "anonymous": [SCORECARD],
        "firm_a": ["/handover/desk/"],
        "supervisor": ["/admin/handover/criterion/assess/", f"/admin/handover/criterion/{row.pk}/change/"],
        "facilitator": [
            f"/admin/handover/handoverclosing/propose/{build.decision().pk}/",
        ],
        "staff": [OVERVIEW, "/admin/handover/criterion/confirm/"],
        "administrator": [f"{OVERVIEW}?show=finish", roles],
    }
    for role, paths in pages.items():
        look_over(*paths, user=cast[role], prepare=open_all_details)


def open_all_details(page):
    page.evaluate("document.querySelectorAll('main details').forEach(one => { one.open = true })")

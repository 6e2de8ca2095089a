"""Public pages in Chrome 90 and Firefox 115, and the admin's controls in Firefox: run `make old-browsers`."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from django.conf import settings
from django.urls import reverse

from tests.actionplans.build_desk import SHAHRIVAR_31, VERIFY, approved_plan
from tests.browser.old.firefox import firefox, look
from tests.reports.build_year import small_year
from tests.support import build
from tests.trainings import build_trainings
from trainings.domain.links import teacher_token

pytestmark = pytest.mark.release
ROOT = settings.BASE_DIR
CHROME = Path(os.environ.get("CHROME_90") or ROOT / ".run" / "chrome90" / "bin" / "python")
FIREFOX_115 = os.environ.get("FIREFOX_115") or ROOT / ".run" / "firefox115" / "bin" / "firefox"
FIREFOX = shutil.which(FIREFOX_115) or shutil.which("firefox-esr") or shutil.which("firefox")
HOW = "`make old-browsers` installs it."
PAGES = ["/", "/progress/1403/", "/progress/1403/plans/1/", "/council/decisions/", "/council/meetings/1403-01/",
         "/members/", "/members/register/", "/trainings/", "/search/?q=برنامه", "/accounts/login/"]  # fmt: skip
WIDTH, HEIGHT = 400, 800

# What makes a page better and is missed by nobody where it is not known; ``subgrid`` only lines up.
EXTRAS = {
    "accent-color", "content-visibility", "field-sizing", "font-display", "forced-color-adjust", "print-color-adjust",
    "src", "text-size-adjust", "-webkit-text-size-adjust", "text-wrap", "box-decoration-break", "contain",
}  # fmt: skip
SEEN = """(() => {
    const root = document.documentElement, sheets = [...document.querySelectorAll('link[rel=stylesheet]')]
    return JSON.stringify({
        title: document.querySelector('h1') ? document.querySelector('h1').innerText.trim() : '',
        wide: root.scrollWidth - root.clientWidth,
        styled: sheets.length > 0 && sheets.every(link => link.sheet && link.sheet.cssRules.length > 0),
        font: getComputedStyle(document.body).fontFamily,
        unknown: DECLARATIONS.filter(pair => !CSS.supports(pair[0], pair[1])),
    })
})()"""


def declarations():
    """(property, value, whether the rule says the property before) of all style sheets, but for what asks @supports."""
    found = set()
    for path in sorted((ROOT / "static" / "css").glob("*.css")):
        text = re.sub(r"\"[^\"]*\"", '"abcd"', re.sub(r"/\*.*?\*/", "", path.read_text(), flags=re.DOTALL))
        text = re.sub(r"@font-face \{[^}]*\}|@supports[^{]*\{(?:[^{}]*\{[^{}]*\})*[^{}]*\}", "", text)
        for block in re.findall(r"\{([^{}]*)\}", text):
            said = set()
            for line in filter(str.strip, block.split(";")):
                name, _colon, value = (part.strip() for part in line.partition(":"))
                found.add((name, value.removesuffix("!important").strip(), name in said))
                said.add(name)
    asked = [row for row in sorted(found) if row[0] not in EXTRAS and "subgrid" not in row[1]]
    return [list(row) for row in asked if not row[0].startswith("-") and not row[1].startswith(("-moz-", "-webkit-"))]


@pytest.fixture
def addresses(live_server, facilitator, supervisor):
    small_year(facilitator=facilitator, supervisor=supervisor, is_sample=True)
    return [live_server.url + path for path in PAGES]


def script():
    return SEEN.replace("DECLARATIONS", json.dumps(declarations()))


def faults(path, answer):
    """What is wrong with a page, in words."""
    seen = json.loads(answer)
    found = [f"does not know {name}: {value}" for name, value, has_plain in seen["unknown"] if not has_plain]
    found += ["has no title"] * (not seen["title"]) + ["has no style"] * (not seen["styled"])
    found += [f"sticks out by {seen['wide']} px"] * (seen["wide"] > 0)
    return [f"{path} {fault}" for fault in found]


def test_chrome_90_shows_the_pages(addresses):
    if not CHROME.exists():
        pytest.skip(f"There is no Chrome 90 here: {HOW}")
    asked = {"urls": addresses, "width": WIDTH, "height": HEIGHT, "script": script()}
    folder = Path(__file__).parent / "old"
    ended = subprocess.run(
        [str(CHROME), str(folder / "chrome.py")],
        input=json.dumps(asked) + "\n",
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert ended.returncode == 0, ended.stderr
    told = json.loads(ended.stdout.splitlines()[-1])
    found = [fault for path, one in zip(PAGES, told["answers"], strict=True) for fault in faults(path, one["answer"])]
    found += [line for one in told["answers"] for line in one["problems"] if "is deprecated" not in line]

    assert "Chrome/90." in told["agent"]
    assert found == []


@pytest.fixture(scope="module")
def running_firefox(tmp_path_factory):
    if FIREFOX is None:
        pytest.skip(f"There is no Firefox here: {HOW}")
    with firefox(FIREFOX, tmp_path_factory.mktemp("profile"), width=WIDTH, height=HEIGHT) as driver:
        yield driver


@pytest.fixture
def open_in_firefox(running_firefox, live_server, client, transactional_db):
    def open_page(path, user=None, width=WIDTH):
        running_firefox.call("SetWindowRect", width=width, height=HEIGHT)
        if user:
            client.force_login(user)
            running_firefox.call("Navigate", url=live_server.url + "/accounts/login/")
            running_firefox.call("AddCookie", cookie={"name": "sessionid", "value": client.cookies["sessionid"].value})
        running_firefox.call("Navigate", url=live_server.url + path)
        return running_firefox

    yield open_page
    running_firefox.call("DeleteAllCookies")
    running_firefox.call("Navigate", url="about:blank")


def marked(page):
    """The values of the segmented choices that look selected."""
    return page.run("""[...document.querySelectorAll('.seg input')]
        .filter(input => getComputedStyle(input.nextElementSibling).boxShadow !== 'none').map(input => input.value)""")


def test_firefox_shows_the_pages(running_firefox, addresses):
    running_firefox.call("SetWindowRect", width=WIDTH, height=HEIGHT)
    answers = [look(running_firefox, address, script()) for address in addresses]

    assert [fault for path, answer in zip(PAGES, answers, strict=True) for fault in faults(path, answer)] == []


def test_firefox_shows_the_teachers_mark(open_in_firefox):
    build.cluster()
    course = build_trainings.course("running", days=(0,), teacher_contact="teacher@sample.example")
    build_trainings.enrolment(course, build_trainings.learner("زهرا احمدی"))
    page = open_in_firefox(f"/trainings/teacher/{teacher_token(course)}/{course.sessions.get().pk}/", width=1280)
    assert marked(page) == []

    page.click(".seg [value=a]")
    page.wait_until("document.querySelector('[name^=was-]').value === 'a'")

    assert marked(page) == ["a"]
    assert page.run("document.querySelector('main').offsetWidth") > 600


def test_firefox_shows_the_verdict_and_its_fields(open_in_firefox, person_in):
    _plan, (activity,) = approved_plan("100")
    build.entry(activity, 70, as_of=SHAHRIVAR_31, by=person_in("facilitator"))
    page = open_in_firefox(reverse(VERIFY), person_in("supervisor"))

    for verdict, has_figure, has_reason in [("o", True, True), ("r", False, True), ("v", False, False)]:
        page.click(f".seg [value={verdict}]")
        assert marked(page) == [verdict]
        assert page.shows("[name$=-figure]") is has_figure
        assert page.shows("[name$=-reason]") is has_reason


def test_firefox_opens_the_plan_editors_details(open_in_firefox, person_in):
    plan = build.plan()
    build.activity(plan)
    page = open_in_firefox(reverse("admin:actionplans_edit", args=[plan.pk]), person_in("facilitator"))
    assert not page.shows("#activities .row-details")

    page.click("#activities .show-details")

    assert page.shows("#activities .row-details")


def test_firefox_asks_for_the_identifier_of_the_members_type(open_in_firefox, person_in):
    page = open_in_firefox(reverse("admin:members_firm_add"), person_in("staff"))

    page.click("[name=legal_kind] [value=guild]")

    assert page.shows("#id_licence_number")
    assert not page.shows("#id_national_id")


def test_firefox_hides_no_field_with_an_error(open_in_firefox, person_in):
    page = open_in_firefox(reverse("admin:members_firm_add"), person_in("staff"))
    page.run("document.querySelector('#id_national_id').value = '123'")
    page.click("[name=_save]")
    page.wait_until("document.readyState === 'complete' && document.querySelector('#errors')")

    page.click("[name=legal_kind] [value=guild]")

    assert page.shows("#id_national_id")


def test_firefox_opens_and_closes_the_narrow_menu(open_in_firefox, person_in):
    page = open_in_firefox(reverse("admin:index"), person_in("facilitator"))
    assert not page.shows("#nav-sidebar")

    page.click("#toggle-nav-sidebar")
    assert page.shows("#nav-sidebar")

    page.click("#close-nav-sidebar")
    assert not page.shows("#nav-sidebar")

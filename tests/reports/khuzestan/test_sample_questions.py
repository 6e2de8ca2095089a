"""What people ask of the sample of Khuzestan, and the page that answers it among the first three results."""

import pytest

from council.models import Attendance, Meeting
from search.indexing import refresh_entries
from search.models import Kind, PortalPage, SearchEntry
from search.rows import address_of
from search.sources import pages as pages_of_portal
from tests.conftest import taken_back
from trainings.models import Certificate

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("indexed"), pytest.mark.long, pytest.mark.release]
QUESTIONS = [
    ("بودجه", "budget", "/progress/1403/money/"),
    ("عضویت", "membership", "/members/register/"),
    ("استخدام", "jobs", "/jobs/"),
    ("دوره رایگان", "free course", "/trainings/"),
    ("دوره‌های رایگان", "free courses", "/trainings/"),
    ("تعمیر موبایل", "mobile repair", "/members/?capability=computer-repair"),
    ("مصوبه آخر", "latest decision", "/council/decisions/"),
    ("ثبت‌نام شرکت", "register a company", "/members/register/"),
    ("ثبت نام شرکت", "company registration", "/members/register/"),
    ("ستاد", "Setad", "/market/needs/"),
    ("سامانهٔ ستاد", "tender", "/market/needs/"),
    ("تماس", "phone number", "/contact/"),
    ("داده باز", "open data", "/open-data/"),
    ("واگذاری", "handover", "/handover/"),
    ("سخت افزار شبكه زيرساخت", "hardware networks", "/sections/2/"),
]


@pytest.fixture(scope="module")
def indexed(whole_sample, django_db_blocker):
    with django_db_blocker.unblock(), taken_back():
        refresh_entries()
        yield


def test_every_service_that_the_search_knows_is_there(client):
    assert SearchEntry.objects.filter(kind=Kind.PAGE).count() == PortalPage.objects.count()
    assert pages_of_portal().exists()
    for data in pages_of_portal().values_list("data", flat=True):
        answer = client.get(address_of(Kind.PAGE, data))
        assert answer.status_code == 200, data["slug"]


def first_three(client, text, prefix=""):
    page = client.get(f"{prefix}/search/", {"q": text})
    return [item["url"].removeprefix(prefix) for group in page.context["groups"] for item in group["items"]][:3]


@pytest.mark.engines
def test_each_question_finds_its_page_among_the_first_three_results(client, subtests):
    for persian, english, page in QUESTIONS:
        with subtests.test(asked=persian):
            assert page in first_three(client, persian)
        with subtests.test(asked=english):
            assert page in first_three(client, english, "/en")


def test_a_kind_of_firm_in_a_town_finds_such_firms(client):
    asked = [("", "شرکت نرم‌افزاری اهواز"), ("", "شركت نرم افزاري اهواز"), ("/en", "software company Ahvaz")]
    for prefix, text in asked:
        pages = first_three(client, text, prefix)
        assert pages, text
        for page in pages:
            shown = client.get(page).content.decode()
            assert "اهواز" in shown, (text, page)
            assert "نرم‌افزار" in shown, (text, page)


def test_the_last_decision_is_the_first_of_the_decisions(client):
    newest = client.get("/council/decisions/").context["page"][0]

    assert f"/council/decisions/{newest.slug}/" in first_three(client, "مصوبه آخر")


def test_a_person_in_published_minutes_leads_to_them(client):
    who = Attendance.objects.filter(meeting__state=Meeting.State.PUBLISHED, seat__isnull=False).first()

    for text, prefix in ((who.seat.person, ""), (who.seat.person_en, "/en")):
        pages = first_three(client, text, prefix)
        assert pages, text
        for page in pages:
            assert who.seat.person in client.get(page).content.decode()


@pytest.mark.engines
def test_the_code_of_a_certificate_leads_to_its_check_and_tells_nothing_of_it(client):
    code = Certificate.objects.first().code
    for typed in (code, code.lower(), code.replace("-", " ")):
        assert f'href="/certificates/{code}/"' in client.get("/search/", {"q": typed}).content.decode()
    wrong = "2222-3333-4444-5555-6666"

    pages = [client.get("/en/search/", {"q": text}).content.decode().replace(text, "") for text in (code, wrong)]

    assert pages[0] == pages[1]
    assert "/certificates/" not in client.get("/search/", {"q": "network installation and repair"}).content.decode()

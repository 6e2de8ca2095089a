"""A course with more people than one page holds."""

import pytest
from django.urls import reverse
from lxml import html

from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.models import Course, Enrolment, SessionAttendance

pytestmark = pytest.mark.usefixtures("english", "cluster")
NAMES = ["Arash", "Bahar", "Cyrus", "Dara", "Elham"]


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch, client, facilitator):
    monkeypatch.setattr("trainings.domain.roster.ON_A_PAGE", 2)
    monkeypatch.setattr("trainings.views.door.views.ON_A_PAGE", 2)
    client.force_login(facilitator)


def enrol(course, name, **fields):
    learner = build_trainings.learner(name, email=f"{name[::-1].lower()}@example.org")
    return build_trainings.enrolment(course, learner, **fields)


@pytest.fixture
def course(db):
    made = build_trainings.course(state=Course.State.RUNNING, seats=5, days=(-1, 1))
    for name in NAMES:
        enrol(made, name)
    return made


def tab(course, name="desk"):
    return reverse(f"admin:trainings_course_{name}", args=[course.pk])


def door(course):
    return reverse("trainings:door_session", args=[course.slug, course.sessions.first().pk])


def read(client, url, **params):
    return html.fromstring(client.get(url, params or None).text)


def names(page):
    return page.xpath("//tbody//th[@scope='row']/a/bdi/text() | //tbody//th/bdi/text() | //li/div/b/bdi/text()")


def marks():
    return dict(SessionAttendance.objects.values_list("enrolment__learner__full_name", "is_present"))


def send_marks(client, url, chosen, **button):
    [form] = read(client, url).xpath("//form[@id='roll']")
    ticks = {f"m-{Enrolment.objects.get(learner__full_name=name).pk}": mark for name, mark in chosen.items()}
    return client.post(url, dict(form.form_values()) | ticks | button)


@pytest.mark.parametrize("url", [tab, lambda course: tab(course, "attendance"), door])
def test_pages_hold_everybody_once(client, course, url):
    pages = [read(client, url(course))]
    while links := pages[-1].xpath("//a[@rel='next']/@href"):
        pages.append(read(client, url(course) + links[0]))

    assert [names(page) for page in pages] == [NAMES[:2], NAMES[2:4], NAMES[4:]]


@pytest.mark.parametrize("url", [tab, lambda course: tab(course, "attendance"), door])
def test_search_reaches_other_pages(client, course, url):
    assert names(read(client, url(course), q="elh")) == ["Elham"]
    assert "No one on this list matches" in read(client, url(course), q="Zal").text_content()


def test_search_takes_any_spelling(client, course):
    build_trainings.enrolment(course, build_trainings.learner("علی‌رضا کریمی", mobile="09161234567"), state="waiting")

    for query in ("كريمي عليرضا", "۰۹۱۶۱۲۳"):
        assert names(read(client, tab(course), q=query)) == ["علی‌رضا کریمی"]


def test_attendance_form_finds_no_contact(client, course):
    """The teacher, who sees only names, uses it too."""
    assert names(read(client, tab(course), q="mahle@")) == ["Elham"]
    assert names(read(client, door(course), q="mahle@")) == []


def test_certificates_can_be_searched(client, course):
    course.enrolments.update(state="completed", ended_at=course.enrolments.first().enrolled_at)
    Course.objects.update(state=Course.State.CLOSED)

    assert names(read(client, tab(course, "certificates"), q="dara")) == ["Dara"]


@pytest.mark.parametrize(("number", "shown"), [("x", NAMES[:2]), ("99", NAMES[4:])])
def test_bad_page_number(client, course, number, shown):
    assert names(read(client, tab(course), page=number)) == shown


def test_queue_is_counted_across_pages(client, course):
    for name in ("Farid", "Golnar"):
        enrol(course, name, state=Enrolment.State.WAITING)

    last = read(client, tab(course), page=4)

    assert "No. 2 in line" in last.text_content()
    assert last.xpath("//tr[@class='group']//span/text()") == ["2"]
    assert last.xpath("//h2[@id='enrolled']/span/text()") == ["5"]
    assert last.xpath("//a[contains(., 'Waiting list')]/@href") == ["?page=3"]


def test_withdrawal_returns_to_its_page(client, course):
    url = f"{tab(course)}?page=3"
    [form] = read(client, url).xpath("//dialog[starts-with(@id, 'withdraw-')]/form")

    response = client.post(url, dict(form.form_values()) | {"act": "withdraw", "fee_stands": "no"})

    assert response.url == url
    assert course.enrolments.get(state="withdrawn").learner.full_name == "Elham"


def test_non_members_means_all_pages(client, course):
    client.post(f"{tab(course)}?q=dara", {"act": "non_members", "last_number": 5})

    assert course.enrolments.filter(is_non_member=True).count() == 5


def test_saving_keeps_other_pages(client, course):
    send_marks(client, door(course), {"Arash": "p", "Bahar": "a"})

    response = send_marks(client, f"{door(course)}?page=2", {"Dara": "p"})

    assert marks() == {"Arash": True, "Bahar": False, "Dara": True}
    assert response.url == f"{door(course)}?page=2"
    assert "3 of 5 marked" in client.get(response.url).text


def test_the_rest_means_this_page(client, course):
    send_marks(client, door(course), {"Bahar": "a"})

    send_marks(client, f"{door(course)}?page=2", {"Dara": "a"}, rest="present")

    assert marks() == {"Bahar": False, "Cyrus": True, "Dara": False}


def test_the_rest_means_those_found(client, course):
    submit_form(client, f"{door(course)}?q=Dara", button="Mark the rest present (1)")

    assert marks() == {"Dara": True}


def test_the_rest_is_counted_without_the_marked(client, course):
    send_marks(client, door(course), {"Bahar": "a"})

    submit_form(client, door(course), button="Mark the rest absent (1)")

    assert marks() == {"Arash": False, "Bahar": False}

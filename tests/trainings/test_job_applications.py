"""Applying for a job: proved by a code, passed on by mail and SMS, read by who offers it alone, deleted in time."""

import datetime as dt
import re
import uuid

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from accounts.registries.personal_data import pseudonymise_user
from filing.models import StoredFile
from filing.uploads import store_file
from persian.jalali import today
from post.delivery import deliver_due
from post.models import Message
from tests.support import build
from tests.support.outbox import code_in, last_message
from tests.support.papers import PDF
from tests.trainings import build_jobs
from tests.trainings.enrolling import confirm
from trainings.models import Application, Vacancy
from trainings.services.applications import KEPT_FOR, forget_applications

pytestmark = pytest.mark.django_db
WRITER = "sara@example.org"
TYPED = {"full_name": "سارا کارون", "contact": WRITER, "text": "پایتون بلدم."}


@pytest.fixture
def boss(db):
    build.cluster()
    return build.user(email="boss@example.org", mobile="+989121234567")


@pytest.fixture
def vacancy(boss):
    return build_jobs.vacancy(build_jobs.offering_firm(boss))


def form_of(vacancy):
    return reverse("trainings:job_apply", args=[vacancy.number])


def apply(client, vacancy, **fields):
    """Typed and sent; gives the address of the code's page."""
    response = client.post(form_of(vacancy), TYPED | fields)
    assert response.status_code == 302, response.text
    return response.headers["Location"]


def letters():
    return {letter.to: letter.body for letter in Message.objects.filter(key__startswith="application/")}


def test_nothing_leaves_before_the_code_then_the_firm_has_it_by_mail_and_sms_and_the_writer_a_copy(client, vacancy):
    page = apply(client, vacancy)
    assert letters() == {}
    assert client.post(page, {"code": "000000"}).status_code == 422
    assert letters() == {}

    for _ in range(2):
        confirm(client, page, code_in(Message.objects.get(to=WRITER, key__startswith="application-code/")))

    assert letters().keys() == {"boss@example.org", "+989121234567", WRITER}
    assert all(WRITER in letters()[to] for to in ("boss@example.org", "+989121234567"))
    assert "boss@example.org" not in letters()[WRITER]


def test_its_own_people_read_it_with_its_file_and_nobody_else(client, vacancy, boss, staff):
    page = apply(client, vacancy, upload=SimpleUploadedFile("cv.pdf", PDF))
    confirm(client, page)
    desk = reverse("trainings:job_desk", args=[vacancy.number])
    paper = reverse("filing:file", args=[Application.objects.get().file_id])

    client.force_login(staff)
    assert TYPED["text"] not in client.get(desk).content.decode()
    assert not Application.objects.visible_to(staff).exists()
    assert client.get(paper).status_code == 404

    client.force_login(boss)
    assert TYPED["text"] in client.get(desk).content.decode()
    assert b"".join(client.get(paper).streaming_content) == PDF


def test_courses_are_shown_only_with_the_writer_s_word(client, vacancy, boss):
    learner = build_jobs.graduate(email=WRITER)
    course = learner.enrolments.get().course.title
    client.force_login(boss)
    desk = reverse("trainings:job_desk", args=[vacancy.number])
    sent = build_jobs.application(vacancy)
    assert course not in client.get(desk).content.decode()

    Application.objects.filter(pk=sent.pk).update(shows_courses=True)

    assert course in client.get(desk).content.decode()


def cv():
    return SimpleUploadedFile("cv.pdf", PDF)


def sent_files():
    return [one.file and one.file.name for one in Application.objects.sent()]


def test_a_second_application_of_one_address_is_added_to_the_first(client, vacancy, boss):
    confirm(client, apply(client, vacancy, upload=cv()))

    page = apply(client, vacancy, text="و جاوا.")
    confirm(client, page, code_in(last_message()))

    assert client.get(page).context["is_addition"]
    client.force_login(boss)
    desk = client.get(reverse("trainings:job_desk", args=[vacancy.number]))
    assert [word in desk.text for word in (TYPED["text"], "و جاوا.", "cv.pdf")] == [True] * 3
    assert (len(desk.context["applications"]), desk.context["vacancy"].count) == (1, 1)


def draft_on(page):
    return re.search(r'name="draft" value="([^"]+)"', page.text)[1]


def change_what_was_written(client, vacancy, **fields):
    code_page = client.get(apply(client, vacancy, upload=cv()))
    form = client.get(re.search(r'href="([^"]+\?from=[^"]+)"', code_page.text)[1])
    assert "cv.pdf" in form.text
    confirm(client, apply(client, vacancy, draft=draft_on(form), **fields))


def test_the_cv_survives_changing_the_text_and_the_deletion_of_the_first_draft(client, vacancy):
    change_what_was_written(client, vacancy, text="و جاوا.")
    Application.objects.update(created_at=timezone.now() - dt.timedelta(days=3))

    forget_applications()

    assert (Application.objects.count(), sent_files()) == (1, ["cv.pdf"])


def test_the_cv_can_be_removed_while_changing_the_text(client, vacancy):
    change_what_was_written(client, vacancy, drops_file="on")

    assert sent_files() == [None]


def test_the_cv_survives_a_mistake_in_another_field(client, vacancy):
    refused = client.post(form_of(vacancy), TYPED | {"contact": "x", "upload": cv()})
    assert list(refused.context["form"].errors) == ["contact"]

    confirm(client, apply(client, vacancy, draft=draft_on(refused)))

    assert sent_files() == ["cv.pdf"]


def test_going_back_to_attach_a_forgotten_cv_attaches_it_and_sending_twice_makes_one_draft(client, vacancy):
    key, other = uuid.uuid4(), uuid.uuid4()
    apply(client, vacancy, key=key)
    confirm(client, apply(client, vacancy, key=key, upload=cv()))
    assert sent_files() == ["cv.pdf"]

    again = {apply(client, vacancy, key=other, contact="reza@example.org", upload=cv()) for _time in range(2)}
    assert len(again) == 1


def test_the_file_of_a_sent_application_cannot_be_taken_into_another(client, vacancy):
    confirm(client, apply(client, vacancy, upload=cv()))

    confirm(client, apply(client, vacancy, contact="reza@example.org", draft=Application.objects.get().pk))

    assert sent_files() == [None, "cv.pdf"]


def test_an_offer_that_closes_while_somebody_types_says_so_and_shows_the_text(client, vacancy):
    code_page = apply(client, vacancy)
    Vacancy.objects.update(last_day=today() - dt.timedelta(days=1))

    pages = [client.post(form_of(vacancy), TYPED), confirm(client, code_page)]

    assert [(page.status_code, TYPED["text"] in page.text) for page in pages] == [(409, True), (422, True)]


def test_replies_go_to_the_applicant_and_staff_read_nothing_in_the_outbox(client, vacancy, administrator, mailoutbox):
    confirm(client, apply(client, vacancy, upload=cv()))
    deliver_due(channels=["mail"])

    assert [mail.reply_to for mail in mailoutbox if mail.to == ["boss@example.org"]] == [[WRITER]]
    client.force_login(administrator)
    pages = [reverse("admin:post_message_change", args=[message.pk]) for message in Message.objects.all()]
    for url in (reverse("admin:post_message_changelist"), *pages):
        text = client.get(url, follow=True).text
        assert [word for word in TYPED.values() if word in text] == []
    assert "cv.pdf" not in client.get(reverse("admin:filing_storedfile_changelist")).text


def test_an_employer_without_email_replies_on_the_page_and_nobody_else_can(client, staff, mailoutbox):
    owner = build.user(email=None, mobile="+989121110000")
    vacancy = build_jobs.vacancy(build_jobs.offering_firm(owner))
    desk, typed = reverse("trainings:job_desk", args=[vacancy.number]), {"text": "شنبه بیایید."}
    typed["application"] = build_jobs.application(vacancy).pk
    client.force_login(staff)
    assert client.post(desk, typed).status_code == 409

    client.force_login(owner)
    assert client.post(desk, typed | {"text": ""}).status_code == 422
    for _time in range(2):
        page = client.post(desk, typed, follow=True)
    deliver_due()

    dialled = owner.mobile.replace("+98", "0")
    assert [(mail.to, typed["text"] in mail.body, dialled in mail.body) for mail in mailoutbox] == [
        ([WRITER], True, True)
    ]
    assert page.text.count(typed["text"]) == 1


@pytest.mark.usefixtures("stopped_clock")
def test_a_slip_keeps_what_was_typed_and_who_writes_again_and_again_is_stopped(client, vacancy):
    page = client.post(form_of(vacancy), TYPED | {"contact": "x"})
    assert (page.status_code, page.context["form"]["text"].value()) == (422, TYPED["text"])

    answers = [client.post(form_of(vacancy), TYPED).status_code for _time in range(4)]

    assert answers == [302, 302, 302, 429]


def test_what_is_over_takes_no_application_also_not_one_that_was_begun_in_time(client, vacancy):
    page = apply(client, vacancy)
    Vacancy.objects.update(last_day=today() - dt.timedelta(days=1))

    assert client.get(form_of(vacancy)).status_code == 404
    assert confirm(client, page).status_code == 422
    assert letters() == {}


def test_who_signed_in_with_a_proved_address_needs_no_code(client, vacancy):
    writer = build.user(email=WRITER)
    client.force_login(writer)
    assert client.get(form_of(vacancy)).context["form"].initial["contact"] == WRITER

    page = client.get(apply(client, vacancy))

    assert page.context["is_own"]
    assert WRITER in letters()


def test_applications_go_half_a_year_after_the_end_with_their_files_and_letters(vacancy, boss, case):
    long_ago = today() - KEPT_FOR - dt.timedelta(days=1)
    closed = {"state": "closed", "taken_on": 0, "from_course": 0}
    ways = {
        "closed long ago": (closed | {"closed_on": long_ago}, True),
        "never closed": ({"last_day": long_ago}, True),
        "closed late": (closed | {"last_day": long_ago, "closed_on": today()}, False),
        "still offered": ({}, False),
    }
    for name, (facts, goes) in ways.items():
        with case(vacancy=name):
            file = store_file(SimpleUploadedFile("cv.pdf", PDF), by=None)
            made = build_jobs.application(vacancy, file=file)
            Message.objects.create(key=f"application/{made.pk}/0", channel="mail", to=boss.email, body="پایتون")
            Vacancy.objects.filter(pk=vacancy.pk).update(**facts)
            forget_applications()
            assert Application.objects.exists() != goes
            assert StoredFile.objects.exists() != goes
            assert (Message.objects.get().body == "") == goes


def test_what_nobody_proved_goes_after_two_days(vacancy):
    old = timezone.now() - dt.timedelta(days=3)
    build_jobs.application(vacancy, sent_at=None, created_at=old)
    kept = build_jobs.application(vacancy, sent_at=None)

    forget_applications()

    assert list(Application.objects.all()) == [kept]


def test_a_person_who_is_removed_takes_their_applications_along(vacancy, administrator):
    writer = build.user(email=WRITER)
    build_jobs.application(vacancy, full_name=writer.full_name)

    pseudonymise_user(user=writer, by=administrator)

    assert not Application.objects.exists()

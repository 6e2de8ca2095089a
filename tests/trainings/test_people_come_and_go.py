"""Links and messages of courses and jobs follow today's facts: addresses, memberships, changes and cancellations."""

import datetime as dt
import re
import uuid

import pytest
import time_machine
from django.core import signing
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from members.models import Representative
from persian.numbers import rial
from post.delivery import deliver_due
from post.models import Message
from tests.accounts.addresses import change_email, change_mobile, sign_in
from tests.accounts.links import confirm_by_code
from tests.market.people import set_state
from tests.members import build_firms
from tests.support import build
from tests.support.outbox import last_message
from tests.trainings import build_jobs, enrolling
from tests.trainings import build_trainings as make
from tests.trainings.certifying import ended_course, taught
from tests.trainings.course_forms import day, page, typed
from trainings.domain.links import feedback_token, invitation_token, learner_token
from trainings.models import Application, Learner
from trainings.notifications.reminders import remind
from trainings.services.addresses import correct_address
from trainings.services.changes import GRACE, tell_due_changes
from trainings.services.courses import cancel_and_tell
from trainings.services.enrolling import enrol_person
from trainings.services.places import enrol, withdraw
from trainings.services.requests import forget_requests, invite_colleague
from trainings.services.undo import reinstate_course

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster")]
OLD, NEW = "old@example.org", "new@example.org"


@pytest.fixture
def sent(mailoutbox):
    """Delivers the outbox and returns the (mailbox, subject) of each email that left since the last call."""

    def run():
        mailoutbox.clear()
        deliver_due(channels=["mail"])
        return sorted((mail.to[0].partition("@")[0], mail.subject) for mail in mailoutbox)

    return run


@pytest.fixture
def course():
    return make.course(title="Nets", days=(7, 8), city="اهواز")


@pytest.fixture
def boss():
    return build.user(email="boss@example.org", language="en")


@pytest.fixture
def firm(boss):
    return build_jobs.offering_firm(boss)


def place(course, name):
    return enrol(course=course, learner=make.learner("Sara", email=f"{name}@example.org", language="en"), door="public")


def invite(course, firm, boss, contact):
    facts = {"full_name": "Sara", "contact": contact, "language": "en"}
    return invite_colleague(pk=uuid.uuid4(), course=course, firm=firm, by=boss, **facts)


def url(name, token):
    return reverse(f"trainings:{name}", args=[token])


def status(name, token):
    return Client().get(url(name, token)).status_code


def move():
    client = Client()
    sign_in(client, build.user("Sara", email=OLD))
    change_email(client, NEW)
    return client


def old_learner_token(learner):
    mark = signing.Signer(salt="trainings.learner").signature(learner.address)[:8]
    return signing.TimestampSigner(salt="trainings.learner", sep=".").sign(f"{learner.pk}-{mark}")


# Links and addresses -----------------------------------------------------------
def test_a_new_address_gets_the_messages_and_the_old_ones_links_only_unsubscribe(course, staff, sent):
    learner = place(course, "old").learner
    done = taught(ended_course(), learner=learner)
    own = [learner_token(learner), old_learner_token(learner)]
    links = [*(("mine_open", token) for token in own), ("jobs_start", own[0])]
    links.append(("feedback", feedback_token(done, "after")))
    assert [status(*link) for link in links] == [200] * 4
    sent()

    move()
    cancel_and_tell(course=course, by=staff, why="Flood")

    assert [status(*link) for link in links] == [404, 404, 403, 403]
    assert [one for one in sent() if "Nets" in one[1]] == [("new", "Course cancelled: Nets")]
    for token in own:
        Learner.objects.update(wants_letters=True, wants_jobs=True)
        with time_machine.travel(timezone.now() + dt.timedelta(days=400)):
            pages = [Client().post(url(name, token), follow=True) for name in ("stop", "jobs_stop")]
        assert Learner.objects.values_list("wants_letters", "wants_jobs").get() == (False, False)
        assert not any(re.search(r"/trainings/mine/\w", one.text) for one in pages)


def test_closing_an_account_ends_the_links_to_its_address_but_not_unsubscribing(course, firm, boss):
    user, learner = build.user(email=OLD), place(course, "old").learner
    own = [learner_token(learner), old_learner_token(learner)]
    links = [*(("mine_open", token) for token in own), ("jobs_start", own[0])]
    links.append(("feedback", feedback_token(taught(ended_course(), learner=learner), "after")))
    links.append(("enrol_invited", invitation_token(invite(make.course(title="Web"), firm, boss, OLD))))
    assert [status(*link) for link in links] == [200] * 5

    type(user).objects.filter(pk=user.pk).update(is_active=False)

    assert [status(*link) for link in links] == [404, 404, 403, 403, 403]
    Client().post(url("stop", own[0]))
    assert not Learner.objects.get(pk=learner.pk).wants_letters


def test_a_new_mobile_number_reaches_the_learner(client):
    user = build.user(email=None, mobile="+989121110000")
    make.learner(user.full_name, mobile=user.mobile)
    sign_in(client, user)

    change_mobile(client, "+989121110001")

    assert Learner.objects.get().address == "+989121110001"


def test_who_had_enrolled_under_both_addresses_keeps_both_places(course, staff, sent):
    other = make.course(title="Web")
    token = learner_token(place(course, "old").learner)
    place(other, "new")
    sent()

    client = move()
    cancel_and_tell(course=course, by=staff, why="Flood")

    assert status("mine_open", token) == 404
    assert ("new", "Course cancelled: Nets") in sent()
    assert len(client.get(reverse("trainings:mine")).context["learners"]) == 2


def test_a_message_to_a_mistyped_address_is_not_sent_after_the_correction(course, staff, sent):
    correct_address(learner=place(course, "old").learner, contact=NEW, by=staff)

    assert [one for one in sent() if "Nets" in one[1]] == [("new", "Your place is confirmed: Nets")]


def test_an_invitation_follows_a_new_address_that_the_firm_does_not_see(client, course, firm, boss):
    asked = invite(course, firm, boss, OLD)
    tokens = [invitation_token(asked), signing.Signer(salt="trainings.invited", sep=".").sign(str(asked.pk))]
    assert [status("enrol_invited", token) for token in tokens] == [200, 200]

    move()

    assert [status("enrol_invited", token) for token in tokens] == [403, 403]
    client.force_login(boss)
    assert NEW not in client.get(reverse("trainings:firm_course", args=[firm.tracking_code, course.slug])).text
    link = re.search(r"https://portal.example(/\S+)", Message.objects.about(asked).get(to=NEW).body)[1]
    Client().post(link)
    assert course.enrolments.get().learner.email == NEW


def test_the_invitation_of_a_suspended_firm_is_not_sent_and_does_not_open(course, firm, boss, sent):
    asked = invite(course, firm, boss, OLD)

    set_state(firm, "suspended")

    assert (sent(), status("enrol_invited", invitation_token(asked))) == ([], 403)


def test_a_former_colleague_loses_the_link_and_messages_of_somebody_they_enrolled(course, firm, boss, staff, sent):
    build_firms.representative(firm, build.user(email="stays@example.org"))
    enrolment = enrol_person(course=course, full_name="Ali", door="firm", firm=firm, by=boss)
    link = re.search(r"https://portal.example(\S*/mine/\S+)", Message.objects.get(to=boss.email).body)[1]
    assert Client().get(link).status_code == 200
    assert status("mine_open", old_learner_token(enrolment.learner)) == 403

    Representative.objects.filter(user=boss).update(left_at=timezone.now())
    cancel_and_tell(course=course, by=staff, why="Flood")

    assert Client().get(link).status_code == 404
    assert [name for name, _subject in sent()] == ["stays"]


def test_a_feedback_link_of_the_last_release_opens_after_a_code():
    done = taught(ended_course(), learner=make.learner(email=OLD))
    link = url("feedback", signing.TimestampSigner(salt="trainings.feedback", sep=".").sign(f"{done.pk}-after"))

    assert Client().get(link).status_code == 403
    assert confirm_by_code(Client(), link, OLD).context["kind"] == "after"


def test_an_applicants_new_address_reaches_the_employer_and_joins_a_second_application(firm):
    first, second = build_jobs.vacancy(firm), build_jobs.vacancy(firm)
    for vacancy, contact in ((first, OLD), (second, OLD), (second, NEW)):
        build_jobs.application(vacancy, contact, full_name="Sara")

    move()

    assert list(Application.objects.values_list("contact", flat=True)) == [NEW] * 3
    assert Application.objects.originals().count() == 2


# Courses -----------------------------------------------------------------------
def test_a_moved_course_is_told_without_staff_to_those_enrolled_waiting_and_invited(client, staff, firm, boss, sent):
    course = make.course(title="Nets", days=(7, 8), seats=1, city="اهواز")
    place(course, "seated")
    place(course, "waiting")
    invite(course, firm, boss, "invited@example.org")
    sent()
    invite(course, firm, boss, "unsent@example.org")
    one, two = course.sessions.all()
    client.force_login(staff)
    data = typed(course, [(one, day(9)), (two, day(8))], title_en="Nets", seats="1")
    assert client.post(page(course), data).status_code == 302
    queued = Message.objects.count()
    tell_due_changes()
    assert Message.objects.count() == queued

    with time_machine.travel(timezone.now() + GRACE):
        tell_due_changes()
        tell_due_changes()
        assert sent() == [
            ("invited", "Changed: Nets"),
            ("seated", "Changed: Nets"),
            ("unsent", "Course invitation: Nets"),
            ("waiting", "Changed: Nets"),
        ]
    entries = Message.objects.exclude(attachment="").order_by("pk").values_list("attachment", flat=True)
    before, after = (Calendar.from_ical(entry).events[0]["SEQUENCE"] for entry in entries)
    assert after > before


def test_a_course_that_is_postponed_on_its_first_day_has_not_begun(client, staff):
    course = make.course("running", days=(0,))
    client.force_login(staff)

    client.post(page(course), typed(course, [(course.sessions.get(), day(9))]))

    course.refresh_from_db()
    assert (course.starts_on, course.state) == (day(9), "open")


def test_an_offer_ends_with_the_first_day_when_the_course_is_brought_forward(client, staff):
    course = make.course(days=(20,))
    offer = make.enrolment(course, state="offered", offered_until=timezone.now() + dt.timedelta(days=9))
    client.force_login(staff)

    client.post(page(course), typed(course, [(course.sessions.get(), day(7))]))

    offer.refresh_from_db()
    assert timezone.localdate(offer.offered_until) == day(7)


def test_a_cancelled_course_sends_nothing_queued_and_says_who_cannot_be_told(client, staff, firm, boss, sent):
    course = make.course(title="Nets", days=(2,))
    invite(course, firm, boss, "invited@example.org")
    sent()
    invite(course, firm, boss, "unsent@example.org")
    make.enrolment(course, make.learner("Ali", added_by_firm=firm))
    place(course, "seated")
    with time_machine.travel(timezone.now() + dt.timedelta(days=1)):
        remind()
        client.force_login(staff)
        cancel = reverse("admin:trainings_course_act", args=[course.pk, "cancel"])
        flashes = [str(one) for one in client.post(cancel, {"why": "Flood"}, follow=True).context["messages"]]

        assert sent() == [(name, "Course cancelled: Nets") for name in ("invited", "seated")]
    assert ("۲" in flashes[1], "Ali" in flashes[2]) == (True, True)


def test_a_colleague_is_told_when_the_invitation_is_withdrawn(client, course, firm, boss, sent):
    asked = invite(course, firm, boss, OLD)
    sent()
    client.force_login(boss)

    client.post(reverse("trainings:firm_take_back", args=[firm.tracking_code, course.slug, asked.pk]))

    assert sent() == [("old", "Your invitation was withdrawn: Nets")]


def test_a_queued_confirmation_or_reminder_is_dropped_once_the_place_is_given_back(sent):
    course = make.course(title="Nets", days=(1,))
    enrolment = place(course, "old")
    remind()

    withdraw(enrolment=enrolment)

    assert sent() == [("old", "Your enrolment was withdrawn: Nets")]


def test_the_sms_and_the_confirmation_page_of_a_paid_course_name_the_fee(client):
    course = make.course(fee=5_000_000, payment="در محل")
    code_page = enrolling.begin(client, course, "09121110000")
    enrolling.confirm(client, code_page)

    assert rial(5_000_000) in last_message().body
    assert [words in client.get(code_page).text for words in (rial(5_000_000), "در محل")] == [True, True]


def test_invited_colleague_hears_of_each_cancellation_and_undo(course, firm, boss, staff, sent):
    request = invite(course, firm, boss, NEW)
    course.requests.update(created_at=timezone.now() - dt.timedelta(days=3))
    sent()

    for _round in range(2):
        cancel_and_tell(course=course, by=staff, why="Mistake")
        forget_requests()
        assert sent() == [("new", "Course cancelled: Nets")]
        reinstate_course(course=course, by=staff)
        assert sent() == [("new", "The course is no longer cancelled: Nets")]

    assert status("enrol_invited", invitation_token(request)) == 200


def test_undo_drops_unsent_messages(course, firm, boss, staff, sent):
    invite(course, firm, boss, NEW)
    place(course, "ali")

    for _round in range(2):
        cancel_and_tell(course=course, by=staff, why="Mistake")
        reinstate_course(course=course, by=staff)

    assert sent() == [("ali", "The course is no longer cancelled: Nets"), ("new", "Course invitation: Nets")]

"""A firm's messages and forms follow what is true when they are sent."""

import datetime as dt

import pytest
from django.urls import reverse

from accounts.registries.personal_data import pseudonymise_user
from members.domain.confirmation_links import confirmation_token
from members.models import Enquiry, EnquiryReply, Firm, RegistrationDraft
from members.notifications.returns import remind
from members.services import leaving, people, returns, suspension
from members.services.confirmation import confirm_firm
from members.services.enquiries import MOST_REPLIES, write_to_firm
from members.views.directory.confirming import ask_for_confirmations
from persian.jalali import format_day, today
from post.delivery import deliver_due
from post.models import Message
from tests.accounts.addresses import change_email, change_mobile, sign_in
from tests.members import build_firms, registering
from tests.members.build_firms import account_url
from tests.support import build
from tests.support.outbox import code_in, last_message

pytestmark = pytest.mark.django_db
TYPED = "متنی که نوشته بودم"


@pytest.fixture
def person():
    return build.user("مینا", email="mina@example.org")


@pytest.fixture
def firm(person):
    build.cluster()
    made = build_firms.firm(active_since=build_firms.LONG_AGO, confirmed_until=today() + dt.timedelta(days=5))
    build_firms.representative(made, person)
    return made


@pytest.fixture
def survey():
    return build_firms.return_round(due_on=today() + dt.timedelta(days=10))


def enquire(firm, contact="narges@example.org", name="نرگس"):
    return write_to_firm(firm=firm, name=name, contact=contact, text="قیمت ده رایانه؟")


def reply(client, enquiry, text):
    return client.post(account_url(enquiry.firm, "desk_enquiries"), {"reply": enquiry.pk, "text": text})


def test_a_reply_to_the_email_goes_to_the_writer_and_staff_read_none_of_it(client, firm, administrator, mailoutbox):
    enquire(firm)
    deliver_due()
    client.force_login(administrator)

    pages = [client.get("/admin/post/message/").text]
    pages += [client.get(f"/admin/post/message/{row.pk}/change/").text for row in Message.objects.all()]

    assert {mail.to[0]: mail.reply_to for mail in mailoutbox} == {
        "mina@example.org": ["narges@example.org"],
        "narges@example.org": [],
    }
    assert not any(secret in page for page in pages for secret in ("narges@", "قیمت ده رایانه"))


def test_a_shop_without_email_replies_from_its_page(client, mailoutbox):
    build.cluster()
    shop = build_firms.representative(user=build.user(email=None, mobile="09121234567"))
    enquiry = enquire(shop.firm)
    assert account_url(shop.firm, "desk_enquiries") in Message.objects.get(channel="sms").body
    client.force_login(shop.user)

    assert [reply(client, enquiry, text).status_code for text in ("", TYPED, TYPED)] == [422, 302, 302]

    deliver_due()
    [answer] = [mail for mail in mailoutbox if TYPED in mail.body]
    assert (answer.to, answer.reply_to, "9121234567" in answer.body) == (["narges@example.org"], [], False)
    assert TYPED in client.get(account_url(shop.firm, "desk_enquiries")).text
    assert not Enquiry.objects.waiting().exists()


@pytest.mark.usefixtures("stopped_clock")
def test_replies_are_limited_and_a_refused_one_keeps_its_text(client, firm, person):
    enquiry = enquire(firm, "+989121112233")
    client.force_login(person)
    too_long = reply(client, enquiry, TYPED * 30)
    for number in range(MOST_REPLIES):
        reply(client, enquiry, f"پاسخ {number}")

    one_more = reply(client, enquiry, TYPED)

    assert [(page.status_code, TYPED in page.text) for page in (too_long, one_more)] == [(422, True)] * 2
    assert Message.objects.filter(kind_name="members.enquiry_reply", to="+989121112233").count() == MOST_REPLIES


def test_nobody_replies_to_another_firms_enquiry(client, firm, person):
    other = build_firms.representative()
    client.force_login(other.user)

    page = client.post(account_url(other.firm, "desk_enquiries"), {"reply": enquire(firm).pk, "text": TYPED})

    assert (page.status_code, EnquiryReply.objects.exists()) == (404, False)


def test_a_firm_that_cannot_be_reached_never_seems_to_get_a_message(client):
    address = reverse("members:firm_write", args=[build_firms.firm().slug])
    data = {"name": "نرگس", "contact": "narges@example.org", "text": TYPED, "key": "k"}
    assert 'name="text"' not in client.get(address).text

    pages = [client.post(address, data) for _try in range(2)]

    assert [(page.status_code, TYPED in page.text) for page in pages] == [(422, True)] * 2


def test_erasure_takes_the_writers_enquiry_replies_and_messages_and_nobody_elses(client, firm, person, administrator):
    writer = build.user("Ali Karim", email="ali@example.org")
    own = write_to_firm(firm=firm, name="Ali Karim", contact="ali@example.org", text="first")
    Message.objects.update(kind_name="", author_address="")  # as the previous release queued them
    other = write_to_firm(firm=firm, name="Ali Karimi", contact="vali@example.org", text="second")
    client.force_login(person)
    reply(client, own, TYPED)

    pseudonymise_user(user=writer, by=administrator)

    assert (list(Enquiry.objects.all()), EnquiryReply.objects.count()) == ([other], 0)
    assert [Message.objects.filter(body__contains=text).count() for text in ("first", TYPED, "second")] == [0, 0, 2]


def test_a_change_of_email_reaches_the_firms_rows_and_voids_the_old_links(client, firm, person):
    Firm.objects.filter(pk=firm.pk).update(contact_email="mina@example.org")
    other = build_firms.representative()
    enquiry = enquire(other.firm, "mina@example.org", person.full_name)
    invitation = people.invite_representative(firm=other.firm, contact="mina@example.org", by=other.user)
    draft = RegistrationDraft.objects.create(contact="mina@example.org", confirmed_at=invitation.invited_at)
    links = [
        reverse("members:confirm", args=[confirmation_token(firm, person)]),
        reverse("members:desk_join", args=[people.token_of(invitation)]),
    ]
    sign_in(client, person)

    change_email(client, "new@example.org")

    for row in (firm, enquiry, invitation, draft):
        row.refresh_from_db()
    assert {firm.contact_email, enquiry.contact, invitation.contact, draft.contact} == {"new@example.org"}
    assert [client.get(link).status_code for link in links] == [200] * 2
    client.logout()
    assert [client.get(link).status_code for link in links] == [403] * 2


def test_a_change_of_mobile_number_reaches_the_contact_line(client):
    person = build.user(email="reza@example.org", mobile="09121234567")
    firm = build_firms.representative(build_firms.firm(contact_phone="09121234567"), person).firm
    sign_in(client, person)

    change_mobile(client, "+989127654321")

    firm.refresh_from_db()
    assert firm.contact_phone == "09127654321"


@pytest.mark.parametrize("meanwhile", ["nothing", "done", "suspended"])
def test_queued_reminders_leave_only_while_their_cause_stands(firm, person, survey, staff, mailoutbox, meanwhile):
    remind()
    ask_for_confirmations()
    if meanwhile == "done":
        build_firms.firm_return(firm)
        confirm_firm(firm=firm, by=person)
    if meanwhile == "suspended":
        Firm.objects.update(state=Firm.State.SUSPENDED)

    deliver_due()

    assert len(mailoutbox) == (2 if meanwhile == "nothing" else 0)


def test_whoever_was_reminded_hears_that_the_survey_moved_or_closed_early(firm, survey, staff, mailoutbox):
    remind()
    deliver_due()
    later = today() + dt.timedelta(days=40)

    for _try in range(2):
        returns.move_due_day(return_round=survey, due_on=later, by=staff)
    deliver_due()
    returns.close_round(return_round=survey, by=staff)
    deliver_due()

    _reminder, moved, closed = mailoutbox
    assert (format_day(later) in moved.subject, "قبل از موعد بسته شد" in closed.subject) == (True, True)


def test_a_firm_that_answered_and_then_left_is_still_among_those_asked(firm, person, survey, staff):
    build_firms.firm_return(firm)
    silent = build_firms.firm(active_since=build_firms.LONG_AGO)
    for one in (firm, silent):
        leaving.leave_cluster(firm=one, by=staff)

    assert returns.close_round(return_round=survey, by=staff).asked == 1


def test_every_form_of_a_firm_that_has_just_left_shows_what_was_typed(client, firm, person, staff, case):
    invitation = people.invite_representative(firm=firm, contact="new@example.org", by=person)
    leaving.leave_cluster(firm=firm, by=staff)
    client.force_login(person)

    for address, field in (
        (account_url(firm, "desk_profile"), "about"),
        (account_url(firm, "desk_change"), "reason"),
        (account_url(firm, "desk_leave"), "reason"),
        (account_url(firm, "desk_answer"), "message"),
        (account_url(firm, "desk_people"), "contact"),
        (reverse("members:desk_join", args=[people.token_of(invitation)]), "position"),
        (reverse("members:firm_write", args=[firm.slug]), "text"),
    ):
        with case(address=address):
            page = client.post(address, {field: TYPED})
            assert (page.status_code >= 400, TYPED in page.text) == (True, True)


def test_a_former_member_s_application_is_stored_and_a_second_one_shows_what_was_typed(client, firm, person, staff):
    leaving.leave_cluster(firm=firm, by=staff)
    client.force_login(person)

    first = client.post(account_url(firm, "desk_apply_again"), {"message": "درخواست بازگشت"})
    second = client.post(account_url(firm, "desk_apply_again"), {"message": TYPED})

    assert (first.status_code, firm.reviews.latest("pk").message) == (302, "درخواست بازگشت")
    assert (second.status_code >= 400, TYPED in second.text) == (True, True)


def test_a_registration_step_posted_after_the_application_was_sent_shows_its_text(client):
    registering.prepare()
    token, _draft = registering.begin(client)
    code = code_in(last_message())
    registering.fill_all(token)
    registering.send(client, token, code=code)

    page = client.post(registering.address(token, "who"), {"name": TYPED, "go": "next"})

    assert (page.status_code, TYPED in page.text) == (409, True)


def test_a_suspended_firm_is_offered_no_button_to_confirm(client, firm, person, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="بدهی")

    page = client.get("/en" + reverse("members:confirm", args=[confirmation_token(firm, person)]))

    assert ("Only an active firm’s profile" in page.text, "Yes, it is correct" in page.text) == (True, False)

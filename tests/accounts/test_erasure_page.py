"""What the page that erases a person shows, and what it takes where Reza and Mina share the office's mobile."""

import pytest
from django.contrib.auth.models import Permission
from django.test import Client
from django.urls import reverse

from council.models import Comment, Seat
from council.notifications.message_kinds import INVITATION
from members.models import FirmChange, FirmReview
from members.services.answers import send_answer
from members.services.directory import publish_firm
from members.services.enquiries import write_to_firm
from members.services.leaving import leave_cluster
from persian.jalali import today
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from reach.models import Visit
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.support import build, colleague
from tests.support.colleague import PHONE
from tests.support.forms import submit_form
from tests.support.succession import MOBILE, Office, open_page
from tests.trainings import build_trainings
from trainings.models import Learner
from trainings.services.enrolling import enrol_person

pytestmark = pytest.mark.usefixtures("english", "cluster")

HER_EMAIL = "mina@example.org"


@pytest.fixture
def office():
    return Office(MOBILE)


@pytest.fixture
def url(office):
    return reverse("admin:accounts_user_pseudonymise", args=[office.reza.pk])


def employ(office, **fields):
    firm = build_firms.firm(**{"contact_person": "Mina", "contact_email": HER_EMAIL, "contact_phone": PHONE} | fields)
    build_firms.representative(firm, office.reza)
    return firm


def list_ticks(client, url):
    boxes = open_page(client, url).tree.xpath("//input[@name='confirmed']")
    return {" ".join(box.getparent().text_content().split()): box.get("value") for box in boxes}


def erase(office, url, tick=None):
    ticked = [key for label, key in list_ticks(office.admin, url).items() if tick is not None and tick in label]
    submit_form(office.admin, url, {"name": "Reza"} | ({"confirmed": ticked} if ticked else {})).accepted()


def reread(row):
    return type(row).objects.filter(pk=row.pk).first()


def write(key, **more):
    return send_later(channel="sms", to=MOBILE, subject="", body="Text", key=key, **more)


def visit(office, firm, note):
    return Visit.objects.create(firm=firm, visited_on=today(), visited_by=office.clerk, note=note)


def sign_in_as(user):
    client = Client()
    client.force_login(user)
    return client


def test_colleague_keeps_the_firms_contact(office, url):
    firm = employ(office)
    letter = write("hers", facts={"firm": firm.pk})
    note = visit(office, firm, f"Reza is away. Call Mina on {PHONE} or write to {HER_EMAIL}.")

    erase(office, url)

    assert set(firm.history.values_list("contact_person", "contact_email", "contact_phone")) == {
        ("Mina", HER_EMAIL, PHONE)
    }
    assert reread(letter).body == "Text"
    assert reread(note).note == f"[…] is away. Call Mina on {PHONE} or write to {HER_EMAIL}."


def test_his_contact_spares_the_shared_number_elsewhere(office, url):
    firm = employ(office, contact_person="Reza", contact_email="")
    colleague.learner(office, "Mina")
    invitation = firm.invitations.create(contact=MOBILE, invited_by=office.clerk, expires_at=office.reza.joined_at)
    note = visit(office, firm, f"Call Mina on {PHONE}.")

    erase(office, url)

    assert reread(firm).contact_phone == ""
    assert reread(invitation).contact == MOBILE
    assert reread(note).note == f"Call Mina on {PHONE}."


def test_learner_spares_the_contacts_waiting_message(office):
    firm = build_firms.firm(contact_person="Mina", contact_phone=PHONE)
    letter = write("hers", facts={"firm": firm.pk})
    him = build_trainings.learner("Ali", mobile=MOBILE)

    submit_form(office.admin, reverse("admin:trainings_learner_erase", args=[him.pk]), {"name": "Ali"}).accepted()
    deliver_due()

    assert reread(letter).state == "sent"


def test_another_firms_idea_stays(office, url):
    idea = build_ideas.idea(firm=build_firms.firm(), contact=MOBILE)

    erase(office, url)

    assert reread(idea).contact == MOBILE


def test_own_firms_idea_goes(office, url):
    idea = build_ideas.idea(firm=employ(office, contact_phone="06133330000"), contact=MOBILE)

    erase(office, url)

    assert reread(idea).is_removed


@pytest.mark.parametrize("page", ["/members/{slug}/", "/members/firms.csv"])
def test_number_leaves_the_directory(office, url, page):
    firm = employ(office, contact_phone="06133330000", public_phone=PHONE, shows_phone=True, is_listed=True)
    publish_firm(firm)
    page = "/en" + page.format(slug=firm.slug)
    assert "4567" in Client().get(page).getvalue().decode()

    erase(office, url)

    assert "4567" not in Client().get(page).getvalue().decode()


def test_signed_answer_leaves_the_history(office, url):
    firm = employ(office, contact_phone="06133330000", state="more_information")
    send_answer(firm=firm, by=office.reza, message="The licence is attached. R. K., 0916 123 4567")
    FirmReview.objects.create(firm=firm, round=1, act="checked", by=office.clerk, note="Asked Reza, ۰۹۱۶ ۱۲۳ ۴۵۶۷.")
    history = reverse("admin:members_firm_change", args=[firm.pk]) + "?tab=history"
    assert "R. K." in office.admin.get(history).text

    erase(office, url)

    assert "R. K." not in office.admin.get(history).text
    assert firm.reviews.get(act="checked").note == "Asked […], […]."


def test_his_reasons_go(office, url):
    firm = employ(office)
    change = FirmChange.objects.create(firm=firm, before={}, after={}, reason="Ask R. K.", asked_by=office.reza)
    leave_cluster(firm=firm, by=office.reza, reason="R. K. is moving away.")

    erase(office, url)

    assert reread(change).reason == ""
    assert firm.reviews.get(act="left").message == "[…]"


def test_reviewers_texts_stay(office, url):
    review = leave_cluster(firm=build_firms.firm(), by=office.reza, reason="The firm has closed.")

    erase(office, url)

    assert reread(review).message == "The firm has closed."


@pytest.mark.parametrize(("name", "left"), [("Reza", "Office, […]"), ("Mina", f"Office, {PHONE}")])
def test_plans_contact_line_follows(office, url, name, left):
    plan = build.plan(contact=f"Office, {PHONE}")
    colleague.enquiry(office, name)

    erase(office, url)

    assert {reread(plan).contact, *plan.history.values_list("contact", flat=True)} == {left}


def test_namesakes_account_shares_the_address(office):
    him = build_trainings.learner("Reza", mobile=MOBILE)
    hers = [colleague.follower(office, ""), colleague.enquiry(office, "Reza")]

    submit_form(office.admin, reverse("admin:trainings_learner_erase", args=[him.pk]), {"name": "Reza"}).accepted()

    assert [reread(row) for row in hers] == hers


def test_another_accounts_idea_stays(office, url):
    idea = build_ideas.idea(name="Reza", contact=MOBILE, user=build.user("Reza"))

    erase(office, url)

    assert reread(idea).contact == MOBILE


def test_unverified_address_is_asked_about(office, url):
    office.reza.is_mobile_verified = False
    office.reza.save()
    his = colleague.enquiry(office, "Reza")
    note = visit(office, employ(office, contact_phone="06133330000"), f"Call {PHONE}.")
    assert len(list_ticks(office.admin, url)) == 1

    erase(office, url, tick="Reza")

    assert reread(his) is None
    assert reread(note).note == "Call […]."


def test_her_learner_leaves_his_account(office, url):
    hers = colleague.learner(office, "Mina")
    hers.email = HER_EMAIL
    hers.save()
    letter = send_later(channel="mail", to=HER_EMAIL, subject="News", body="Text", key="hers")

    erase(office, url)

    assert reread(hers).user is None
    assert reread(letter).body == "Text"


def test_successor_keeps_the_seat(office, url):
    seat = build.seat("Reza", mobile=MOBILE, user=office.reza)
    seat.person = "Mina"
    seat.user = None
    seat.save()
    comment = Comment.objects.create(agenda_item=build.agenda_item(build.meeting()), seat=seat, text="I agree.")

    erase(office, url)

    assert dict(Seat.history.values_list("person", "mobile")) == {"Reza": "", "Mina": MOBILE}
    assert reread(seat).mobile == MOBILE
    assert reread(comment) == comment


def enquiry_messages(office):
    build_firms.representative(office.firm, build.user())
    write_to_firm(firm=office.firm, name="Mina", contact=MOBILE, text="A question")


def enrolment_messages(office):
    enrol_person(course=build_trainings.course(), full_name="Mina", contact=MOBILE, door="staff", by=office.clerk)


def seat_messages(office):
    colleague.seat(office, "Mina")
    write("called", kind=INVITATION)


def messages_about(make):
    return lambda office: write("hers", about=make(office, "Mina"))


ABOUT = [colleague.idea, colleague.course_invitation, colleague.job_application, colleague.teacher]


@pytest.mark.parametrize(("tick", "state"), [(None, "waiting"), ("Mina", "dropped")])
@pytest.mark.parametrize("send", [enquiry_messages, enrolment_messages, seat_messages, *map(messages_about, ABOUT)])
def test_messages_go_with_their_record(office, url, send, tick, state):
    Message.objects.all().delete()
    send(office)

    erase(office, url, tick)

    assert set(Message.objects.values_list("state", flat=True)) == {state}
    assert not Message.objects.filter(state="waiting", owner=office.reza).exists()


def test_giving_a_place_back_leaves_no_message(office):
    enrol_person(course=build_trainings.course(), full_name="Kian", contact="kian@example.org", door="staff", by=None)
    page = reverse("admin:trainings_learner_erase", args=[Learner.objects.get().pk])

    submit_form(office.admin, page, {"name": "Kian"}).accepted()

    assert "kian" not in str(list(Message.objects.values_list("to", "body"))).lower()


def test_each_record_has_its_own_tick(office, url):
    hers = colleague.job_application(office, "Mina")
    his = colleague.enquiry(office, "R. Karimi")

    erase(office, url, tick="R. Karimi")

    assert reread(hers) == hers
    assert reread(his) is None


def test_nothing_is_ticked(office, url):
    colleague.enquiry(office, "Mina")

    boxes = open_page(office.admin, url).tree.xpath("//input[@name='confirmed']")

    assert [box.get("checked") for box in boxes] == [None]


def test_new_record_needs_another_look(office, url):
    form = open_page(office.admin, url).form("name")
    his = colleague.enquiry(office, "Reza")

    page = form.submit({"name": "Reza"})

    assert "The list has changed" in page.text
    assert reread(his) == his
    page.form("name").submit().accepted()
    assert reread(his) is None


def test_tick_ends_with_a_renaming(office, url):
    hers = colleague.enquiry(office, "R. Karimi")
    ticks = list(list_ticks(office.admin, url).values())
    form = open_page(office.admin, url).form("name")
    hers.name = "Mina"
    hers.save()

    page = form.submit({"name": "Reza", "confirmed": ticks})

    assert "The list has changed" in page.text
    assert reread(hers) == hers


def test_administrator_gains_no_right(office, url, administrator):
    build_firms.firm("Kilns", name_en="Kilns", contact_person="Mina", contact_email=HER_EMAIL, contact_phone=PHONE)
    build_firms.producer("Sara", state="left", contact_phone=PHONE)
    colleague.teacher(office, "Mina")
    build_ideas.idea(name="Mina", contact=MOBILE, title="A secret loom")
    client = sign_in_as(administrator)

    text = open_page(client, url).text

    assert [label.split(":")[0] for label in list_ticks(client, url)] == ["Idea"]
    assert [word for word in ("Kilns", "A secret loom", HER_EMAIL) if word in text] == []


def test_her_other_address_is_not_shown(office, url):
    build_trainings.learner("Mina", mobile=MOBILE, email=HER_EMAIL)

    assert HER_EMAIL not in open_page(office.admin, url).text


def test_producer_takes_only_a_ticked_account(office, staff):
    firm = build_firms.producer("Ali", state="left", contact_phone=PHONE)
    idea = build_ideas.idea(name="Reza", contact="reza@example.org", user=office.reza)
    url = reverse("admin:members_firm_action", args=[firm.pk, "erase"])
    client = sign_in_as(staff)
    ticked = [key for label, key in list_ticks(client, url).items() if "Reza" in label]

    submit_form(client, url, {"name": "Ali", "confirmed": ticked}).accepted()

    assert reread(office.reza).is_pseudonym
    assert reread(idea).is_removed


@pytest.mark.parametrize(("greeting", "state"), [("Dear Reza,", "dropped"), ("Dear Rezaei,", "waiting")])
def test_only_his_whole_name_empties_a_message(office, url, greeting, state):
    firm = employ(office, contact_person="Reza")
    letter = send_later(
        channel="mail", to="ali@example.org", subject="", body=greeting, key="k", facts={"firm": firm.pk}
    )

    erase(office, url)

    assert reread(letter).state == state


def test_editing_firms_gives_no_right_to_seats(office):
    firm = build_firms.producer("Ali", state="left", contact_phone=PHONE)
    colleague.seat(office, "Mina")
    colleague.institution_contact(office, "Mina")
    editor = build.user(is_staff=True)
    editor.user_permissions.set(Permission.objects.filter(codename__in=["view_firm", "change_firm"]))

    ticks = list_ticks(sign_in_as(editor), reverse("admin:members_firm_action", args=[firm.pk, "erase"]))

    assert [label for label in ticks if "Mina" in label] == []


def test_demo_takes_the_name_that_it_shows(office, url, settings):
    settings.DEMO = True
    office.reza.full_name = "رویا نمونه‌پیشه"
    office.reza.save()

    submit_form(office.admin, url, {"name": "Roya Nemunepisheh"}).accepted()

    assert reread(office.reza).is_pseudonym

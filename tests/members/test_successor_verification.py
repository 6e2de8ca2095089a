"""Outside the admin, only somebody who has just verified an address learns about its account."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.domain.identity import Answer, Question
from accounts.services.drafts import draft_token
from members.domain.contacts import current_contact
from members.models import Firm
from members.services.people import accept_invitation
from tests.accounts.codes import code_sent_to, letters_to
from tests.members import build_firms, registering
from tests.support import build
from tests.support.account_steps import edit
from tests.support.forms import submit_form
from tests.support.succession import EMAIL, MOBILE, Office, answer, choices, has_access, has_session, open_page

pytestmark = pytest.mark.usefixtures("english", "cluster")


@pytest.fixture
def office():
    return Office()


def an_hour_later():
    return time_machine.travel(timezone.now() + dt.timedelta(hours=1))


def forged_no(office):
    return {"full_name": "Mina", "same_person": Question(office.reza, EMAIL).value(Answer.NO)}


@pytest.mark.parametrize("is_active", ["on", None])
def test_the_link_alone_reveals_and_changes_nothing(office, client, is_active):
    edit(office.admin, office.reza, {"is_active": is_active})
    page = open_page(client, office.invite())

    for shown in (page, page.browser.post(page.url, forged_no(office))):
        assert "Sign in This is not my account" in shown.text
        assert "Reza" not in shown.source
        assert "closed" not in shown.text
    assert office.holder == office.reza
    assert letters_to(EMAIL).last().kind_name == "members.invitation"


def test_wrong_codes_are_refused_and_limited(office, client):
    form = submit_form(client, office.invite(), button="This is not my account").form("code")
    code = code_sent_to(EMAIL)

    for _attempt in range(5):
        assert "Incorrect code" in form.submit({"code": f"{(int(code) + 1) % 10**6:06}"}).text

    assert form.submit({"code": code}).status == 429


def test_a_code_holds_for_its_own_address_only(office, client):
    Office(MOBILE).verify(client)

    assert not choices(open_page(client, office.invite()))


def test_the_code_must_be_recent(office, client):
    page = office.verify(client)

    with an_hour_later():
        assert "This is not my account" in answer(page, "no", full_name="Mina").text
    assert office.holder == office.reza


def test_a_code_sent_twice_leads_to_an_empty_question(office, client):
    form = submit_form(client, office.invite(), button="This is not my account").form("code")

    form.submit({"code": code_sent_to(EMAIL)})
    page = form.submit({"code": f" {code_sent_to(EMAIL)}"}).accepted()  # an identical post would only be replayed

    assert set(choices(page)) == {"yes", "no"}
    assert not page.tree.xpath("//input[@name='full_name']/@value")


def test_yes_after_a_code_leads_to_sign_in(office, client):
    page = answer(office.verify(client), "yes")

    assert page.find_form("login")
    assert not has_session(client)
    assert not has_access(office.reza)


def test_no_in_his_session_signs_her_out(office):
    office.remove_reza()

    page = answer(submit_form(office.his_session, office.invite(), {"position": ""}), "no")

    assert "You were signed out" in page.text
    assert not has_session(office.his_session)
    assert office.holder == office.reza
    answer(office.verify(office.his_session), "no", full_name="Mina").accepted()
    assert office.firm.representatives.current().get().user.full_name == "Mina"


@pytest.mark.parametrize(("given", "error"), [(Answer.NO, "of your own"), (Answer.YES, "closed account")])
def test_the_service_checks_the_account_again(office, given, error):
    office.invite()
    if given == Answer.YES:
        answer(office.institution("Mina"), "no").accepted()

    with pytest.raises(ValidationError, match=error):
        accept_invitation(
            invitation=office.firm.invitations.get(), user=office.reza, same_person=Question(office.reza).value(given)
        )


def test_the_leavers_name_is_not_prefilled(office, client):
    office.remove_reza()
    edit(office.admin, office.reza, {"email": "reza@home.example"})

    page = open_page(client, office.invite())

    assert page.find_form("full_name")
    assert "Reza" not in page.source


def test_only_staff_hear_that_an_invited_address_is_closed(office, client):
    edit(office.admin, office.reza, {"is_active": None})
    Firm.objects.update(contact_phone="")

    url = reverse("admin:members_firm_action", args=[office.firm.pk, "invite"])
    assert "the closed account of “Reza”" in submit_form(office.admin, url, button="Invite to manage the page").text

    client.force_login(build_firms.representative(office.firm).user)
    page = submit_form(client, build_firms.account_url(office.firm, "desk_people"), {"contact": EMAIL})
    assert "The invitation is being sent" in page.text


def test_an_invitation_ends_when_its_account_is_closed_later(office, client):
    link = office.invite()
    edit(office.admin, office.reza, {"is_active": None})
    client.force_login(build.user())

    response = client.post(link)

    assert response.status_code == 403
    assert "ask the secretariat to delete it" in response.text


def test_a_closed_account_left_when_it_was_closed():
    office = Office(MOBILE)
    build_firms.representative(office.firm, office.reza)

    def save_contact(email):
        office.firm.contact_phone = "09161234567"
        office.firm.contact_email = email
        office.firm.save()

    save_contact("reza@home.example")
    edit(office.admin, office.reza, {"is_active": None})
    assert current_contact(office.firm).email == ""

    save_contact("mina@home.example")
    assert current_contact(office.firm).email == "mina@home.example"


def test_registration_asks_only_after_the_code(office, client):
    registering.prepare()
    token, _draft = registering.begin(client, EMAIL)
    registering.fill_all(token)

    assert "Reza" not in registering.send(client, token, **forged_no(office)).text
    assert office.holder == office.reza


def test_registration_keeps_its_draft_while_it_asks(office):
    page = office.registration("Mina")

    assert page.response.context["draft"].contact_name == "Mina"
    assert not Firm.objects.filter(state=Firm.State.APPLIED).exists()


def test_registering_in_his_session(office):
    answer(office.registration("Mina", office.his_session), "no").accepted()

    assert office.holder.full_name == "Mina"
    assert not has_session(office.his_session)


def test_an_old_verification_needs_a_new_code(office):
    page = office.registration("Mina")

    with an_hour_later():
        page = answer(page, "no")
        assert "Reza" not in page.form("code").submit(forged_no(office)).text
        assert office.holder == office.reza
        answer(page.form("code").submit({"code": code_sent_to(EMAIL)}), "no").accepted()

    assert office.holder.full_name == "Mina"


def test_his_unsent_answer_to_the_reviewers_does_not_open_again(office, client):
    draft = office.firm.drafts.create(contact=EMAIL, confirmed_at=timezone.now())
    link = registering.address(draft_token(draft, proves_contact=True), "check")
    office.remove_reza()

    answer(office.invitation("Mina"), "no").accepted()

    assert client.get(link).status_code == 404


@pytest.mark.parametrize("saves", [[{"is_active": None}, {"email": ""}], [{"is_active": None, "email": ""}]])
def test_clearing_a_closed_account_does_not_revive_its_invitation(office, client, saves):
    link = office.invite()
    for values in saves:
        edit(office.admin, office.reza, values)

    assert client.post(link, {"full_name": "Mina"}).status_code == 410


def test_a_registration_link_needs_the_code_too(office, client):
    registering.prepare()
    token, draft = registering.begin(Client(), EMAIL)
    registering.fill_all(token)

    page = open_page(client, registering.address(draft_token(draft, proves_contact=True), "check"))
    page = page.form("seen").submit(forged_no(office))

    assert "Reza" not in page.text
    assert office.holder == office.reza
    assert choices(page.form("code").submit({"code": code_sent_to(EMAIL)}))


@pytest.mark.parametrize("is_cleared", [False, True])
def test_his_mobile_stays_paused_although_he_never_activated_his_account(office, is_cleared):
    office.reza.emailaddress_set.update(verified=False)
    office.firm.contact_phone = "09161234567"
    office.firm.save()
    office.remove_reza()

    if is_cleared:
        edit(office.admin, office.reza, {"is_active": None, "email": ""})
    else:
        answer(office.institution("Mina"), "no").accepted()

    assert current_contact(office.firm).mobile == ""


def test_closing_and_clearing_his_account_spares_her_invitation(office, client):
    office.remove_reza()
    link = office.invite()

    edit(office.admin, office.reza, {"is_active": None, "email": ""})

    submit_form(client, link, {"full_name": "Mina"}).accepted()
    assert has_access(office.holder)


def test_registration_says_so_if_no_new_code_can_be_sent(office, request):
    page = office.registration("Mina")
    request.getfixturevalue("no_messages")

    with an_hour_later():
        assert "cannot send now" in answer(page, "no").text
    assert office.holder == office.reza

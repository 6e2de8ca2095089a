"""An application for a buyer account stays on the dashboard until somebody decides on it."""

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError

from accounts.models import User
from accounts.registries.personal_data import pseudonymise_user
from council.models import Cluster, InstitutionAgent
from council.services.agents import appoint_agent
from market.admin.buyer_applications import waiting_items
from market.models import BuyerApplication
from market.services.buyer_applications import decline_application
from post.models import Message
from tests.support import build

pytestmark = pytest.mark.django_db
APPLY, LIST = "/en/market/needs/buyer-account/", "/en/admin/market/need/buyer-applications/"
MINA = "mina@example.org"
TYPED = {"organisation": "Karun Hospital", "name": "Mina Rad", "contact": MINA, "text": "Forty laptops"}


@pytest.fixture
def application(client):
    build.cluster()
    Cluster.objects.update(office_email="office@example.org")
    assert client.post(APPLY, TYPED).url == APPLY
    return BuyerApplication.objects.get()


def decide(client, staff, application, act, **more):
    client.force_login(staff)
    return client.post(LIST, {"application": application.pk, "act": act, **more}, follow=True).text


def test_a_refused_application_keeps_what_was_typed(client):
    refused = client.post(APPLY, TYPED | {"organisation": ""})

    assert (refused.status_code, MINA in refused.text, BuyerApplication.objects.count()) == (422, True, 0)


def test_applying_again_updates_the_application_and_emails_only_what_changed(client, application):
    client.post(APPLY, TYPED)
    assert "/admin/market/need/buyer-applications/" in Message.objects.get(to="office@example.org").body

    client.post(APPLY, TYPED | {"text": "Fifty laptops"})

    assert (BuyerApplication.objects.get().text, Message.objects.count()) == ("Fifty laptops", 2)
    assert not InstitutionAgent.objects.exists()


def test_an_application_is_on_the_dashboard_even_if_no_email_can_be_sent(client):
    client.post(APPLY, TYPED)
    assert not Message.objects.exists()
    client.force_login(build.user(is_staff=True, is_superuser=True))

    assert f'href="{LIST}"' in client.get("/en/admin/").text
    assert "Forty laptops" in client.get(LIST).text


def test_approving_appoints_the_applicant_once_and_invites_them_in_their_language(client, staff, application):
    institution = build.institution()

    assert "Mina Rad can now post requests" in decide(client, staff, application, "approve", institution=institution.pk)
    assert "already been dealt with" in decide(client, staff, application, "decline")

    assert list(InstitutionAgent.objects.values_list("institution", "user__email")) == [(institution.pk, MINA)]
    assert list(Message.objects.filter(to=MINA).values_list("subject", flat=True)) == ["Your invitation to the portal"]
    assert not BuyerApplication.objects.exists()


def test_approving_needs_an_institution(client, staff, application):
    assert "Choose the institution" in decide(client, staff, application, "approve")
    assert (BuyerApplication.objects.count(), User.objects.find(MINA)) == (1, None)


def test_somebody_who_was_appointed_in_the_meantime_is_not_appointed_twice(client, staff, application):
    institution = build.institution()
    appoint_agent(institution=institution, contact=MINA, full_name="Mina Rad", by=staff)

    decide(client, staff, application, "approve", institution=institution.pk)

    assert (InstitutionAgent.objects.count(), BuyerApplication.objects.count()) == (1, 0)


@pytest.mark.parametrize(
    ("act", "subjects"), [("decline", ["Your application for a buyer account was declined"]), ("remove", [])]
)
def test_declining_tells_the_applicant_and_removing_does_not(client, staff, application, act, subjects):
    decide(client, staff, application, act)
    with pytest.raises(ValidationError):
        decline_application(application=application)

    assert list(Message.objects.filter(to=MINA).values_list("subject", flat=True)) == subjects
    assert (InstitutionAgent.objects.count(), BuyerApplication.objects.count()) == (0, len(subjects))
    assert waiting_items(staff)[0].count == 0


def test_declined_buyer_can_be_approved(client, staff, application):
    assert "Declined" in decide(client, staff, application, "decline")
    decide(client, staff, application, "approve", institution=build.institution().pk)
    assert InstitutionAgent.objects.get().user.email == MINA
    assert Message.objects.get(kind_name="market.buyer_declined").state == "dropped"


def test_declined_buyer_can_apply_again(client, staff, application):
    decline_application(application=application)
    client.post(APPLY, TYPED)
    assert waiting_items(staff)[0].count == 1


def test_only_those_who_may_appoint_see_and_decide_applications(client, supervisor, application):
    client.force_login(supervisor)

    assert client.get(LIST).status_code == 403
    assert client.post(LIST, {"application": application.pk, "act": "remove"}).status_code == 403
    assert LIST not in client.get("/en/admin/").text
    assert [BuyerApplication.objects.visible_to(user).count() for user in (supervisor, AnonymousUser())] == [0, 0]


def test_erasing_a_person_deletes_their_application(staff, application):
    pseudonymise_user(user=build.user(application.name, email=MINA), by=staff)

    assert not BuyerApplication.objects.exists()


def test_unreachable_applicant_is_promised_no_message(client, staff, application, settings):
    client.force_login(staff)
    assert "Decline and notify" in client.get(LIST).text
    BuyerApplication.objects.update(contact="+989161234567")
    settings.SMS_GATEWAY = ""

    assert "Decline and notify" not in client.get(LIST).text
    assert "will be notified" not in decide(client, staff, application, "decline")

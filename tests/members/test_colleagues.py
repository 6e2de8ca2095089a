"""Colleagues are removed and restored, memberships end and are restored, and a firm chooses its recipients."""

import datetime as dt

import pytest
from django.core import signing
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.registries.personal_data import pseudonymise_user
from members.domain.confirmation_links import confirmation_token
from members.domain.recipients import Topic, recipients_of, represents
from members.domain.topics import OPTIONAL_TOPICS
from members.models import Firm, Representative
from members.services import colleagues, leaving, people, suspension
from members.services.enquiries import write_to_firm
from members.views.directory.confirming import ask_for_confirmations
from persian.jalali import today
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.members import build_firms
from tests.members.build_firms import account_url
from tests.support import build

pytestmark = pytest.mark.django_db
REASON = "از شرکت رفته است"


@pytest.fixture
def firm():
    build.cluster()
    return build_firms.firm(confirmed_until=today() + dt.timedelta(days=5))


@pytest.fixture
def owner(firm):
    return build_firms.representative(firm, build.user("مینا", email="mina@example.org"))


@pytest.fixture
def leaver(firm, owner):
    return build_firms.representative(firm, build.user("رضا", email="reza@example.org"), position="فروش")


def staff_page(row, act):
    return reverse("admin:members_representative", args=[row.pk, act])


def remove(row, by):
    return colleagues.remove_representative(representative=row, by=by, reason=REASON)


def delivered(mailoutbox):
    mailoutbox.clear()
    deliver_due()
    return sorted(mail.to[0] for mail in mailoutbox)


def test_a_colleague_is_removed_with_a_reason_and_everybody_is_told_once(client, firm, owner, leaver, mailoutbox):
    client.force_login(owner.user)
    address = account_url(firm, "desk_people_remove", leaver.pk)
    assert address in client.get(account_url(firm, "desk_people")).text
    assert client.post(address, {"reason": " "}).status_code == 422

    page = client.post(address, {"reason": REASON}, follow=True)
    again = client.post(address, {"reason": "دلیل دوم"})

    assert ([row.user for row in page.context["rows"]], REASON in page.text) == ([owner.user], True)
    assert (again.status_code, "دلیل دوم" in again.text) == (409, True)
    assert delivered(mailoutbox) == ["mina@example.org", "reza@example.org"]
    assert all(REASON in mail.body for mail in mailoutbox)


def test_a_removed_colleague_can_neither_read_nor_end_the_membership(client, firm, owner, leaver):
    client.force_login(leaver.user)
    remove(leaver, owner.user)

    page = client.post(account_url(firm, "desk_leave"), {"name": firm.name, "reason": "نوشته من"})

    assert (page.status_code, "دیگر نماینده" in page.text, "نوشته من" in page.text) == (404, True, True)
    assert client.get(account_url(firm, "desk_enquiries")).status_code == 404
    assert Firm.objects.get().state == Firm.State.ACTIVE


def test_only_a_current_colleague_or_staff_removes_somebody(client, firm, owner, leaver, firm_b, facilitator):
    for person, address, status in (
        (firm_b, account_url(firm, "desk_people_remove", leaver.pk), 404),
        (leaver.user, account_url(firm, "desk_people_remove", leaver.pk), 404),
        (facilitator, staff_page(leaver, "remove"), 403),
    ):
        client.force_login(person)
        assert client.post(address, {"reason": REASON}).status_code == status
    remove(leaver, owner.user)

    with pytest.raises(ValidationError):  # two colleagues who remove each other at the same moment
        remove(owner, leaver.user)
    assert represents(owner.user, firm)


def test_a_removal_stops_invitations_links_and_queued_messages(client, firm, owner, leaver, mailoutbox):
    sent = people.invite_representative(firm=firm, contact="private@example.org", by=leaver.user)
    received = firm.invitations.create(contact="reza@example.org", invited_by=owner.user, expires_at=sent.expires_at)
    write_to_firm(firm=firm, name="نرگس", contact="narges@example.org", text="قیمت؟")
    ask_for_confirmations()

    remove(leaver, owner.user)

    assert delivered(mailoutbox) == ["mina@example.org"] * 3 + ["narges@example.org", "reza@example.org"]
    for invitation in (sent, received):
        address = reverse("members:desk_join", args=[people.token_of(invitation)])
        assert client.post(address, {"full_name": "رضا"}).status_code == 410
    assert client.post(reverse("members:confirm", args=[confirmation_token(firm, leaver.user)])).status_code == 403


def test_old_confirmation_ends_with_its_holder(client, firm, owner, leaver):
    value = f"{firm.pk}-{firm.confirmed_until.toordinal()}-{leaver.user_id}"
    link = reverse("members:confirm", args=[signing.TimestampSigner(salt="members.confirmation", sep=".").sign(value)])
    assert client.get(link).status_code == 200

    people.stop_representing(firm=firm, user=leaver.user)

    assert client.get(link).status_code == 403


def test_invitation_of_0_2_0_is_refused(client, firm, owner):
    invitation = people.invite_representative(firm=firm, contact="new@example.org", by=owner.user)
    token = signing.dumps(invitation.pk, salt="members.representative")

    assert client.get(reverse("members:desk_join", args=[token])).status_code == 404


def test_the_tracking_code_shows_a_former_colleague_only_the_state(client, firm, owner, leaver, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="بدهی حق عضویت")
    client.force_login(leaver.user)
    address = reverse("members:register_track", args=[firm.tracking_code])
    assert "بدهی حق عضویت" in client.get(address).text

    remove(leaver, staff)

    assert "بدهی حق عضویت" not in client.get(address).text


def test_staff_remove_even_the_last_person_and_undo_it(client, firm, owner, staff, mailoutbox):
    client.force_login(staff)
    firm_page = reverse("admin:members_firm_change", args=[firm.pk])
    assert staff_page(owner, "remove") in client.get(firm_page).text
    assert len(client.get(staff_page(owner, "remove")).context["consequences"]) == 2  # warns of the last person
    page = client.post(staff_page(owner, "remove"), {"reason": REASON}, follow=True)
    assert (represents(owner.user, firm), staff_page(owner, "restore") in page.text) == (False, True)

    statuses = [client.post(staff_page(owner, "restore"), {"reason": "اشتباه بود"}).status_code for _try in range(2)]

    assert (statuses, represents(owner.user, firm), Representative.objects.count()) == ([302, 409], True, 2)
    assert (delivered(mailoutbox), "اشتباه بود" in mailoutbox[0].body) == (["mina@example.org"], True)
    assert staff_page(owner, "restore") not in client.get(firm_page).text


def test_staff_do_not_undo_their_own_removal(client, firm, owner, staff):
    row = build_firms.representative(firm, staff)
    remove(row, owner.user)
    client.force_login(staff)

    assert client.post(staff_page(row, "restore"), {"reason": REASON}).status_code == 422


def test_erasing_who_removed_a_colleague_leaves_their_name_in_no_message(client, firm, owner, leaver, administrator):
    client.force_login(owner.user)
    client.post(account_url(firm, "desk_people_remove", leaver.pk), {"reason": REASON})

    pseudonymise_user(user=owner.user, by=administrator)

    [told] = Message.objects.exclude(body="")
    assert (told.to, REASON in told.body, owner.user.full_name in told.body) == ("reza@example.org", True, False)


def test_erasing_a_removed_person_takes_the_reason_out_everywhere(firm, owner, leaver, administrator):
    remove(leaver, owner.user)

    pseudonymise_user(user=leaver.user, by=administrator)

    assert not Representative.objects.exclude(removal_reason="").exists()
    assert not Message.objects.filter(body__contains=REASON).exists()
    assert not Representative.objects.restorable().exists()


@pytest.mark.parametrize("state", [Firm.State.ACTIVE, Firm.State.SUSPENDED])
def test_staff_undo_the_end_of_a_membership(client, firm, owner, staff, state):
    if state == Firm.State.SUSPENDED:
        suspension.suspend_firm(firm=firm, by=staff, reason=REASON)
    leaving.leave_cluster(firm=firm, by=owner.user)
    client.force_login(staff)
    address = reverse("admin:members_firm_standing", args=[firm.pk, "reinstate"])
    assert address in client.get(reverse("admin:members_firm_change", args=[firm.pk])).text

    statuses = [client.post(address, {"reason": "اشتباه بود"}).status_code for _try in range(2)]

    firm = Firm.objects.get()
    assert (statuses, firm.state, hasattr(firm, "entry")) == ([302, 422], state, state == Firm.State.ACTIVE)
    assert Message.objects.filter(body__contains="اشتباه بود").count() == 1


@pytest.mark.engines
@pytest.mark.parametrize("same", [{"national_id": "10380284790"}, {"legal_kind": "guild", "licence_number": "123456"}])
def test_a_membership_is_not_restored_if_the_firm_has_joined_again(staff, same):
    old = build_firms.firm(state=Firm.State.LEFT, **same)
    build_firms.firm(**same)

    with pytest.raises(ValidationError) as refused:
        leaving.reinstate_firm(firm=old, by=staff, reason=REASON)

    assert refused.value.code == "same_identifier"


@pytest.mark.parametrize(
    ("contact", "said"), [("", "Cannot be reached by email or SMS"), ("office@example.org", "1 message was queued")]
)
def test_staff_read_what_was_really_queued_for_a_firm_without_representatives(client, staff, contact, said):
    imported = build_firms.firm(contact_email=contact)
    client.force_login(staff)

    address = "/en" + reverse("admin:members_firm_standing", args=[imported.pk, "suspend"])
    page = client.post(address, {"reason": REASON}, follow=True)

    assert (said in page.text, Message.objects.count()) == (True, int(bool(contact)))


def choice(*rows, **ticked):
    everybody = [row.pk for row in rows]
    return {topic.value: everybody for topic in OPTIONAL_TOPICS} | ticked | {"shown": " ".join(map(str, everybody))}


def test_a_firm_chooses_who_gets_which_messages(client, firm, owner, leaver):
    client.force_login(owner.user)
    address = account_url(firm, "desk_notifications")
    assert address in client.get(account_url(firm, "account_profile")).text
    assert client.post(address, choice(owner, leaver, enquiries=[])).status_code == 422
    newcomer = build_firms.representative(firm, build.user(email="new@example.org"))

    page = client.post(address, choice(owner, leaver, enquiries=[leaver.pk], survey=[owner.pk]), follow=True)
    write_to_firm(firm=firm, name="نرگس", contact="narges@example.org", text="قیمت؟")
    ask_for_confirmations()

    assert page.context["form"]["enquiries"].value() == [str(leaver.pk), str(newcomer.pk)]
    assert set(Message.objects.values_list("kind_name", "owner")) == {
        ("members.enquiry", leaver.user_id),
        ("members.enquiry", newcomer.user_id),
        ("members.enquiry_copy", None),
        ("members.confirmation", owner.user_id),
        ("members.confirmation", newcomer.user_id),
    }
    assert len(recipients_of(firm, Topic.MARKET)) == 3


def test_a_representative_whose_end_is_ahead_still_counts(firm, owner):
    Representative.objects.update(left_at=timezone.now() + dt.timedelta(days=1))

    assert represents(owner.user, firm)
    assert [one.user for one in recipients_of(firm, Topic.EVENTS)] == [owner.user]


FIRM_KEYS = [
    "firm-review/1/2", "firm-joining/1/2", "firm-confirmation/1/2/2025-01-01/due", "return/1/2025-01-01/first/1/2",
    "enquiry/1/0", "need/1/2", "need-outcome/1/2/3", "need-addendum/1/2/3", "need-answer/1/2", "joint-asked/1/2",
    "case/A/verified/2", "notice-new/1/2", "application/a1/0", "vacancy-over/1/2025-01-01/0", "enrolment/1/confirmed/",
    "certificate/A",
]  # fmt: skip
PERSONAL_KEYS = ["account/a1", "enquiry/2/copy", "application/a1/copy", "minutes/1/2", "need-closed/1/2"]


def queue_as_released(user, keys):
    """Messages as release 0.2.0 left them in the outbox: no kind, subject row or owner."""
    for key in keys:
        send_later(channel="mail", to=user.email, subject=key, body="-", key=f"{key}{user.pk}")


def subjects_sent(mailoutbox, user):
    deliver_due()
    return {mail.subject for mail in mailoutbox if mail.to == [user.email]} & {*FIRM_KEYS, *PERSONAL_KEYS}


def test_a_removed_colleague_gets_only_the_personal_messages_that_the_last_release_queued(owner, leaver, mailoutbox):
    for row in (owner, leaver):
        queue_as_released(row.user, FIRM_KEYS + PERSONAL_KEYS)

    remove(leaver, owner.user)

    assert subjects_sent(mailoutbox, leaver.user) == set(PERSONAL_KEYS)
    assert subjects_sent(mailoutbox, owner.user) == {*FIRM_KEYS, *PERSONAL_KEYS}


def test_messages_of_the_last_release_reach_a_restored_colleague_but_no_closed_account(
    owner, leaver, staff, mailoutbox
):
    for row in (owner, leaver):
        queue_as_released(row.user, ["need/1/2"])
    remove(leaver, owner.user)

    colleagues.restore_representative(representative=leaver, by=staff, reason=REASON)
    type(owner.user).objects.filter(pk=owner.user_id).update(is_active=False)

    assert [subjects_sent(mailoutbox, row.user) for row in (owner, leaver)] == [set(), {"need/1/2"}]


def test_queued_invitation_of_0_2_0_is_dropped(firm, owner, mailoutbox):
    until = timezone.now() + dt.timedelta(days=1)
    invitation = firm.invitations.create(contact="new@example.org", invited_by=owner.user, expires_at=until)
    send_later(channel="mail", to=invitation.contact, subject="-", body="-", key=f"firm-invitation/{invitation.pk}")

    assert delivered(mailoutbox) == []

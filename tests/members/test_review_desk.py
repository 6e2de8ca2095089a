"""The review desk: who may do what with an application, what is refused, and what the firm is told."""

import pytest
from django.urls import reverse

from accounts.domain.roles import STAFF
from accounts.registries.personal_data import pseudonymise_user
from members.models import Firm, FirmReview
from post.models import Message
from tests.members import build_firms
from tests.members.build_review import CHECKS, application, posted, reason, review_url, send, steps
from tests.support import build

pytestmark = pytest.mark.django_db


def errors(response):
    form = response.context["form"]
    return {name: list(messages) for name, messages in form.errors.items()}


def test_the_queue_lists_applications_and_changes_the_oldest_first(client, facilitator):
    for days, name in ((1, "دوم"), (3, "نخست"), (0, "سوم")):
        application(name, days=days)
    build_firms.firm("عضو")
    client.force_login(facilitator)

    response = client.get(reverse("admin:members_review_queue"))

    assert [firm.name for firm in response.context["firms"]] == ["نخست", "دوم", "سوم"]
    assert list(response.context["changes"]) == []


@pytest.mark.parametrize("count", [1, 3])
def test_the_queue_costs_the_same_with_one_and_three(client, facilitator, django_assert_num_queries, count):
    for _number in range(count):
        application()
    client.force_login(facilitator)
    client.get(reverse("admin:members_review_queue"))

    with django_assert_num_queries(10):
        client.get(reverse("admin:members_review_queue"))


def test_after_a_decision_the_next_application_opens(client, staff):
    first, second = application(days=2), application(days=1)

    assert send(client, staff, first, "approve").headers["Location"] == review_url(second)
    assert send(client, staff, second, "approve").headers["Location"] == reverse("admin:members_review_queue")


def test_no_firm_is_approved_while_one_check_is_not_right(client, staff, case):
    firm = application()

    others = [(CHECKS[0], ""), (CHECKS[0], "unreadable")]
    for check, found in [(check, "wrong") for check in CHECKS] + others:
        with case(check=check, found=found):
            response = send(client, staff, firm, "approve", **{f"check-{check}": found})

            firm.refresh_from_db()
            assert (response.status_code, firm.state) == (422, "applied")
            assert errors(response) == {"__all__": ["برای پذیرش بنگاه، نتیجه بررسی همه موارد باید «درست» باشد."]}
            assert not Message.objects.exists()


@pytest.mark.parametrize("settled", ["", "same"])
def test_no_firm_is_approved_while_a_look_alike_is_not_settled(client, staff, settled):
    other = build_firms.firm("شرکت رايان گستر")
    firm = application("رایان‌گستر (سهامی خاص)")
    box = f"look_alike-{other.tracking_code}"

    refused = send(client, staff, firm, "approve", **{box: settled})
    firm.refresh_from_db()
    assert (refused.status_code, firm.state) == (422, "applied")

    assert send(client, staff, firm, "approve", **{box: "other"}).status_code == 302
    assert firm.reviews.last().checklist[-1] == {"look_alike": other.tracking_code, "found": "other"}


def test_a_twin_that_was_rejected_is_in_nobody_s_way(client, staff):
    build_firms.firm("رایان‌گستر", national_id="10380284790", state=Firm.State.REJECTED)
    firm = application("رایان‌گستر", national_id="10380284790")

    assert send(client, staff, firm, "approve").status_code == 302

    firm.refresh_from_db()
    assert firm.state == "active"


@pytest.mark.parametrize("state", [Firm.State.APPLIED, Firm.State.ACTIVE])
def test_who_registers_a_firm_that_is_there_comes_to_act_for_it(client, staff, firm_a, firm_b, state):
    there = application("رایان‌گستر", user=firm_a, national_id="10380284790", state=state)
    twin = application("رایان گستر", user=firm_b, national_id="10380284790")
    client.force_login(staff)
    assert "join" in client.get(review_url(twin)).content.decode()
    unmarked = send(client, staff, twin, "join")
    assert (unmarked.status_code, list(errors(unmarked))) == (422, ["verdict"])

    done = send(client, staff, twin, "join", message="خوش آمدید", **{f"look_alike-{there.tracking_code}": "same"})

    assert done.status_code == 302
    twin.refresh_from_db()
    assert (twin.state, twin.reviews.last().act) == ("merged", "joined")
    letters = {letter.to: letter.body for letter in Message.objects.all()}
    assert set(letters) == {firm_a.email, firm_b.email}
    assert ["خوش آمدید" in letters[user.email] for user in (firm_a, firm_b)] == [False, True]
    client.force_login(firm_b)
    desk = client.get(reverse("members:desk"), follow=True)
    assert there.tracking_code in desk.text
    track = client.get(reverse("members:register_track", args=[twin.tracking_code])).content.decode()
    assert ("نماینده همان بنگاه" in track, "دوباره درخواست" in track) == (True, False)
    if state == Firm.State.APPLIED:
        there.refresh_from_db()
        assert send(client, staff, there, "approve").status_code == 302


def test_erasing_one_of_two_newcomers_leaves_their_name_in_no_message(client, staff, administrator, firm_a):
    there = application("رایان", user=firm_a, state=Firm.State.ACTIVE)
    twin, second = application("رایان", user=build.user("سارا نوری")), build.user("رضا کریمی")
    build_firms.representative(twin, second)
    send(client, staff, twin, "join", **{f"look_alike-{there.tracking_code}": "same"})
    assert Message.objects.filter(to=firm_a.email, body__contains="رضا کریمی").count() == 1

    pseudonymise_user(user=second, by=administrator)

    assert not Message.objects.filter(body__contains="رضا کریمی").exists()
    assert Message.objects.filter(to=firm_a.email, body__contains="سارا نوری").count() == 1


@pytest.mark.usefixtures("second_clerk")
def test_nobody_is_added_to_a_firm_that_is_another_one_or_one_s_own(client, staff, firm_b):
    twin, own = application("رایان", user=firm_b), build_firms.firm("رایان")
    stranger = build_firms.firm("کارون")
    build_firms.representative(own, staff)

    for other in (stranger, own):
        response = send(client, staff, twin, "join", **{f"look_alike-{other.tracking_code}": "same"})
        assert response.status_code == 422
    twin.refresh_from_db()
    assert (twin.state, Message.objects.count()) == ("applied", 0)


def test_of_two_firms_with_one_national_id_the_second_is_not_approved(client, staff):
    build_firms.firm("نخست", national_id="10380284790")
    firm = application("دوم", national_id="10380284790")
    other = Firm.objects.get(name="نخست")

    response = send(client, staff, firm, "approve", **{f"look_alike-{other.tracking_code}": "other"})

    firm.refresh_from_db()
    assert (response.status_code, firm.state) == (422, "applied")
    assert [error.code for error in response.context["form"].errors.as_data()["__all__"]] == ["same_identifier"]


def test_the_facilitator_asks_for_more_in_a_letter_made_of_reasons(client, facilitator, firm_a):
    firm = application("رایان‌گستر", user=firm_a)
    reason("stamp", text="معرفی‌نامه مهر ندارد.")
    reason("scan", text="تصویر خوانا نیست.")

    response = send(client, facilitator, firm, "ask", reasons=["stamp", "scan"], note="با تلفن هم گفته شد")

    assert response.status_code == 302
    firm.refresh_from_db()
    letter = "معرفی‌نامه مهر ندارد.\nتصویر خوانا نیست."
    assert (firm.state, steps(firm)[-1]) == ("more_information", (1, "asked", facilitator, letter))
    row = firm.reviews.last()
    assert (sorted(row.reasons), row.note) == (["scan", "stamp"], "با تلفن هم گفته شد")
    body = Message.objects.get().body
    assert letter in body
    assert "با تلفن" not in body
    assert f"https://portal.example/members/desk/{firm.tracking_code}/" in body


def test_the_letter_is_written_from_the_reasons_and_then_edited_by_the_reviewer(client, facilitator, firm_a):
    firm = application(user=firm_a)
    reason("stamp", text="معرفی‌نامه مهر ندارد.")
    client.force_login(facilitator)
    form = posted(firm, "ask", reasons=["stamp"], message="سلام.") | {"act": "letter"}

    shown = client.post(review_url(firm), form)
    again = client.post(review_url(firm), form | {"message": shown.context["form"]["message"].value()})

    assert shown.context["form"]["message"].value() == "سلام.\nمعرفی‌نامه مهر ندارد."
    assert again.context["form"]["message"].value() == "سلام.\nمعرفی‌نامه مهر ندارد."
    assert not Message.objects.exists()

    send(client, facilitator, firm, "ask", reasons=["stamp"], message="مهر لازم است.")
    assert firm.reviews.last().message == "مهر لازم است."


def test_a_letter_goes_in_the_firms_language_and_by_sms_to_who_has_no_mail(client, facilitator):
    mobile = build.user(email=None, mobile="09161112233")
    gone = build.user()
    firm = application("Karun Data", user=mobile, name_en="Karun Data", language="en")
    build_firms.representative(firm, gone, left_at=firm.applied_at)
    reason("stamp", text="مهر ندارد.", text_en="The stamp is missing.")

    send(client, facilitator, firm, "ask", reasons=["stamp"])

    message = Message.objects.get()
    assert (message.channel, message.to, message.language) == ("sms", "+989161112233", "en")
    assert message.body == (
        "More information is needed for the application from Karun Data."
        f" The stamp is missing. https://portal.example/en/members/desk/{firm.tracking_code}/"
    )
    assert firm.reviews.last().message == "The stamp is missing."


def test_asking_for_nothing_is_refused(client, facilitator):
    firm = application(contact_email="office@example.org")

    response = send(client, facilitator, firm, "ask")

    assert (response.status_code, errors(response)) == (422, {"message": ["متن پیام به بنگاه را وارد کنید."]})


@pytest.mark.parametrize("verdict", ["approve", "reject"])
def test_the_facilitator_neither_approves_nor_rejects(client, facilitator, verdict):
    firm = application()
    reason("outside", use="reject")

    response = send(client, facilitator, firm, verdict, reasons=["outside"], message="متن")

    firm.refresh_from_db()
    assert (response.status_code, firm.state, len(steps(firm))) == (422, "applied", 1)
    assert list(errors(response)) == ["verdict"]


def waiting_firms(client):
    waiting = client.get(reverse("admin:index")).context["waiting"]
    return next(item for item in waiting if item.title == "درخواست‌های عضویت در انتظار بررسی")


def test_the_facilitator_passes_a_firm_on_and_staff_need_only_accept_it(client, facilitator, staff, firm_a):
    firm = application(user=firm_a)

    refused = send(client, facilitator, firm, "pass_on", **{"check-place": "unreadable"})
    assert list(errors(refused)) == ["__all__"]
    assert send(client, facilitator, firm, "pass_on", note="تلفنی هم پرسیدم.").status_code == 302
    assert send(client, facilitator, firm, "pass_on").status_code == 409  # the page of a moment ago
    firm.refresh_from_db()
    assert (firm.state, [act for _round, act, *_rest in steps(firm)]) == ("applied", ["applied", "checked"])
    assert Message.objects.count() == 0

    assert waiting_firms(client).count == 0  # it waits for others now
    client.force_login(staff)
    assert (waiting_firms(client).count, waiting_firms(client).hint[:8]) == (1, "۱ درخواس")
    assert "بررسی‌شده، آماده پذیرش" in client.get(reverse("admin:members_review_queue")).text
    form = client.get(reverse("admin:members_review", args=[firm.pk])).context["form"]
    assert {form[f"check-{check}"].initial for check in CHECKS} == {"right"}
    assert send(client, staff, firm, "approve").status_code == 302


def test_a_rejection_needs_a_message_and_is_told(client, staff, firm_a):
    firm = application(user=firm_a)
    reason("outside", use="reject", text="بنگاه بیرون از استان است.")

    refused = send(client, staff, firm, "reject", message="")
    assert (refused.status_code, list(errors(refused))) == (422, ["message"])

    send(client, staff, firm, "reject", reasons=["outside"])
    firm.refresh_from_db()
    assert (firm.state, firm.reviews.last().reasons) == ("rejected", ["outside"])
    assert "بنگاه بیرون از استان است." in Message.objects.get().body


@pytest.mark.parametrize("verdict", ["approve", "reject", "ask"])
@pytest.mark.parametrize("has_left", [False, True])
@pytest.mark.usefixtures("second_clerk")
def test_nobody_reviews_a_firm_for_which_they_act_or_acted(client, staff, verdict, has_left):
    firm = application(user=staff, contact_email="office@example.org")
    reason("outside", use="reject")
    if has_left:
        firm.representatives.update(left_at=firm.applied_at)

    response = send(client, staff, firm, verdict, reasons=["outside"], message="متن")

    firm.refresh_from_db()
    assert (response.status_code, firm.state, len(steps(firm))) == (422, "applied", 1)
    assert errors(response)["__all__"] == [
        "شما نماینده فعلی یا سابق این بنگاه هستید؛ بنابراین شخص دیگری باید آن را بررسی کند."
    ]


@pytest.mark.parametrize("verdict", ["approve", "reject"])
def test_who_rejected_an_application_does_not_decide_on_the_next_one(client, staff, groups, verdict):
    firm = application(round=2)
    FirmReview.objects.create(firm=firm, round=1, act="rejected", by=staff)
    reason("outside", use="reject")
    other = build.user(is_staff=True)
    other.groups.add(groups[STAFF])

    refused = send(client, staff, firm, verdict, reasons=["outside"], message="متن")
    firm.refresh_from_db()
    assert (refused.status_code, firm.state) == (422, "applied")

    assert send(client, other, firm, verdict, reasons=["outside"], message="متن").status_code == 302


def test_who_comes_too_late_is_told_by_whom_it_was_decided_and_keeps_the_letter(client, staff, facilitator, firm_a):
    firm = application(user=firm_a)
    send(client, staff, firm, "approve")
    Message.objects.all().delete()

    response = send(client, facilitator, firm, "ask", message="نامه من")

    assert response.status_code == 409
    page = response.content.decode()
    assert f"{staff} قبلاً در" in page
    assert "نامه من" in page
    assert (Message.objects.count(), steps(firm)[-1][1]) == (0, "approved")


def test_a_page_from_before_the_answer_decides_nothing(client, staff):
    """The firm waits again, but it is not the one that was read."""
    firm = application()
    old = posted(firm, "approve")
    Firm.objects.filter(pk=firm.pk).update(row_version=firm.row_version + 2)
    client.force_login(staff)

    assert client.post(review_url(firm), old).status_code == 409


def test_a_review_row_never_changes(staff):
    row = application().reviews.get()

    with pytest.raises(Exception, match="قابل تغییر نیست"):
        FirmReview.objects.filter(pk=row.pk).update(message="دیگر")


def test_what_waits_leads_to_the_queue_for_facilitator_and_staff(client, facilitator, staff, supervisor):
    application(days=1)
    for person in (facilitator, staff):
        client.force_login(person)
        items = {item.title: item for item in client.get(reverse("admin:index")).context["waiting"]}

        assert (items["درخواست‌های عضویت در انتظار بررسی"].count, items["درخواست‌های تغییر در انتظار بررسی"].count) == (
            1,
            0,
        )
        assert items["درخواست‌های عضویت در انتظار بررسی"].url == "/admin/members/firm/review/#h-firms"
    client.force_login(supervisor)
    assert not [item for item in client.get(reverse("admin:index")).context["waiting"] if "بنگاه" in item.title]


def test_reviewer_reads_the_english_description(client, facilitator):
    firm = application(about_en="Irrigation sensors.")
    client.force_login(facilitator)

    assert "Irrigation sensors." in client.get(review_url(firm)).text

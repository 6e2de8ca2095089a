"""A tender follows its notice in Setad, and a request follows the case that was made of it."""

import datetime as dt
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.core import mail
from django.core.exceptions import ValidationError
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from filing import data_checks
from market.models import Need, ProcurementCase
from market.services.case_corrections import correct_case
from market.services.cases import check_case, reject_case
from market.services.need_cases import report_need
from market.services.need_reopening import restore_need
from market.services.needs import close_needs, withdraw_need, write_letters
from market.services.purchases import conclude_purchase
from persian.jalali import format_day, format_moment, today
from post.models import Message
from tests.market import build_cases, build_needs
from tests.market.people import delivered
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db
REPAIR = import_module("market.migrations.0013_tenders_follow_their_cases")
EDITOR = SimpleNamespace(connection=connection)


@pytest.fixture
def agent(client):
    build.cluster()
    user = build.user(email="union@example.org")
    client.force_login(user)
    return user


@pytest.fixture
def tender(agent):
    repair = build_firms.capability("repair", "تعمیر")
    build_needs.firm_of(build.user(email="firm@example.org"), letters=True, capabilities=[repair])
    facts = {"setad_number": "1103", "title": "تعمیر چاپگر", "text": "تعمیر چاپگر", "buyer_name": "شهرداری"}
    return build_needs.need(institution=build_needs.buyer(agent), capabilities=[repair], city="آبادان", **facts)


def moment(days):
    return timezone.localtime(timezone.now() + dt.timedelta(days=days)).replace(second=0, microsecond=0)


def boxes(deadline):
    deadline = timezone.localtime(deadline)
    return {"deadline_0": format_day(deadline.date(), "numeric"), "deadline_1": f"{deadline:%H:%M}"}


def correct(client, tender, **changes):
    """Send the form as its page shows it, with these changes."""
    url = reverse("market:purchase_correct", args=[tender.number])
    shown = dict(client.get(url).context["form"].initial)
    data = {name: value for name, value in shown.items() if value is not None} | boxes(shown["deadline"])
    return client.post(url, data | changes, follow=True)


def test_a_tender_s_sms_names_buyer_and_town(tender):
    person = build.user(email=None, mobile="+989161112233")
    build_needs.firm_of(person, letters=True, capabilities=tender.capabilities.all())
    write_letters()

    assert Message.objects.get(to=person.mobile).body.splitlines()[:2] == [
        "مناقصه جدید: تعمیر چاپگر",
        "شهرداری (آبادان)",
    ]


def test_a_correction_with_an_earlier_deadline_is_told_once_and_stays_on_the_page(client, tender):
    assert delivered() == ["firm@example.org"]
    deadline = moment(2)
    page = correct(client, tender, title="تعمیر پویشگر", **boxes(deadline))
    correct(client, tender)

    tender.refresh_from_db()
    assert (tender.title, tender.text, tender.deadline) == ("تعمیر پویشگر", "تعمیر پویشگر", deadline)
    assert tender.addenda.get().corrections == {"title": ["تعمیر چاپگر", "تعمیر پویشگر"]}
    assert [str(message)[:2] for message in page.context["messages"]][-1] == "۱ "
    assert delivered() == ["firm@example.org"]
    assert all(words in mail.outbox[0].body for words in ("کوتاه‌تر شده", "تعمیر چاپگر", format_moment(deadline)))
    assert "تعمیر چاپگر" in client.get(reverse("market:need_detail", args=[tender.number])).text


def test_an_unchanged_form_changes_nothing(client, tender):
    assert correct(client, tender).status_code == 200
    assert (tender.addenda.count(), Need.objects.get().deadline) == (0, tender.deadline)


def test_an_addendum_moves_a_tender_s_deadline_earlier_but_not_a_request_s(client, tender):
    request = build_needs.need(institution=tender.institution)
    urls = [reverse("market:need_act", args=[need.number, "extend"]) for need in (tender, request)]

    assert [client.post(url, boxes(moment(2))).status_code for url in urls] == [302, 422]
    assert client.get(reverse("market:purchase_correct", args=[request.number])).status_code == 404


def test_firms_that_match_only_after_the_correction_get_the_announcement(client, tender):
    network = build_firms.capability("network", "شبکه")
    build_needs.firm_of(build.user(email="new@example.org"), letters=True, capabilities=[network])
    delivered()
    correct(client, tender, capabilities=[network.pk, tender.capabilities.get().pk])

    assert delivered() == ["new@example.org"]


def test_a_closed_tender_reopens_when_setad_extends_it(client, tender):
    delivered()
    correct(client, tender, **boxes(moment(-1)))
    close_needs()
    assert Need.objects.get().state == "closed"

    correct(client, tender, **boxes(moment(5)))
    assert (Need.objects.get().is_open, delivered()) == (True, ["firm@example.org"])


def test_a_bad_correction_is_refused_at_its_field(client, tender):
    build_needs.need(setad_number="2204", institution=tender.institution)
    for changes, field in (
        ({"setad_number": "2204"}, "setad_number"),
        (boxes(moment(-30)), "deadline"),
        ({"title": ""}, "title"),
        ({"title": "دیگر", "seen": 7}, "__all__"),
    ):
        page = correct(client, tender, **changes)
        assert (page.status_code, list(page.context["form"].errors)) == (422, [field])
    assert (page.context["form"]["seen"].value(), tender.addenda.count()) == ("0", 0)


def test_a_correction_of_a_withdrawn_tender_shows_what_was_typed(client, tender, agent):
    delivered()
    withdraw_need(need=tender, why="لغو شد", by=agent)
    page = client.post(reverse("market:purchase_correct", args=[tender.number]), {"title": "نوشته من"})

    assert (page.status_code, "نوشته من</bdi>" in page.text, delivered()) == (422, True, ["firm@example.org"])
    assert mail.outbox[0].subject == "آگهی از سامانه خوشه برداشته شد: تعمیر چاپگر"
    assert ("در سامانه ستاد بررسی کنید" in mail.outbox[0].body, "لغو" in mail.outbox[0].body) == (True, False)


def facts(**fields):
    return build_cases.facts(**{"decided_on": today(), "amount": 900, "winner": "other_province"} | fields)


def outcome_of(need):
    return Need.objects.values_list("outcome", "amount").get(pk=need.pk)


def test_a_tender_s_outcome_follows_the_correction_of_its_case(tender, agent):
    delivered()
    case = conclude_purchase(need=build_needs.past(tender), by=agent, institution=tender.institution, **facts())

    case = correct_case(case=case, by=agent, seen=0, **facts(winner="local", amount=90))
    assert outcome_of(tender) == ("local", 90)
    correct_case(case=case, by=agent, seen=1, **facts(winner="cancelled"))
    assert (outcome_of(tender), delivered()) == (("cancelled", None), ["firm@example.org"])


def test_a_request_takes_its_case_s_amount_and_refuses_a_case_that_contradicts_it(agent):
    need = build_needs.need("decided", amount=900)
    case = report_need(need=need, by=agent, **facts())
    correct_case(case=case, by=agent, seen=0, **facts(amount=90))
    assert outcome_of(need) == ("outside", 90)

    with pytest.raises(ValidationError) as refused:
        correct_case(case=case, by=agent, seen=1, **facts(winner="cancelled"))
    assert (list(refused.value.error_dict), ProcurementCase.objects.get().winner) == (["winner"], "other_province")


def test_a_request_whose_case_was_rejected_can_be_reported_again(client, agent, staff):
    need = build_needs.need("decided", institution=build_needs.buyer(agent))
    case = check_case(case=report_need(need=need, by=agent, **facts()), by=staff, seen=0, supply="no")
    reject_case(case=case, by=staff, seen=1, reason="مبلغ نادرست است")

    url = reverse("market:need_case", args=[need.number])
    assert url in client.get(reverse("market:need_desk", args=[need.number])).text
    assert client.get(url).status_code == 200
    assert report_need(need=need, by=agent, **facts(amount=90)) == Need.objects.get().case != case


def test_the_migration_repairs_tenders_and_leaves_requests_to_staff():
    tender, request = (
        build_needs.need("decided", setad_number=number, amount=900, case=build_cases.row(winner="local", amount=90))
        for number in ("1103", None)
    )
    REPAIR.follow_cases(apps, EDITOR)

    assert (outcome_of(tender), outcome_of(request)) == (("local", 90), ("outside", 900))
    assert [finding.key for finding in data_checks.open_findings("market.differing_cases")] == [request.key]


def test_whoever_the_last_release_told_hears_of_a_correction_once(client, tender):
    delivered()
    Message.objects.update(kind_name="", about="", facts=None, owner=None)
    REPAIR.name_announcements(apps, EDITOR)
    correct(client, tender, city="اهواز")

    assert (delivered(), mail.outbox[0].subject) == (["firm@example.org"], "اصلاح مناقصه: تعمیر چاپگر")


def test_restored_announcement_does_not_speak_of_a_cancellation(tender, agent):
    for step in (withdraw_need, restore_need):
        delivered()
        step(need=tender, why="اشتباه", by=agent)
    delivered()

    assert mail.outbox[-1].subject == "انتشار دوباره آگهی: تعمیر چاپگر"

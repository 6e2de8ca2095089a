"""The page on which people land, with what all rooms put there: firms, learners, institutions, and what it costs."""

import datetime as dt
import re

import pytest
from django.utils import timezone

from accounts.models import User
from market.models import NeedAnswer
from persian.jalali import today
from tests.accounts.test_start import titles
from tests.handover import build_handover
from tests.ideas import build_ideas
from tests.market import build_cases, build_needs
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Certificate, Course, EnrolmentRequest

pytestmark = pytest.mark.django_db
HOME = "/accounts/"
OFFICE, ASKED = "دبیرخانه خوشه", "کارهای شما"


@pytest.fixture
def web():
    """A capability with the branch that it is in."""
    return build_firms.capability(parent=build_firms.capability("software", "نرم‌افزار"))


def lands(client, user):
    client.force_login(user)
    return titles(client.get(HOME).text)


@pytest.mark.usefixtures("office_phone")
def test_a_firm_finds_what_fits_it_and_the_offer_that_won(client, firm_a, web):
    firm = build_needs.firm_of(firm_a, name="کارون داده", capabilities=[web])
    other = build_firms.capability("repair", "تعمیر")
    build_needs.need(title="سایت بیمارستان", capabilities=[web.parent])
    build_needs.need(title="تعمیر رایانه", capabilities=[other])
    answered = build_needs.need(title="سایت شهرداری", capabilities=[web])
    build_needs.answer(answered, firm)
    won = build_needs.need("decided", title="سایت بندر")
    build_needs.answer(won, firm, state=NeedAnswer.State.CHOSEN)
    build_trainings.course(title="امنیت شبکه")

    assert lands(client, firm_a) == [
        "کارون داده", ASKED, "سایت بندر", "فرصت‌های مناسب شما", "سایت بیمارستان", "امنیت شبکه", OFFICE,
    ]  # fmt: skip


def test_a_question_about_an_idea_reaches_who_had_it(client, firm_a, firm_b):
    build_ideas.idea("asked", title="بازارچه", question="برای چند نفر؟", user=firm_a)
    build_ideas.idea("asked", title="پایگاه", question="کجا؟", firm=build_needs.firm_of(firm_a))

    assert {title for title in lands(client, firm_a) if title in ("بازارچه", "پایگاه")} == {"بازارچه", "پایگاه"}
    assert "برای چند نفر؟" in client.get(HOME).text
    assert ASKED not in lands(client, firm_b)


def test_each_of_two_firms_finds_its_own(client, firm_a, web):
    build_needs.firm_of(firm_a, name="الف", capabilities=[web])
    build_needs.firm_of(firm_a, name="ب", capabilities=[build_firms.capability("repair", "تعمیر")])
    build_needs.need(title="سایت", capabilities=[web])
    build_trainings.course(title="امنیت شبکه")

    found = lands(client, firm_a)

    assert found[0] == "حساب من"
    assert found.index("الف") < found.index("سایت") < found.index("ب")
    assert found.count("سایت") == found.count("امنیت شبکه") == 1


@pytest.mark.usefixtures("office_phone")
def test_a_learner_finds_courses_certificates_and_what_comes_next(client):
    person = build.user("سارا", email="sara@example.org")
    User.objects.filter(pk=person.pk).update(is_mobile_verified=True)
    learner = build_trainings.learner("سارا", user=person)
    build_trainings.enrolment(build_trainings.course(title="پایتون"), learner)
    offered = build_trainings.enrolment(build_trainings.course(title="شبکه"), learner, "offered")
    past = build_trainings.course(Course.State.CLOSED, title="دوربین", days=(-9,))
    done = build_trainings.enrolment(past, learner, "completed", ended_at=timezone.now() - dt.timedelta(days=2))
    Certificate.objects.create(enrolment=done, code="ABCD-EFGH-JKMN", payload={}, sha256="")
    build_trainings.course(title="امنیت")
    build_trainings.course(title="ویژه اعضا", eligibility="members")

    page = lands(client, person)

    assert page == [
        "حساب من", ASKED, "دوربین", "شبکه", "دوره‌های من", "شبکه", "پایتون", "دوره‌های گذرانده‌شده", "دوربین",
        "دوره‌های پیشنهادی", "امنیت", "عضویت", "بنگاه دارید؟", OFFICE,
    ]  # fmt: skip
    text = client.get(HOME).text
    assert "/certificates/ABCD-EFGH-JKMN/" in text
    assert f"/trainings/mine/#c-{offered.pk}" in text


def test_a_place_that_a_firm_asked_for_waits_for_the_person_s_word(client, firm_a):
    person, firm = build.user(email="sara@example.org"), build_firms.firm("کارون داده")
    person.emailaddress_set.update_or_create(email=person.email, defaults={"verified": True, "primary": True})
    for contact in (person.email, "other@example.org"):
        EnrolmentRequest.objects.create(
            course=build_trainings.course(title=contact),
            full_name="سارا",
            contact=contact,
            firm=firm,
            invited_by=firm_a,
        )

    assert lands(client, person)[1:3] == [ASKED, "sara@example.org"]
    assert "کارون داده شما را برای این دوره معرفی کرده است." in client.get(HOME).text


def test_who_speaks_for_an_institution_finds_its_plans_cases_and_what_is_owed(client):
    person = build.user()
    buyer = build_needs.buyer(person)
    plan = build.plan(lead=buyer)
    build.activity(plan)
    build.approve(plan)
    plan.state = "running"
    plan.save()
    build_needs.past(build_needs.need(title="سامانه نوبت‌دهی", institution=buyer))
    duty = build_handover.duty("transferred", title="خبرنامه", due_on=today() - dt.timedelta(3))
    build_handover.officer(duty.receiver, person)

    found = lands(client, person)

    assert found[:4] == ["حساب من", ASKED, "قبول مسئولیت واگذارشده", "سامانه نوبت‌دهی"]
    assert found[4].startswith("گزارش پیشرفت فعالیت‌های نهاد شما")
    ways = client.get(HOME).text.partition('class="lines ways"')[2].partition("</ul>")[0]
    pages = ["درخواست‌های خرید نهاد شما", "خریدهای خارج از استان", "برنامه‌های نهاد شما", "وظایف واگذاری شبکه من"]
    assert [name for name in re.findall(r"<b>(.*?)</b>", ways) if name in pages] == pages


def test_staff_reach_their_desk_by_one_press(client, staff, council_member):
    build_cases.case()
    client.force_login(staff)
    page = client.get(HOME).text
    assert 'href="/admin/market/' not in page
    assert re.search(r'<a class="btn" href="/admin/">', page)
    build.seat(user=council_member)  # without a seat there is no member's page to go to
    client.force_login(council_member)
    page = client.get(HOME).text
    assert re.search(r'<a class="btn" href="/council/desk/">', page)


@pytest.mark.parametrize("count", [1, 3])
def test_the_page_costs_the_same_whatever_stands_on_it(client, firm_a, web, count, django_assert_num_queries):
    learner = build_trainings.learner(user=firm_a)
    build_firms.return_round()
    network = build_handover.network()
    build_handover.officer(network, firm_a)
    buyer = build_needs.buyer(firm_a)
    for _number in range(count):
        firm = build_needs.firm_of(firm_a, capabilities=[web], active_since=build_firms.LONG_AGO)
        need = build_needs.need("decided")
        build_needs.answer(need, firm, state=NeedAnswer.State.CHOSEN)
        build_needs.need(capabilities=[web])
        build_needs.past(build_needs.need(institution=buyer))
        build_trainings.enrolment(build_trainings.course(), learner)
        build_trainings.enrolment(build_trainings.course(), firm=firm, state="offered")
        build_trainings.course()
        build_handover.duty("transferred", receiver=network)
        firm.enquiries.create(name="مشتری", contact="a@example.org", text="سلام")
    client.force_login(firm_a)
    client.get(HOME)

    with django_assert_num_queries(34):
        client.get(HOME)

"""The reminder of the next visit: on the desk while it is due, by mail once for each two months without a visit."""

import datetime as dt

import pytest
import time_machine
from django.core import mail
from django.core.management import call_command

from actionplans.models import SupervisionVisit
from actionplans.notifications import visits
from persian.jalali import to_gregorian
from post.models import Message
from tests.actionplans.build_desk import approved_plan
from tests.support import build

pytestmark = pytest.mark.django_db
DUE = to_gregorian(1403, 3, 1)  # two months after the first day of the year


@pytest.fixture
def plan():
    with on(to_gregorian(1402, 12, 20)):
        return approved_plan(year=build.year(approved_on=to_gregorian(1402, 12, 20)))[0]


def on(day):
    return time_machine.travel(dt.datetime.combine(day, dt.time(12), tzinfo=dt.UTC), tick=False)


def tick_on(day):
    with on(day):
        visits.remind_of_visits()


def keys():
    return sorted(Message.objects.values_list("key", flat=True))


@pytest.mark.parametrize(
    ("day", "months", "then"),
    [
        ((1403, 1, 1), 2, (1403, 3, 1)),
        ((1403, 4, 31), 2, (1403, 6, 31)),
        ((1403, 6, 31), 2, (1403, 8, 30)),
        ((1403, 11, 30), 2, (1404, 1, 30)),
        ((1402, 10, 30), 2, (1402, 12, 29)),
        ((1403, 12, 30), 12, (1404, 12, 29)),
    ],
)
def test_months_are_jalali_ones_and_a_shorter_month_ends_earlier(day, months, then):
    assert visits.months_after(to_gregorian(*day), months) == to_gregorian(*then)


def test_the_desk_reminds_from_the_day_on_which_two_months_have_passed(supervisor, facilitator, plan):
    seen = {}
    for day in (DUE - dt.timedelta(days=1), DUE):
        with on(day):
            seen[day] = visits.waiting_items(supervisor)[0].count
            assert visits.waiting_items(facilitator) == []  # who may not record a visit

    assert list(seen.values()) == [0, 1]


@pytest.mark.usefixtures("english")
def test_first_visit_counts_from_a_late_approval(supervisor):
    with on(to_gregorian(1403, 7, 10)):
        year = approved_plan(year=build.year(approved_on=to_gregorian(1403, 7, 10)))[0].year
    assert visits.next_due(year) == to_gregorian(1403, 9, 10)
    with on(to_gregorian(1403, 9, 9)):
        assert visits.waiting_items(supervisor)[0].count == 0
    with on(to_gregorian(1403, 9, 10)):
        [item] = visits.waiting_items(supervisor)
    assert item.count == 1
    assert item.hint == "There have been no visits since the year was approved on 1 October 2024."


def test_a_visit_quiets_the_reminder_for_two_months(supervisor, plan):
    build.visit([plan], visited_on=to_gregorian(1403, 4, 10))

    counts = []
    for day in [(1403, 6, 9), (1403, 6, 10)]:
        with on(to_gregorian(*day)):
            [item] = visits.waiting_items(supervisor)
            counts.append((item.count, item.hint))

    assert counts == [(0, "آخرین بازدید در ۱۰ تیر ۱۴۰۳ بوده است."), (1, "آخرین بازدید در ۱۰ تیر ۱۴۰۳ بوده است.")]


def test_a_visit_that_was_due_on_the_last_day_of_the_year_waits_until_it_is_made(supervisor, plan):
    """Nothing more falls due afterwards, and nobody gets another mail of it."""
    after = plan.year.end + dt.timedelta(days=40)
    with on(after):
        due = visits.overdue_since(plan.year)
        assert visits.waiting_items(supervisor)[0].count == 1
    assert due == to_gregorian(1403, 11, 1)
    tick_on(after)
    assert keys() == []

    build.visit([plan], visited_on=after)

    with on(after):
        assert visits.waiting_items(supervisor)[0].count == 0


def test_two_running_years_each_have_their_own_visit(supervisor, plan):
    with on(plan.year.end):
        second = approved_plan(year=build.year(1404))[0]
    build.visit([plan], visited_on=plan.year.end)

    with on(to_gregorian(1404, 3, 1)):
        [item] = visits.waiting_items(supervisor)
    tick_on(to_gregorian(1404, 3, 1))

    assert (item.count, item.url) == (1, "/admin/actionplans/visits/record/?year=1404")
    assert keys() == [f"visit-due/1404/{to_gregorian(1404, 3, 1)}/{supervisor.pk}"]
    assert second.year.year == 1404


def test_others_and_years_that_do_not_run_are_not_reminded(supervisor, council_member, administrator, firm_a, plan):
    plan.year.state = "approved"
    plan.year.save(update_fields=["state"])

    with on(DUE):
        [item] = visits.waiting_items(supervisor)
        assert (item.count, item.hint) == (0, "ناظر در طول سال، هر دو ماه یک بار از برنامه‌ها بازدید می‌کند.")
        assert [visits.waiting_items(person) for person in (council_member, administrator, firm_a)] == [[], [], []]
    tick_on(DUE)
    assert keys() == []


def test_the_number_on_the_first_page_leads_to_the_form_or_to_the_list(client, supervisor, facilitator, plan):
    with on(DUE):
        urls = [visits.waiting_items(supervisor)[0].url, visits.visits_url(plan.year, may_record=False)]
        for person, url in zip((supervisor, facilitator), urls, strict=True):
            client.force_login(person)
            assert client.get(url).status_code == 200
            assert (url in client.get("/admin/").text) == (person == supervisor)

    assert urls == ["/admin/actionplans/visits/record/?year=1403", "/admin/actionplans/supervisionvisit/?year=1403"]


def test_the_clock_mails_each_of_them_once_for_each_two_months(supervisor, facilitator, staff, plan):
    for day in (DUE - dt.timedelta(days=1), DUE, DUE, to_gregorian(1403, 4, 31)):
        tick_on(day)
    first = keys()
    tick_on(to_gregorian(1403, 5, 1))

    assert first == sorted(f"visit-due/1403/{DUE}/{person.pk}" for person in (supervisor, facilitator))
    assert len(keys()) == 4
    assert set(Message.objects.values_list("to", flat=True)) == {supervisor.email, facilitator.email}


def test_a_visit_ends_the_mails_until_two_months_have_passed_again(supervisor, plan):
    tick_on(DUE)
    build.visit([plan], visited_on=DUE)
    tick_on(to_gregorian(1403, 4, 31))
    assert len(keys()) == 1

    tick_on(to_gregorian(1403, 5, 1))

    assert keys()[1] == f"visit-due/1403/{to_gregorian(1403, 5, 1)}/{supervisor.pk}"


def test_the_mail_is_in_the_persons_language_and_leads_to_the_desk(supervisor, person_in, plan):
    supervisor.language = "en"
    supervisor.save(update_fields=["language"])
    tick_on(DUE)

    message = Message.objects.get()
    assert (message.language, message.subject) == ("en", "A supervision visit is due")
    assert message.body == (
        "There have been no visits since the year started on 20 March 2024. As of 21 May 2024, another two months of "
        "1403 had passed without a supervision visit.\n\nThe supervisor can record a visit here:\n"
        "https://portal.example/en/admin/actionplans/visits/record/?year=1403"
    )


def test_who_may_not_sign_in_or_has_no_mail_gets_none(supervisor, facilitator, plan):
    supervisor.is_active = False
    supervisor.save(update_fields=["is_active"])
    facilitator.email, facilitator.mobile = None, "+989120000000"
    facilitator.save(update_fields=["email", "mobile"])

    tick_on(DUE)

    assert (keys(), mail.outbox) == ([], [])


def test_the_clock_of_the_house_runs_it(supervisor, plan):
    with on(DUE):
        call_command("tick")

    assert f"visit-due/1403/{DUE}/{supervisor.pk}" in keys()
    assert not SupervisionVisit.objects.exists()

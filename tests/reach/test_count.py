"""Firms reached: each firm once, whatever reached it and however often."""

import datetime as dt

from actionplans.models import Indicator
from actionplans.registries.measures import breakdown_of, with_live
from council.services.modules import switch_modules
from members.services.merging import merge_firms
from notices.models import Notice
from ops.demo.context import pick
from persian.jalali import today
from reach.domain.call_list import CallList
from reach.domain.counts import firms_reached
from reach.domain.sources import KINDS
from tests.market import build_joint, build_needs
from tests.members import build_firms
from tests.reach import build_reach
from tests.reach.build_reach import ago
from tests.support import build
from tests.trainings import build_trainings


def course(firms, days_ago, state="closed", result="completed", **fields):
    made = build_trainings.course(state=state, days=(-days_ago,), seats=50, **fields)
    for firm in firms:
        build_trainings.enrolment(made, firm=firm, state=result)


def bid(firms, days_ago, network, state="closed", bid_state="submitted"):
    """The first firm leads, and the last one was asked but did not confirm."""
    need = build_needs.need(state, ends_in=dt.timedelta(days=-days_ago, hours=-1))
    made = build_needs.answer(need, firms[0], state=bid_state)
    for firm in firms[1:]:
        confirmed = None if firm is firms[-1] else need.opened_at
        made.partners.create(firm=firm, network=network, share=10, task="نصب", confirmed_at=confirmed)


def purchase(firms, days_ago, network):
    """The last firm had left before the purchase was made."""
    made = Notice.objects.create(
        title="کاغذ", text="A4", unit="بسته", to_network=network, from_network=network, by=build.user(),
        last_day=ago(days_ago), bought="ده بسته", bought_on=ago(days_ago),
    )  # fmt: skip
    for firm in firms:
        made.replies.create(firm=firm, is_coming=True, amount=2, is_left_out=firm is firms[-1])


def overlapping_events(firms, plans, network):
    """Makes the rows, and returns what a person would note on paper: (firm, kind, day, plan) for each contact."""
    noted = []
    for turn in range(6):
        for name in ("visits", "gatherings", "courses", "bids", "joint", "purchase"):
            some = [firms[(pick(0, 24, turn, name) + step) % 25] for step in (0, 1, 7)]
            days, plan = pick(1, 420, turn, name, "day"), [*plans, None][turn % 3]
            if name == "visits":
                for firm in some * 2:
                    build_reach.visit(firm, days, plan=plan)
            elif name == "gatherings":
                build_reach.gathering(some, days, plan=plan)
            elif name == "courses":
                course(some * 2, days, plan=plan)
            elif name == "joint":
                build_reach.joint_action(some, days, plan=plan)
            else:
                (bid if name == "bids" else purchase)([*some, firms[25]], days, network)
                plan = None
            noted += [(firm, name.replace("purchase", "joint"), ago(days), plan) for firm in some]
    return noted


def near_misses(firms, plan, network):
    build_reach.gathering(firms, came=None, plan=plan)
    build_reach.gathering(firms, came=0, plan=plan)
    build_reach.gathering(firms, state="cancelled", why="باران", plan=plan)
    course(firms, 3, result="no_show", plan=plan)
    course(firms, 3, state="cancelled", cancelled_because="استاد نیامد", plan=plan)
    bid(firms, 3, network, bid_state="withdrawn")
    bid(firms, 3, network, state="withdrawn")
    bid(firms, -3, network, state="open")
    build_reach.joint_action([], network=network, plan=plan)
    build_reach.joint_action(firms, -5, plan=plan)


def test_thirty_firms_with_overlapping_events_equal_an_independent_count(plan, staff, office):
    firms = [build_firms.firm(f"Firm {number}x", active_since=dt.date(2023, 1, 1)) for number in range(30)]
    plans, network, year = [plan, build.plan(weight=0)], build_joint.network(*firms), plan.year
    noted = overlapping_events(firms, plans, network)
    near_misses(firms[25:], plan, network)
    build_reach.gathering(firms[:2], 2, plan=plan)
    noted += [(firm, "gatherings", ago(2), plan) for firm in firms[:2]]
    merge_firms(keep=firms[0], duplicate=firms[1], by=staff)
    noted = [(firms[0] if firm is firms[1] else firm, *rest) for firm, *rest in noted]

    def counted(first, last, kind=None, of_plan=None):
        rows = [row for row in noted if first <= row[2] <= last and kind in (None, row[1])]
        return {row[0].pk for row in rows if of_plan in (None, row[3])}

    for period in ((year.start, year.end), (ago(500), today()), (ago(90), ago(30)), (ago(2), ago(2))):
        reach = firms_reached(*period)
        assert reach.firm_ids == counted(*period)
        assert reach.by_kind == {kind: len(counted(*period, kind)) for kind in KINDS}
        assert reach.by_plan == {one.pk: len(found) for one in plans if (found := counted(*period, of_plan=one))}
    total, of_plan = len(counted(year.start, year.end)), len(counted(year.start, year.end, of_plan=plan))
    assert 1 < of_plan < total < sum(firms_reached(year.start, year.end).by_kind.values())
    assert f" {total} each counted once" in office.open("/en/admin/reach/visit/").text

    for measure, expected in (("cluster-reach", total), ("plan-reach", of_plan)):
        indicator = build.indicator(plan, measure=measure)
        assert with_live(Indicator.objects.filter(pk=indicator.pk), today()).get().live == expected
        assert breakdown_of(indicator, today())[1][-1][1] == expected

    active = {firm.pk for firm in firms if firm is not firms[1]}
    missed = CallList(staff, ago(364), today())
    assert set(missed.keys()) == active - counted(ago(364), today())
    assert {firm.pk for firm in missed.firms()} == set(missed.keys())


def test_an_empty_portal_has_reached_nobody(django_assert_num_queries):
    with django_assert_num_queries(1):
        reach = firms_reached(today(), today())
    assert (reach.total, set(reach.by_kind.values()), reach.by_plan) == (0, {0}, {})


def test_a_sealed_bid_changes_no_page_until_its_deadline(firm, office, clock):
    need = build_needs.need(title="Network cabling", ends_in=dt.timedelta(hours=2))
    member = f"/en/admin/members/firm/{firm.pk}/change/"
    urls = [member, f"{member}?export=timeline", "/en/admin/reach/visit/", "/en/admin/reach/visit/call-list/"]
    before = [office.open(url).text for url in urls]
    build_needs.answer(need, firm, price=123456)
    assert [office.open(url).text for url in urls] == before

    clock.move_to(need.deadline)
    page, _file, visits, missed = (office.open(url).text for url in urls)
    assert "Network cabling" in page
    assert "123" not in page.replace(firm.national_id, "")
    assert "Bids: 1" in visits
    assert "Karun" in before[-1]
    assert "Karun" not in missed


def test_staff_who_bid_on_a_request_learn_nothing_of_a_rival(firm, office):
    need = build_needs.need("closed", title="Network cabling")
    build_needs.answer(need, firm)
    build_needs.answer(need, build_needs.firm_of(office.user))
    assert "Network cabling" not in office.open(f"/en/admin/members/firm/{firm.pk}/change/").text
    assert "Karun" in office.open("/en/admin/reach/visit/call-list/").text


def test_switching_the_market_off_hides_bids_but_changes_no_count(firm, office):
    build_needs.answer(build_needs.need("closed", title="Network cabling"), firm)
    switch_modules(choices={"market": False}, by=None)
    assert "Network cabling" not in office.open(f"/en/admin/members/firm/{firm.pk}/change/").text
    assert firms_reached(today(), today()).total == 1


def test_the_list_has_this_years_unreached_members_the_never_reached_first(firm, office):
    for name, days, state in (("Recent", 306, "active"), ("Longago", 307, "active"), ("Departed", 400, "left")):
        build_reach.visit(build_firms.firm(name, state=state, active_since=dt.date(2022, 1, 1)), days)
    page = office.open("/en/admin/reach/visit/call-list/")
    assert [name.strip() for name in page.tree.xpath("//tbody/tr/th/a/bdi/text()")] == ["Karun", "Longago"]
    assert "Karun" not in office.open(page.url, {"q": "longa"}).text
    assert all("Ahvaz" in office.open(page.url, {"q": city}).text.partition("Karun")[2] for city in ("ahv", "اهواز"))
    assert firms_reached(ago(400), today()).total == 3


def test_the_timeline_has_each_kind_once_and_the_newest_first(firm, plan, office):
    other = build_firms.firm("Arvand")
    network = build_joint.network(firm, other)
    build_reach.visit(firm, 1, note="Wants interns")
    build_reach.gathering([firm], 2, came=3, title="Round table", plan=plan)
    build_reach.gathering([firm], 2, title="Called off", state="cancelled", why="Rain")
    course([firm, firm, other], 3, title="Pricing")
    bid([other, firm, build_firms.firm()], 4, network)
    build_reach.joint_action([firm, other], 0, title="Shared stand", network=network)
    build_reach.joint_action([other], 0, title="Without Karun", network=network)
    page = office.open(f"/en/admin/members/firm/{firm.pk}/change/")
    shown = [" ".join(item.text_content().split()) for item in page.tree.xpath("//*[@class='timeline']//li")]
    shown = [line for line in shown if not line.startswith("Joined")]
    expected = ["With Arvand", "Wants interns", f"3 people attended · Plan {plan.number}", "2 people attended", "Bid ·"]
    assert len(shown) == len(expected)
    assert [words for words, line in zip(expected, shown, strict=True) if words not in line] == []
    assert "4 times" in page.text
    links = page.tree.xpath("//*[@class='timeline']//a/@href")
    assert links
    for link in links:
        office.open(link)

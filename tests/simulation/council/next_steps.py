"""Invariants on getting on: what is unfinished has a next step, and no link or button breaks."""

from actionplans.models import ActionPlan, Funding
from council.models import AgendaItem, Decision, Meeting, ProgramYear, Seat
from tests.simulation.council.records import admin_url
from tests.simulation.machine import invariant, rolled_back

NEXT_STATE = {"draft": "called", "called": "held", "held": "confirmed", "confirmed": "published"}
REMEDIES = {"decisions": "withdraw-", "attendance": "rest"}  # the button that supplies what a disabled step needs


class NextStepInvariants:
    @invariant(every=6)
    def what_is_unfinished_has_a_next_step(self):
        stuck = [(self.item_can_move, item) for item in self.stranded_items().order_by("pk")]
        drafts = ActionPlan.objects.filter(approved_by=None, year__state="planning")
        stuck += [(self.plan_can_be_proposed, plan) for plan in drafts.order_by("pk")]
        stuck += [(self.pledge_can_be_proposed, funding) for funding in self.free_pledges().order_by("pk")]
        stuck += [(self.ballot_can_end, ballot) for ballot in self.finished_ballots()]
        stuck += [(self.meeting_can_go_on, one) for one in Meeting.objects.filter(state__in=NEXT_STATE).order_by("pk")]
        step, row = self.pick(stuck)
        step(self.browser(self.facilitator), row)

    def item_can_move(self, browser, item):
        url = admin_url("council_agendaitem_move", item.pk)
        board = browser.open(admin_url("council_meeting_board", item.meeting_id))
        assert url in board.links, f"Meeting {item.meeting.key} ({board.url}) offers no way on for {item.title}"
        browser.open(url).form("held_on").submit({"meeting": "", "held_on": self.day_for_meeting()}).accepted()

    def plan_can_be_proposed(self, browser, plan):
        live = plan.proposals.filter(decision__state="proposed").exclude(
            decision__agenda_item__meeting__state="cancelled"
        )
        if not live.exists():
            page = browser.open(admin_url("actionplans_propose", plan.year.year))
            assert plan.title in page.text, f"Plan {plan.key} waits for no decision, and cannot be proposed"

    def pledge_can_be_proposed(self, browser, funding):
        page = browser.open(admin_url("actionplans_funding_change", funding.pk))
        assert page.tree.xpath("//main//a[contains(@href, '/edit/#budget')]"), (
            f"The pledge to plan {funding.plan.key} is neither proposed nor editable"
        )

    def ballot_can_end(self, browser, ballot):
        page = browser.open(admin_url("council_decision_ballot", ballot.decision_id))
        assert page.find_form(action="/close/") or page.errors, "No result can be recorded, and no reason is given"
        page.form(button=("step", "withdraw")).submit({"step": "withdraw", "why": "Overtaken"}).accepted()

    def meeting_can_go_on(self, browser, meeting):
        page = browser.open(admin_url("council_meeting_board", meeting.pk))
        ways = ("move-", *(REMEDIES[need] for need in page.tree.xpath("//button/@data-needs") if need in REMEDIES))
        offered = [value for form in page.forms for _name, value in form.buttons if value.startswith(ways)]
        assert offered, f"Meeting {meeting.key} ({meeting.state}) offers no step"

    @invariant(every=3)
    def nothing_waits_in_two_places(self):
        open_items = AgendaItem.objects.filter(carried_to=None).values_list("title", flat=True)
        assert len(open_items) == len(set(open_items)), f"An item goes on twice: {sorted(open_items)}"

    @invariant(every=12)
    def links_open_and_buttons_do_not_break(self):
        """A page of the admin, some of its links, and one of its buttons with the form as it stands."""
        browser = self.browser(self.pick([self.facilitator, self.facilitator, self.staff, self.supervisor]))
        name, rows = self.pick(
            [
                ("council_meeting_board", Meeting.objects.all()),
                ("council_meeting_papers", Meeting.objects.all()),
                ("council_decision_change", Decision.objects.all()),
                ("council_seat_change", Seat.objects.all()),
                ("actionplans_actionplan_change", ActionPlan.objects.all()),
                ("actionplans_actionplan_history", ActionPlan.objects.all()),
                ("actionplans_funding_change", Funding.objects.all()),
                ("actionplans_year", ProgramYear.objects.all()),
            ]
        )
        row = self.pick(list(rows.order_by("pk"))[-6:])
        page = browser.get(admin_url(name, row.year if isinstance(row, ProgramYear) else row.pk))
        self.require(page.status == 200)
        own = set(page.tree.xpath("//main//a/@href"))
        pages = [page, *(browser.open(link) for link in self.some([link for link in page.links if link in own], 3))]
        forms = [form for one in pages for form in one.forms if form.method == "post" and "logout" not in form.action]
        buttons = [(form, button) for form in forms for button in form.buttons]
        for form, (button, value) in self.some(buttons, 2):
            with rolled_back():
                result = form.submit({button: value} if button else {})
            assert result.status not in {403, 404, 405}, (
                f"{form.page.url} offers {value or form.action}: {result.status}"
            )

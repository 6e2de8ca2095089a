"""The end of a programme: meetings, sign-offs, plans and changes of its length, in any order."""

import datetime as dt

from django.urls import reverse

from actionplans.models import ActionPlan
from actionplans.services import propose_plans
from council import services
from council.models import Cluster, Decision, Meeting, ProgramYear
from persian.jalali import year_bounds, year_of
from tests.conftest import make_person
from tests.simulation.machine import Simulation, action, invariant
from tests.support import build
from tests.support.ending import (
    approve_plan,
    morning,
    profile_url,
    proposal_today,
    propose_plan,
    sign_off,
)


class Ending(Simulation):
    starts_at = morning(1403, 12, 1)
    language = "en"
    follow_ups = {
        "hand_over": ["propose", "revoke_handover", "propose_draft"],
        "propose": ["revoke_handover", "change_length", "adopt"],
        "open_for_drafts": ["add_draft"],
        "add_draft": ["propose_draft", "hand_over", "change_length"],
        "propose_draft": ["revoke_handover", "change_length", "adopt"],
    }
    history_length = 50
    seeds = (1, 2, 3)

    def set_up(self):
        self.staff = make_person("staff")
        build.year(state="planning")
        approve_plan(self.staff)
        self.length, self.signed = 3, None
        self.programmes_own = {1403}  # years with plans that were approved without a sign-off

    @action(weight=3)
    def time_passes(self):
        self.advance(days=self.pick([1, 30, 120]))

    @action(weight=3)
    def add_meeting(self):
        day = self.today + dt.timedelta(days=self.pick([0, 40, 400]))
        values = {"held_on": day.isoformat(), "ends_at": self.pick(["", "", "10:00"])}
        before = ProgramYear.objects.count()
        page = self.browser(self.staff).open(reverse("admin:council_meeting_add")).form("held_on").submit(values)
        assert not page.errors or ProgramYear.objects.count() == before, "A refused form opened a year"
        page.accepted()

    @action()
    def cancel_meeting(self):
        meeting = self.pick(Meeting.objects.filter(state="draft"))
        services.move_meeting(meeting=meeting, state="cancelled", by=self.staff, why="Holidays")

    @action()
    def prepare_ballot(self):
        services.propose_by_mail(title=self.unique("Ballot"), text="It is agreed.")

    @action(weight=2)
    def hand_over(self):
        self.require(self.signed is None)
        self.signed = sign_off(self.staff)

    @action(weight=2)
    def revoke_handover(self):
        self.require(self.signed)
        services.revoke_decision(decision=self.signed, by=self.staff, why="A mistake")
        self.signed = None
        self.reach("revoked")

    @action(weight=2)
    def propose(self):
        propose_plan(self.staff)

    def opening_page(self):
        return self.browser(self.staff).open(reverse("admin:actionplans_planning"), {"open": 1})

    def draft_years(self):
        """The unopened years after the programme that are under way, or begin within 90 days."""
        later = range(max(1401 + self.length, year_of(self.today)), year_of(self.today) + 2)
        near = {year for year in later if (year_bounds(year)[0] - self.today).days <= 90}
        return [] if self.signed else sorted(near - set(ProgramYear.objects.values_list("year", flat=True)))

    @action(weight=6)
    def open_for_drafts(self):
        year = str(self.pick(self.draft_years()))
        self.opening_page().form(button=("year", year)).submit({"year": year}, twice=self.chance(0.25)).accepted()
        self.reach("opened for drafts")

    @action()
    def add_draft(self):
        build.plan(year=self.pick(ProgramYear.objects.filter(year__gt=1400 + self.length, end__gte=self.today)))

    @action()
    def propose_draft(self):
        plan = self.pick(ActionPlan.objects.proposable().filter(year__end__gte=self.today))
        propose_plans(decision=proposal_today(), plans=[plan], by=self.staff)
        assert self.signed or plan.year.year <= 1400 + self.length, "A draft of a later year was proposed"

    @action(weight=2)
    def adopt(self):
        decision = self.pick(Decision.objects.filter(state="proposed", plan_proposals__isnull=False))
        services.adopt_decision(decision=decision, by=self.staff)
        if self.signed is None:
            self.programmes_own.update(decision.plan_proposals.values_list("plan__year__year", flat=True))

    @action(weight=2)
    def change_length(self):
        length = self.pick([2, 3, 3, 4, 5])
        self.browser(self.staff).open(profile_url()).form("years").submit({"years": length}).accepted()
        if self.signed and length > self.length:
            assert 1400 + length <= year_of(self.signed.adopted_on)
        self.length = length

    @invariant()
    def only_staff_change_the_length(self):
        assert Cluster.objects.get().years == self.length
        assert max(self.programmes_own) <= 1400 + self.length

    @invariant()
    def later_plans_need_a_sign_off(self):
        assert self.signed or not ActionPlan.objects.approved().filter(year__year__gt=1400 + self.length).exists()

    @invariant(every=3)
    def later_years_are_offered_for_drafts(self):
        offered = self.opening_page().tree.xpath("//*[@id='draft-years']//button/@value")
        assert offered == [str(year) for year in self.draft_years()]

    @invariant(every=3)
    def later_years_are_labelled(self):
        later = ProgramYear.objects.filter(year__gt=1400 + self.length)
        if self.signed:
            later = later.filter(year__lt=year_of(self.signed.adopted_on))
        assert self.browser().open("/en/progress/").text.count("After the programme") == len(later)
        if later:
            self.reach("after the programme")

    @invariant(every=5)
    def sign_off_is_ticked_while_in_force(self):
        page = self.browser(self.staff).open(reverse("admin:ending"))
        assert bool(page.tree.xpath("//*[@id='step-sign-off']/*[@class='disc done']")) == bool(self.signed)

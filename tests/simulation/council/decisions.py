"""Proposals, at a meeting or by mail: what is adopted is what was shown, and a revocation undoes just that."""

from decimal import Decimal

from actionplans.models import ActionPlan, Baseline, Funding
from council import services
from council.domain.electorate import quorum_of
from council.domain.voters import voters_of
from council.models import Ballot, BallotPaper, Decision, Meeting, ProgramYear, Seat
from council.services import ballots
from council.services.revoking import revoke_decision
from filing import corrections
from tests.simulation.browser import RefusedError
from tests.simulation.council.records import Matter, admin_url, changes, decided_values, frozen_terms, terms_of
from tests.simulation.machine import action

BY_MAIL = {"agenda_item__meeting__number": Meeting.BETWEEN}
CONSENSUS = {"votes_for": None, "votes_against": None, "votes_abstain": None, "by_consensus": True}
EDITED = {"in the editor": True}  # in place of a payload; the invariants of amendments.py check its effect


class DecisionActions:
    def matter_of(self, decision):
        return self.matters[decision.agenda_item.title]

    def decision(self, decisions):
        decision = self.pick(decisions)
        self.note(f"{decision.agenda_item.title} at {decision.agenda_item.meeting.key}")
        return decision

    def new_proposal(self):
        """For a meeting that is still open, for a new one, or by mail. Nothing new while much is undecided."""
        self.require(Decision.objects.waiting().count() < 4)
        self.require(ProgramYear.objects.filter(start__lte=self.today, end__gte=self.today).exists())
        day, title, text = self.day_for_meeting(), self.unique("Matter"), self.unique("Text")
        if self.chance(0.25):
            decision = services.propose_by_mail(title=title, text=text)
        else:
            meetings = Meeting.objects.filter(state__in=["draft", "called", "held"] if self.chance(0.5) else ["draft"])
            meeting = self.pick(meetings) if meetings else self.new_meeting(day)
            decision = services.add_proposal(meeting=meeting, title=title, text=text)
        until = self.day_in(20, 500) if self.chance(0.35) else None
        Decision.objects.filter(pk=decision.pk).update(confidential_until=until)
        self.matters[title] = Matter(title, until, secrets=[text])
        self.note(f"{title} at {decision.agenda_item.meeting.key}" + (f", confidential until {until}" if until else ""))
        return Decision.objects.get(pk=decision.pk)

    def link(self, decision, act, key, payload=None, *, may_discard=False):
        """A plan or a pledge waits for one decision at a time."""
        for matter in self.matters.values():
            for other in ["pledge"] if act == "pledge" else ["approve", "amend", "stop"] if act != "elect" else []:
                dropped = matter.links.pop((other, key), None)
                if other in ("amend", "stop") and dropped is not None and self.is_undecided(matter):
                    is_same = (other, dropped) == (act, payload) and payload is not EDITED
                    assert may_discard or is_same, f"The change under {matter.title} was dropped without asking"
        self.matter_of(decision).had_links = True
        self.matter_of(decision).links[act, key] = payload

    def is_undecided(self, matter):
        return (
            Decision.objects.undecided().filter(agenda_item__title=matter.title, agenda_item__carried_to=None).exists()
        )

    def show(self, decision, text):
        """The voters read the proposal with everything that is linked to it."""
        matter = self.matter_of(decision)
        matter.shown = terms_of(matter)
        missing = [word for word in self.names_in(matter.shown) if word not in text]
        assert not missing, f"The voters are not shown {missing}"

    def names_in(self, terms):
        for (act, key), value in terms.items():
            yield f"{value:,}" if act == "pledge" else key if act == "elect" else ActionPlan.objects.get(pk=key).title

    # At a meeting

    def ready_for_vote(self):
        proposed = Decision.objects.filter(state="proposed", agenda_item__meeting__state="held")
        return [one for one in proposed.order_by("pk") if quorum_of(one.agenda_item.meeting).is_met]

    def open_editor(self, decision):
        page = self.browser(self.facilitator).open(admin_url("council_meeting_board", decision.agenda_item.meeting_id))
        self.show(decision, page.text)
        self.matter_of(decision).editor = page

    @action(weight=3)
    def leave_editor_open(self):
        self.open_editor(self.decision(self.ready_for_vote()))

    @action(weight=22)
    def adopt(self):
        decision = self.decision(self.ready_for_vote())
        matter, button = self.matter_of(decision), ("act", f"adopt-{decision.pk}")
        if not (matter.editor and matter.editor.find_form(button=button)):
            self.open_editor(decision)
        form, matter.editor, before = matter.editor.form(button=button), None, decided_values()
        mode = "m" if decision.pk % 2 else "c"  # an uncounted majority, or consensus
        page = form.submit({"act": button[1], f"dec-{decision.pk}-mode": mode}, twice=self.chance(0.2))
        if not self.was_adopted(decision, before):
            self.settle_at_times(decision)
            raise RefusedError("; ".join(page.errors) or page.text[:200])

    def settle_at_times(self, decision):
        """What cannot be adopted is withdrawn sooner or later."""
        if self.chance(0.6):
            services.settle_decision(decision=decision, state="withdrawn", by=self.facilitator, why="Overtaken")

    @action(weight=6)
    def defer_reject_or_withdraw(self):
        decision = self.decision(Decision.objects.filter(state="proposed", agenda_item__meeting__state="held"))
        state, reason = self.pick(["deferred"] * 4 + ["rejected", "withdrawn"]), self.unique("Reason")
        self.note(state)
        self.matter_of(decision).secrets.append(reason)
        services.settle_decision(decision=decision, state=state, by=self.facilitator, why=reason)

    @action(weight=1)
    def propose_again(self):
        settled = Decision.objects.filter(state__in=["deferred", "rejected", "withdrawn"], agenda_item__carried_to=None)
        decision = self.decision(settled.filter(agenda_item__meeting__state="held"))
        services.settle_decision(decision=decision, state="proposed", by=self.facilitator, why="Mistake")

    # By mail

    @action(weight=12)
    def send_ballot(self):
        decision = self.decision(Decision.objects.filter(state="proposed", ballot=None, **BY_MAIL))
        year = self.pick(ProgramYear.objects.filter(start__lte=self.today, end__gte=self.today))
        url = admin_url("council_decision_ballot", decision.pk)
        self.show(decision, self.submit(url, "last_day", {"last_day": min(year.end, self.day_in(3, 20))}).text)

    @action(weight=10)
    def vote(self):
        ballot = self.pick(Ballot.objects.open_on(self.today).filter(papers__choice="").distinct())
        self.note(ballot.decision.agenda_item.title)
        for voter in self.some([voter for voter in voters_of(ballot) if voter.is_awaited], self.pick([3, 9, 9])):
            choice, guest = self.pick(["for"] * 8 + ["against", "abstain"]), voter.guest
            if guest and guest.account and self.chance(0.3):
                page = self.browser(guest.account).open("/en/council/desk/")
                missing = [word for word in self.ballot_words(ballot) if word not in page.text]
                assert not missing, f"The ballot does not show {missing}"
                form = page.form(action=f"/ballots/{voter.paper.pk}/")
                form.submit({"choice": choice}, twice=self.chance(0.3)).accepted()
            else:
                services.answer_ballot(paper=voter.paper, choice=choice, by=self.facilitator)
            assert BallotPaper.objects.get(pk=voter.paper.pk).choice == choice

    def ballot_words(self, ballot):
        return self.names_in(self.matter_of(ballot.decision).shown)

    @action(weight=2)
    def resend_or_extend_ballot(self):
        ballot = self.pick(Ballot.objects.running())
        if ballot.takes_answers and self.chance(0.5):
            ballots.resend_ballot(decision=ballot.decision, by=self.facilitator)
        else:
            last_day = max(ballot.last_day, self.today) + (self.day_in(1, 9) - self.today)
            ballots.extend_ballot(decision=ballot.decision, last_day=last_day, by=self.facilitator)

    @action(weight=1.5)
    def withdraw_ballot(self):
        decision = self.decision(Decision.objects.filter(state="proposed", **BY_MAIL))
        ballots.withdraw_ballot(decision=decision, why="Needs more work", by=self.facilitator)
        if self.chance(0.6):
            ballots.propose_again_by_mail(decision=decision, by=self.facilitator)
            self.reach("ballot prepared again")

    def finished_ballots(self):
        running = Ballot.objects.running().order_by("pk")
        return [one for one in running if not (one.takes_answers and any(v.is_awaited for v in voters_of(one)))]

    @action(weight=15)
    def record_result(self):
        decision = self.decision([ballot.decision for ballot in self.finished_ballots()])
        before = decided_values()
        page = self.browser(self.facilitator).open(admin_url("council_decision_ballot", decision.pk))
        if form := page.find_form(action="/close/"):
            page = form.submit(twice=self.chance(0.2))
        if self.was_adopted(decision, before):
            self.reach("adopted by mail")
        elif decision.state == "proposed":
            ballots.withdraw_ballot(decision=decision, why="Overtaken", by=self.facilitator)
            raise RefusedError("; ".join(page.errors) or page.text[:200])

    # What follows

    def was_adopted(self, decision, before):
        decision.refresh_from_db()
        changed = changes(before, decided_values())
        if decision.state != "adopted":
            assert not changed, f"Nothing was adopted, but this changed: {changed}"
            return False
        matter = self.matter_of(decision)
        assert matter.shown or not matter.had_links, "It was adopted although it had lost its linked items"
        in_force = {(act, key): self.in_force(decision, act, key, value) for (act, key), value in matter.shown.items()}
        assert in_force == matter.shown, f"The voters saw {matter.shown}, but this is in force: {in_force}"
        linked = decision.plan_proposals.count() + decision.fundings.count() + decision.seat_elections.count()
        assert linked == len(matter.shown), f"More was adopted than {matter.shown}"
        self.effects[decision.pk], self.named[decision.pk] = changed, list(self.names_in(matter.shown))
        self.adopted_terms[decision.pk], matter.links = matter.shown, {}
        self.electorates[decision.pk] = self.electorate_on_page(decision)
        self.remember_annual_reports()
        for act in sorted({act for act, _key in matter.shown}):
            self.reach(f"adopted: {act}")
        if decision.agenda_item.carried_from_id and matter.shown:
            self.reach("adopted after a move")
        return True

    def in_force(self, decision, act, key, shown):
        """What the decision really did, in the form of ``terms_of``."""
        if act == "pledge":
            return Funding.objects.filter(pk=key, decision=decision).values_list("approved", flat=True).first()
        if act == "elect":
            return shown if Seat.objects.filter(person=key, elected_by=decision).exists() else "no seat"
        if shown is EDITED:
            return shown
        plan = ActionPlan.objects.get(pk=key)
        baseline = Baseline.objects.filter(plan=plan, decision=decision).first()
        if act == "stop":
            day = shown.get("stopped_on", decision.adopted_on.isoformat())
            return shown if (plan.stopped_by_id, str(plan.stopped_on)) == (decision.pk, day) else "not stopped"
        if baseline is None:
            return "no baseline"
        return frozen_terms(baseline) if act == "approve" else self.amended(baseline, shown)

    def amended(self, baseline, shown):
        activities = baseline.activities.order_by("activity__number")
        targets = baseline.targets.filter(indicator__number__in=list(shown.get("targets", ())))
        values = {
            "title": baseline.plan.title,
            "weight": str(baseline.weight),
            "targets": {str(row.indicator.number): str(int(row.target)) for row in targets},
            "activities": [
                {"number": row.activity.number, "weight": str(row.weight), "finish": str(row.finish)}
                for row in activities
            ],
        }
        return {name: values[name] for name in shown}

    @action(weight=7)
    def revoke(self):
        adopted, published = Decision.objects.adopted(), Meeting.objects.published().latest("held_on").held_on
        by_mail = adopted.filter(**BY_MAIL, adopted_on__gt=published)
        decision = self.decision(list((adopted.filter(agenda_item__meeting__state="held") | by_mail).order_by("pk")))
        before = decided_values()
        increases = {(Funding, row.pk) for row in decision.fundings.exclude(raised_from=None)}
        revoke_decision(decision=decision, by=self.staff, why="The count was wrong")
        after, effects = decided_values(), self.effects[decision.pk]
        others = {key: change for key, change in changes(before, after).items() if key not in effects}
        others = {key: change for key, change in others.items() if key[:2] not in self.created_by(decision)}
        others = {key: change for key, change in others.items() if key[2] != "short_title"}  # it goes with the title
        others = {key: change for key, change in others.items() if key[:2] not in increases}  # they are deleted
        assert not others, f"The revocation changed what the decision had not: {others}"
        left = {key: new for key, (old, new) in effects.items() if before.get(key) == new and after.get(key) != old}
        added = {key[:2] for key, (old, _new) in effects.items() if key[2] == "title" and old is None}
        left = {key: new for key, new in left.items() if key[:2] not in added}  # they stay stored, out of force
        assert not left, f"The revocation left these in force: {left}"
        for act in sorted({act for act, _key in self.adopted_terms[decision.pk]}):
            self.reach(f"revoked: {act}")

    def created_by(self, decision):
        return {key[:2] for key, (old, _new) in self.effects[decision.pk].items() if key[2] == "person" and old is None}

    @action(weight=1)
    def correct_decision_text(self):
        decision = self.decision(Decision.objects.adopted().filter(agenda_item__meeting__state="published"))
        self.matter_of(decision).secrets.append(text := self.unique("Text"))
        corrections.correct(row=decision, values={"text": text}, reason="Typo", by=self.staff)


def split_weight(total, parts):
    """Equal shares with two decimals that add up to the total."""
    share = (Decimal(total) / parts).quantize(Decimal("0.01"))
    return [share] * (parts - 1) + [Decimal(total) - share * (parts - 1)]

"""Edits between a vote and its minutes: final minutes agree with their decisions, or carry a correction."""

import datetime as dt
from collections import Counter

from django.core.exceptions import ValidationError

from council.models import CouncilRule, Decision, Interest, Minutes, Seat
from council.services.revoking import revoke_decision
from filing import data_checks
from filing.models import ValueCorrection
from tests.simulation.browser import RefusedError
from tests.simulation.council.records import admin_url
from tests.simulation.machine import action, invariant
from tests.support import build


def plain_name(person):
    return person.replace("Dr ", "").replace(" Dezfuli", "")


class LateEdits:
    def awaiting_minutes(self):
        held = Decision.objects.adopted().filter(agenda_item__meeting__state="held", ballot=None)
        decision = self.decision(held)
        return decision, decision.agenda_item.meeting

    @action(weight=1)
    def correct_attendance(self):
        _decision, meeting = self.awaiting_minutes()
        row = self.pick(meeting.attendances.filter(status__in=["present", "absent"], interests=None))
        status = "absent" if row.status == "present" else "present"
        self.note(f"{row.seat.person} was {status}")
        field = f"seat-{row.seat_id}"
        self.submit(admin_url("council_meeting_board", meeting.pk), field, {field: status})

    @action(weight=1)
    def declare_interest(self):
        decision, meeting = self.awaiting_minutes()
        row = self.pick(meeting.attendances.filter(status="present"))
        self.note(row.seat.person)
        Interest.objects.get_or_create(agenda_item=decision.agenda_item, attendance=row)

    @action(weight=0.5)
    def backdate_rule(self):
        _decision, meeting = self.awaiting_minutes()
        self.require(not CouncilRule.objects.filter(valid_from=meeting.held_on).exists())
        self.submit(
            admin_url("council_councilrule_add"), "valid_from", {"valid_from": meeting.held_on}, user=self.staff
        )

    @action(weight=0.5)
    def backdate_seat(self):
        _decision, meeting = self.awaiting_minutes()
        seat = build.seat(self.unique("Person"), valid_from=meeting.held_on, valid_to=meeting.held_on)
        build.attendance(meeting, seat, status="absent")

    @action(weight=3)
    def edit_counted_seat(self):
        decision, meeting = self.awaiting_minutes()
        counted = [elector["seats"][0] for elector in decision.snapshot["electors"]]
        seat = self.pick(Seat.objects.in_force(meeting.held_on).filter(pk__in=counted))
        edits = [
            {"person": self.unique("Successor")},
            {"is_voting": None},
            {"role": "observer"},
            {"valid_to": meeting.held_on - dt.timedelta(days=1)},
        ]
        try:
            self.edit_seat(seat, **self.pick(edits))
        except RefusedError:
            self.reach("counted seat kept")
        else:
            raise AssertionError("A seat that a decision counted was rewritten")

    @action(weight=1)
    def complete_name(self):
        decision, _meeting = self.awaiting_minutes()
        seat = self.pick(Seat.objects.filter(pk__in=[one["seats"][0] for one in decision.snapshot["electors"]]))
        form = self.browser(self.staff).open(admin_url("council_seat_change", seat.pk)).form("valid_to")
        page = form.submit({"person": f"{seat.person} Dezfuli"})
        [yes] = page.tree.xpath("//input[@name='same_holder'][starts-with(@value, 'yes')]/@value")
        page.form("same_holder").submit({"same_holder": yes}).accepted()

    def finalise(self, meeting):
        """Follow the refusal's advice, which must always lead to final minutes."""
        try:
            self.move(meeting, "confirmed")
        except ValidationError as refusal:
            if refusal.code == "needs note" or (refusal.code == "contradicted" and self.chance(0.5)):
                self.submit(admin_url("council_meeting_finalise", meeting.pk), "note", {"note": "She had left."})
                self.reach("minutes finalised with a note")
            elif refusal.code == "contradicted":
                adopted = Decision.objects.adopted().filter(agenda_item__meeting=meeting)
                [decision] = [one for one in adopted if one.number in refusal.message]
                revoke_decision(decision=decision, by=self.staff, why="The count was wrong")
                self.reach("contradicted decision revoked")
                self.record_attendance(meeting)
                self.finalise(meeting)
            else:
                raise

    @invariant(every=3)
    def final_minutes_agree_with_their_decisions(self):
        for minutes in Minutes.objects.all():
            notes = " ".join(minutes.meeting.corrections.values_list("text", flat=True))
            for item in minutes.document["agenda"]:
                for decision in item["decisions"]:
                    if decision["number"] and "revoked" not in decision and decision["number"] not in notes:
                        self.check_agreement(minutes.document, item, decision)
        assert data_checks.open_findings("council.contradicted_decisions") == []

    @invariant(every=3)
    def newest_note_admits_a_lost_quorum(self):
        for minutes in Minutes.objects.filter(document__quorum__is_met=False):
            lines = [line for row in minutes.meeting.corrections.all() for line in row.text_en.splitlines()]
            for decision in Decision.objects.adopted().filter(agenda_item__meeting=minutes.meeting):
                assert "was not met" in [line for line in lines if decision.number in line][-1]

    @invariant(every=3)
    def uncounted_majority_has_no_figures(self):
        for decision in Decision.objects.adopted().filter(by_majority=True):
            assert decision.snapshot["by_majority"]
            assert [decision.snapshot[side] for side in ("for", "against", "abstain")] == [None] * 3

    def check_agreement(self, document, item, decision):
        number = decision["number"]
        vote = decision["snapshot"]
        quorum = document["quorum"]
        attending = (row for row in document["attendance"] if row["status"] == "present")
        counted = (one for one in vote["electors"] if one["present"] and "has_interest" not in one)
        present = Counter(plain_name(row["seat"]["person"]) for row in attending)  # members may share a name
        interested = Counter(plain_name(row["seat"]["person"]) for row in item.get("interests", []))
        voters = Counter(plain_name(one["person"]) for one in counted)
        is_redated = ValueCorrection.objects.filter(object_key=number, field="adopted_on").exists()
        assert voters <= present - interested, f"Decision {number} lost a voter"
        assert quorum["present"] >= voters.total(), f"Decision {number} has more voters than members present"
        assert quorum["is_met"], f"Decision {number} lost its quorum"
        assert is_redated or quorum["rule"] == vote["rule"], f"Decision {number} lost its rule"

"""Meetings from the first draft to the published minutes, with every detour."""

import datetime as dt

from django.core.files.uploadedfile import SimpleUploadedFile

from council import services
from council.domain.electorate import quorum_of
from council.domain.second_calls import was_called_again
from council.models import ActionItem, AgendaItem, Attendance, Decision, Meeting, ProgramYear, Remark, Seat
from council.services.early_start import hold_today
from council.services.meeting_dates import correct_meeting_date
from council.services.taking_back import take_back_step
from tests.simulation.council.records import admin_url
from tests.simulation.machine import action
from tests.support.papers import PDF


class MeetingActions:
    def day_in(self, least, most):
        return self.today + dt.timedelta(days=self.random.randint(least, most))

    def day_for_meeting(self):
        day = self.day_in(1, 9)
        self.require(ProgramYear.objects.filter(start__lte=day, end__gte=day).exists())
        return day

    def meeting(self, *states, **filters):
        meeting = self.pick(Meeting.objects.filter(state__in=states, **filters))
        self.note(f"meeting {meeting.key} ({meeting.state})")
        return meeting

    def new_meeting(self, day):
        meeting = services.add_meeting(held_on=day)
        Meeting.objects.filter(pk=meeting.pk).update(starts_at=dt.time(10), place="Hall")
        self.note(f"new meeting {meeting.key} on {day}")
        return Meeting.objects.get(pk=meeting.pk)

    def move(self, meeting, state, why=""):
        return services.move_meeting(meeting=meeting, state=state, by=self.facilitator, why=why)

    @action(weight=3)
    def carry_over(self):
        self.require(AgendaItem.objects.unfinished().filter(meeting__state__in=["cancelled", *Meeting.AFTER]).exists())
        meeting = self.meeting("draft", "called")
        self.note(f"{services.carry_over(meeting=meeting, by=self.facilitator)} items")

    @action(weight=10)
    def move_item(self):
        item = self.pick(self.stranded_items())
        later = Meeting.objects.filter(state__in=["draft", "called"])
        values = {"meeting": self.pick(later).pk} if later else {"meeting": "", "held_on": self.day_for_meeting()}
        self.note(f"{item.title} from {item.meeting.key} ({item.meeting.state})")
        self.submit(admin_url("council_agendaitem_move", item.pk), "held_on", values)
        assert item.carried_to.count() == 1
        self.reach(f"item moved from a {item.meeting.state} meeting")

    def stranded_items(self):
        """Undecided proposals that their own meeting will not decide any more."""
        items = AgendaItem.objects.filter(carried_to=None, meeting__number__gt=Meeting.BETWEEN)
        deferred = items.filter(decisions__state="deferred", meeting__state__in=Meeting.AFTER)
        return (
            deferred | items.filter(decisions__state__in=["proposed", "deferred"], meeting__state="cancelled")
        ).distinct()

    @action(weight=12)
    def call_meeting(self):
        meeting = self.meeting("draft", held_on__gte=self.today, agenda__isnull=False)
        Meeting.objects.filter(pk=meeting.pk).update(starts_at=dt.time(10), place="Hall")
        self.move(meeting, "called")

    @action(weight=2)
    def postpone_and_call_again(self):
        meeting, day = self.meeting("called"), self.day_for_meeting()
        self.submit(admin_url("council_meeting_change", meeting.pk), "held_on", {"held_on": day})
        services.call_again(meeting=meeting, by=self.facilitator)
        self.note(day)

    @action(weight=3)
    def cancel_meeting(self):
        meeting = self.meeting("draft", "called")
        self.move(meeting, "cancelled", "Dust storm")
        if meeting.held_on < self.today:
            self.cancelled_afterwards.add(meeting.pk)

    @action(weight=10)
    def hold_meeting(self):
        self.require(Meeting.objects.filter(state="held").count() < 3)
        meeting = self.meeting("draft", "called", agenda__isnull=False)
        if meeting.held_on > self.today:
            self.clock.shift(meeting.held_on - self.today)
        self.move(meeting, "held")
        self.record_attendance(meeting, absent=0.7 if meeting.call == 1 and self.chance(0.25) else 0.05)

    @action(weight=2)
    def hold_meeting_early(self):
        self.require(Meeting.objects.filter(state="held").count() < 3)
        planned = Meeting.objects.filter(state__in=["draft", "called"], held_on__gt=self.today, agenda__isnull=False)
        meeting = self.pick(planned.filter(year__start__lte=self.today).order_by("pk"))
        self.require(not meeting.is_too_early_on(self.today))
        held = hold_today(meeting=meeting, by=self.facilitator)
        assert (held.state, held.held_on) == ("held", self.today)
        self.record_attendance(held)

    def record_attendance(self, meeting, absent=0):
        services.prefill_attendance(meeting=meeting)
        for row in meeting.attendances.filter(status=Attendance.Status.UNRECORDED).order_by("pk"):
            Attendance.objects.filter(pk=row.pk).update(status="absent" if self.chance(absent) else "present")

    @action(weight=25)
    def call_second_time(self):
        held = Meeting.objects.filter(state="held", call=1, agenda__decisions__state="proposed").order_by("pk")
        missed = (one for one in held if not quorum_of(one).is_met)
        meeting = self.pick(one for one in missed if not was_called_again(one.agenda.all()))
        day = self.day_for_meeting()
        self.record_attendance(meeting, absent=1)
        second = services.call_second_time(meeting=meeting, held_on=day, by=self.facilitator)
        self.note(f"{meeting.key} to {second.key} on {day}")
        self.reach("second call")

    @action(weight=6)
    def confirm_minutes(self):
        meeting = self.pick(Meeting.objects.filter(state="held").exclude(agenda__decisions__state="proposed"))
        self.note(meeting.key)
        self.record_attendance(meeting)
        self.finalise(meeting)
        self.remember_minutes(meeting)

    @action(weight=10)
    def publish_minutes(self):
        self.move(self.meeting("confirmed"), "published")
        self.reach("published minutes")

    @action(weight=2)
    def take_back_meeting_step(self):
        meeting = self.meeting("confirmed", "cancelled", "held")
        self.require(meeting.state != "held" or not meeting.agenda.filter(decisions__state="adopted").exists())
        take_back_step(meeting=meeting, by=self.staff, why="Mistake")
        self.minutes.pop(meeting.pk, None)

    @action(weight=3)
    def correct_meeting_date(self):
        since = self.day_in(-60, -60) if self.chance(0.85) else dt.date.min
        meeting = self.meeting("held", "published", held_on__gte=since)
        day = min(self.today, meeting.held_on + dt.timedelta(days=self.random.choice([-9, -3, -1, 1, 2, 6])))
        self.require(day != meeting.held_on)
        self.note(f"{meeting.held_on} to {day}")
        correct_meeting_date(meeting=meeting, held_on=day, reason="Mistyped", by=self.staff)
        if meeting.agenda.filter(decisions__state="adopted").exists():
            self.reach("date of a decision corrected")

    @action(weight=1)
    def add_correction(self):
        services.add_correction(
            meeting=self.meeting("confirmed", "published"), text="A name is misspelt.", by=self.staff
        )

    @action(weight=3)
    def discuss_item(self):
        """Words, a view, a paper and an action item, all as confidential as the proposal."""
        item = self.pick(AgendaItem.objects.filter(meeting__state__in=Meeting.OPEN, meeting__number__gt=0))
        seat = self.pick(Seat.objects.in_force(self.today))
        words = [self.unique(prefix) for prefix in ("Said", "View", "Caption", "Paper", "Task")]
        said, view, caption, content, task = words
        self.note(f"{item.title}: {words}")
        self.matters[item.title].secrets += words
        self.private.append(notes := self.unique("Notes"))
        AgendaItem.objects.filter(pk=item.pk).update(text=said, notes=notes)
        Remark.objects.get_or_create(agenda_item=item, institution=self.institutions[0], defaults={"text": view})
        where = {"meeting": item.meeting, "by": self.facilitator}
        upload = SimpleUploadedFile("paper.pdf", PDF + f"%{content}\n%%EOF\n".encode())
        services.add_file(item=item, upload=upload, caption=caption, is_shared=self.chance(0.7), **where)
        if item.meeting.state == "held":
            due_on = self.day_in(3, 30)
            decision = Decision.objects.adopted().filter(agenda_item=item).first()
            services.add_action_item(agenda_item=item, decision=decision, text=task, seat=seat, due_on=due_on, **where)

    @action(weight=0.5)
    def close_action_item(self):
        services.close_action_item(item=self.pick(ActionItem.objects.open()), state="done", by=self.facilitator)

    @action(weight=1)
    def answer_invitation(self):
        sent = self.pick(one for one in self.sent[-12:] if one.kind == "council.invitation")
        form = self.browser().get(self.personal_link(sent)).find_form("answer")
        self.require(form)
        form.submit({"answer": self.pick(["coming", "apology"])}, twice=self.chance(0.3)).accepted()

"""Awkward acts, aimed at whatever is under way. By chance alone they would nearly always hit a bystander."""

from post.models import Message
from tests.simulation.machine import action
from tests.simulation.people.base import url

CHANGES = {
    "gathering": ("move_notice", "cancel_notice"),
    "purchase": ("move_notice", "cancel_notice"),
    "request": ("add_to_request", "withdraw_need"),
    "tender": ("correct_tender", "withdraw_need"),
    "course": ("move_course", "cancel_course"),
    "job": ("change_job", "close_job"),
}
DEPARTURES = ("remove_colleague", "change_address", "erase_person")


def waiting_messages():
    return Message.objects.filter(state=Message.State.WAITING, secret_until=None).order_by("pk")


class Interruptions:
    def hold_now_and_then(self):
        """The outbox stops just after something was queued; the more readily, the more that is."""
        if not self.is_outbox_held and self.steps[-1][0] != "release_messages":
            count = waiting_messages().count()
            if self.chance(min(count, 8) * 0.05):
                self.note("its messages are held")
                self.is_outbox_held = True

    @action(weight=70)
    def overtake_a_queued_message(self):
        """Its subject changes, or its recipient or their firm goes, before it leaves."""
        self.require(self.is_outbox_held)
        message = self.pick(waiting_messages())
        subjects = [one for one in self.current(*CHANGES) if one.title in message.subject + message.body]
        acts = [act for one in subjects for act in CHANGES[one.kind]] * 2
        self.interrupt(acts, self.firm_with((message.facts or {}).get("firm")), self.person_at(message.to))
        self.is_outbox_held = self.chance(0.3)

    @action(weight=5)
    def cancel_and_restore_a_message(self):
        """The message is still owed afterwards, so the rules on delivery check the way back."""
        self.require(self.is_outbox_held)
        message = self.pick(waiting_messages().exclude(kind_name="accounts.notice"))
        self.require(not Message.objects.filter(pk__gt=message.pk, to=message.to).exists())
        browser, outbox = self.as_person(self.secretary), url("admin:post_message_changelist")
        browser.post(outbox, {"action": "cancel", "_selected_action": message.pk})
        page = browser.post(f"{outbox}?state__exact=dropped", {"action": "restore", "_selected_action": message.pk})
        page.form("why").submit({"why": self.unique("reason")})
        assert waiting_messages().filter(pk=message.pk).exists()

    @action(weight=7)
    def interrupt_a_participant(self):
        """Somebody goes, or their firm does, between taking part and the outcome."""
        subjects = [one for one in self.subjects[-6:] if one.state == "open"]
        pairs = [(bid.firm, bid.author) for one in subjects for bid in self.bids_on(one)] * 2
        pairs += [(who, None) if who in self.firms else (None, who) for one in subjects for who in one.answers]
        self.interrupt([], *self.pick(pairs))

    def interrupt(self, acts, firm, person):
        acts = [*acts, *(["suspend_or_end_membership"] * 3 if firm else []), *(DEPARTURES if person else ())]
        act = self.pick(acts)
        self.note(act)
        if act == "suspend_or_end_membership":
            self.aimed_firms = [firm]
        self.aimed_people = [person] if person else []
        try:
            getattr(self, act)()
        finally:
            self.aimed_firms, self.aimed_people = [], []
        self.reach(f"interrupted by {act}")

"""Gatherings, joint purchases and followers."""

import datetime as dt

from members.domain.topics import Topic
from notices.models import Notice
from tests.simulation.machine import action
from tests.simulation.people.base import typed, url


class NoticeActions:
    def is_invited(self, notice, firm):
        in_circle = not notice.is_for_network or firm.is_in_network(self.today) or firm is notice.firm
        return firm.is_active and in_circle

    def announce_notice(self, kind, title, day, **facts):
        notice = self.add_subject(kind, title, Notice.objects.get(title=title), self.end_of(day), **facts)
        firms = [firm for firm in self.firms if self.is_invited(notice, firm) and firm is not notice.firm]
        notice.owed = [(person, firm) for firm in firms for person in firm.recipients(Topic.EVENTS)]

    @action(weight=14)
    def call_gathering(self):
        self.require(not self.current("gathering"))
        title, day, is_for_network = self.unique("Gathering"), self.day_in(2, 10), self.chance(0.5)
        firms = [firm for firm in self.firms if firm.is_in_network(self.today) or not is_for_network]
        self.require(any(firm.is_active and firm.staff and "notices" not in firm.unsubscribed for firm in firms))
        values = {"title": title, "text": "Agenda", "held_on": typed(day), "starts_at": "10:00", "place": "Hall"}
        values |= {"audience": f"to_network-{self.network.pk}" if is_for_network else "all"}
        preview = self.as_person(self.facilitator).open(url("notices:new")).form("title").submit(values).accepted()
        assert "Corrected" not in preview.text, preview.text
        self.send(preview.form(button="send"), {"send": "1"})
        self.announce_notice("gathering", title, day, is_for_network=is_for_network)

    @action(weight=6)
    def propose_joint_purchase(self):
        self.require(not self.current("purchase"))
        firm = self.pick_firm(lambda firm: firm.is_active and firm.staff and firm.is_in_network(self.today))
        title, day = self.unique("Purchase"), self.day_in(1, 6)
        values = {"title": title, "text": "Licences", "unit": "items", "amount": "3", "last_day": typed(day)}
        form = self.as_person(self.pick(firm.staff)).open(url("notices:buying_new")).form("title")
        self.send(form, values | {"asker": f"firm-{firm.row.pk}-{self.network.pk}"})
        self.note(firm)
        self.announce_notice("purchase", title, day, firm=firm, is_for_network=True)

    def sender_of(self, notice):
        return self.as_person(self.pick(notice.firm.staff) if notice.firm else self.facilitator)

    def takes_answers(self, notice):
        return notice in self.current(notice.kind) and (notice.firm is None or notice.firm.is_active)

    @action(weight=12)
    def answer_notice(self):
        link = self.pick_link("notice", lambda link: self.takes_answers(link.subject))
        notice, firm, person = link.subject, link.firm, link.person
        is_coming, guest = self.chance(0.8), self.unique("Guest")
        self.note(f"{person} for {firm} to {notice.title}: {is_coming}")
        if notice.kind == "purchase":
            values = {"amount": f"{self.serial}7031"} | ({} if is_coming else {"none": "1"})
        else:
            names = [person.name, self.pick(firm.people).name, guest]
            values = {"is_coming": "yes" if is_coming else "no", "people": "2", "names": "، ".join(names)}

        def then():
            notice.answers[firm] = is_coming
            self.mark_private(guest, lambda: [*firm.staff, *self.office], [url("notices:notice", notice.row.pk)])

        self.fill_in(
            self.as_visitor(person).open(link.url).form("seen"),
            values,
            text=values.get("amount", guest),
            allowed=lambda: self.takes_answers(notice) and self.is_entitled(link),
            then=then,
        )

    @action(weight=6)
    def move_notice(self):
        notice = self.pick([one for one in self.current("gathering", "purchase") if self.takes_answers(one)])
        form = self.sender_of(notice).open(url("notices:correct", notice.row.pk)).form("title")
        day, place = self.day_in(1, 8), self.unique("Hall")
        if notice.kind == "gathering":
            self.send(form, {"held_on": typed(day), "place": place})
        else:
            self.send(form, {"last_day": typed(day), "text": place})
        notice.ends = self.end_of(day)
        self.revise(notice, place if notice.kind == "gathering" else "")

    @action(weight=4)
    def cancel_notice(self):
        notice = self.pick(self.current("gathering", "purchase"))
        page = url("notices:buying" if notice.firm else "notices:notice", notice.row.pk)
        form = self.sender_of(notice).open(page).form("why")
        reason = self.unique("reason")
        self.send(form, {"why": reason})
        self.revise(notice, reason, state="cancelled")

    @action(weight=3)
    def reopen_notice(self):
        gatherings = [one for one in self.subjects if one.kind == "gathering" and one.ends > self.now]
        notice = self.pick([one for one in gatherings if one.state == "cancelled"])
        self.send(self.sender_of(notice).open(url("notices:reopen", notice.row.pk)).form("why"), {"why": "Mistake"})
        self.revise(notice)

    @action(weight=8)
    def record_joint_purchase(self):
        notice = self.pick([one for one in self.overdue("purchase") if one.firm.is_active])
        bought = self.unique("Bought")
        self.submit_purchase(notice, bought)
        buyers = [firm for firm, takes_part in notice.answers.items() if takes_part]
        notice.told = [(person, firm) for firm in buyers for person in firm.recipients(Topic.EVENTS)]
        self.revise(notice, bought, state="done")

    def submit_purchase(self, notice, bought):
        form = self.sender_of(notice).open(url("notices:buying", notice.row.pk)).form("bought")
        self.send(form, {"bought": bought})

    @action(weight=2)
    def record_attendance_at_gathering(self):
        notice = self.pick([one for one in self.overdue("gathering") if one.ends + dt.timedelta(days=9) > self.now])
        form = self.as_person(self.facilitator).open(url("notices:door", notice.row.pk)).form("others")
        self.send(form, {name: "1" for name in form.names if name.startswith("came-")})
        notice.state = "done"
        notice.owed = []

    @action(weight=2)
    def follow(self):
        person, topic = self.pick_person(lambda one: one.can_sign_in), self.pick(["courses", "jobs", "needs"])
        self.note(f"{person}: {topic}")
        self.as_person(person).post(url("notices:follow", topic), {"own": person.address}).accepted()

    @action(weight=2)
    def unsubscribe(self):
        link = self.pick([link for link in self.links if link.purpose == "stop"])
        self.note(f"{link.firm or link.person} at {link.target[:20]}")
        self.as_visitor().post(link.target, {"List-Unsubscribe": "One-Click"}).accepted()
        for topic, start in (("notices", "/notices/stop/"), ("market", "/market/")):
            if start in link.target:
                link.firm.unsubscribed.add(topic)

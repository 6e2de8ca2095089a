"""Firms and their people come and go, change names and addresses, get enquiries and answer the annual survey."""

import datetime as dt

from accounts.domain.roles import FIRM_REPRESENTATIVE
from accounts.models import User, canonical
from accounts.registries import affiliations
from members.domain.checklist import CHECKS, RIGHT
from members.domain.topics import OPTIONAL_TOPICS
from members.models import Firm, FirmReturn, RepresentativeInvitation, ReturnRound
from members.services import changes, returns, review
from members.services.people import token_of
from tests.accounts.codes import code_sent_to
from tests.simulation.machine import action
from tests.simulation.people.base import url
from tests.support import build
from tests.support.account_steps import is_signed_in, sign_in
from tests.support.succession import answer, choices, has_session

STANDINGS = {
    "active": ("suspend", "leave"),
    "suspended": ("resume", "resume", "resume", "leave"),
    "left": ("reinstate",),
}


class MemberActions:
    @action(weight=0.5)
    def admit_firm(self):
        firm = self.add_firm([self.new_person(FIRM_REPRESENTATIVE)], state=Firm.State.APPLIED)
        checklist = [{"check": check, "found": RIGHT} for check in CHECKS]
        review.approve_firm(firm=firm.row, by=self.secretary.user, seen=firm.row.row_version, checklist=checklist)
        firm.state = "active"
        self.note(firm)

    @action(weight=2)
    def suspend_or_end_membership(self):
        self.change_standing(self.pick_firm(lambda firm: firm.is_active))

    @action(weight=4)
    def resume_or_restore_membership(self):
        self.change_standing(self.pick_firm(lambda firm: not firm.is_active))

    def change_standing(self, firm):
        act = self.pick(STANDINGS[firm.state])
        self.note(f"{firm} {act}")
        if act == "leave" and firm.staff and self.chance(0.5):
            page = self.as_person(self.pick(firm.staff)).open(url("members:desk_leave", firm.code))
        else:
            page = self.as_person(self.secretary).open(url("admin:members_firm_standing", firm.row.pk, act))
        self.send(page.form("reason"), {"name": firm.name, "reason": self.unique("reason")})
        if act in {"suspend", "resume"}:
            firm.was_suspended = act == "suspend"
        firm.left_on = self.today if act == "leave" else None
        firm.state = "left" if act == "leave" else "suspended" if firm.was_suspended else "active"

    @action(weight=2.5)
    def invite_colleague(self):
        firm = self.pick_firm()
        others = [one for one in self.living if one not in firm.people + self.agents and not one.is_closed]
        person = self.pick(others) if self.chance(0.5) else self.new_person()
        self.note(f"{person} to {firm}")
        page = self.as_person(self.pick(firm.staff)).open(url("members:desk_people", firm.code))
        self.send(page.form("contact"), {"contact": person.address})

    @action(weight=6)
    def accept_invitation(self):
        link = self.pick_link("colleague", lambda link: not (link.person.is_closed or link.person in self.agents))
        person, firm = link.person, link.firm
        self.require(person not in firm.people)
        self.note(f"{person} joins {firm}")
        form = self.as_person(person).open(link.url).form("position")
        page = form.submit({"full_name": person.name}, twice=self.chance(0.2))
        if person in firm.removed or choices(page):
            page = answer(page, "yes")
        page.accepted()
        self.add_to_firm(person, firm, link.address)

    @action(weight=0.7)
    def invite_successor(self):
        """Her address is still on the account of somebody who has left the firm."""
        firm = self.pick_firm()
        person = self.new_person()
        self.note(f"{person} to {firm}")
        page = self.as_person(self.pick(firm.staff)).open(url("members:desk_people", firm.code))
        page.form("contact").submit({"contact": person.address}).accepted()
        leaver = build.user(self.unique("Leaver"), **{"email": None} | canonical(person.address))
        firm.row.representatives.create(user=leaver, left_at=self.now)
        his_session = sign_in(person.address).client

        page = self.as_visitor(person).open(url("members:desk_join", token_of(firm.row.invitations.latest("pk"))))
        page = page.form("step").submit().form("code").submit({"code": code_sent_to(person.address)})
        answer(page, "no", full_name=person.name).accepted()

        assert not has_session(his_session), "The leaver's session is still open."
        assert not is_signed_in(sign_in(person.address)), "The leaver's password still works."
        self.add_to_firm(person, firm, person.address)

    def add_to_firm(self, person, firm, address):
        if person.user is None:
            person.user = User.objects.find(address)
            person.addresses = [address]
            person.user.set_password(build.PASSWORD)
            person.user.save(update_fields=["password"])
        firm.people.append(person)
        firm.muted -= {(person, topic) for topic in OPTIONAL_TOPICS}

    @action(weight=3)
    def remove_colleague(self):
        person = self.pick_person(lambda one: any(one in firm.people and len(firm.people) > 1 for firm in self.firms))
        firm = self.pick([firm for firm in self.firms if person in firm.people])
        row, others = self.representative(firm, person), [one for one in firm.staff if one is not person]
        self.note(f"{person} from {firm}")
        if others and self.chance(0.7):
            page = self.as_person(self.pick(others)).open(url("members:desk_people_remove", firm.code, row.pk))
        else:
            page = self.as_person(self.secretary).open(url("admin:members_representative", row.pk, "remove"))
        self.send(page.form("reason"), {"reason": self.unique("reason")})
        firm.people.remove(person)
        firm.removed.append(person)

    @action(weight=1.5)
    def undo_removal(self):
        firm, person = self.pick(
            [(firm, one) for firm in self.firms for one in firm.removed if one.can_sign_in and one not in firm.people]
        )
        row = self.representative(firm, person)
        self.require(row.removed_by_id and person not in self.agents)
        self.note(f"{person} to {firm}")
        page = self.as_person(self.secretary).open(url("admin:members_representative", row.pk, "restore"))
        page = page.form("reason").submit({"reason": self.unique("reason")}, twice=self.chance(0.2))
        (answer(page, "yes") if row.user.former_names else page).accepted()
        firm.people.append(person)

    @action(weight=1)
    def leave_firm(self):
        firm = self.pick_firm(lambda firm: len(firm.staff) > 1)
        person = self.pick(firm.staff)
        self.note(f"{person} leaves {firm}")
        self.send(self.as_person(person).open(url("members:desk_people", firm.code)).form(action="people/leave/"))
        firm.people.remove(person)

    def representative(self, firm, person):
        return firm.row.representatives.filter(user=person.user).latest("pk")

    @action(weight=1)
    def choose_recipients(self):
        firm = self.pick_firm(lambda firm: firm.is_active and len(firm.staff) > 1)
        person, topic = self.pick(firm.staff), self.pick(OPTIONAL_TOPICS)
        self.note(f"{person} alone gets {topic} for {firm}")
        chosen = {one.value: firm.recipients(one) for one in OPTIONAL_TOPICS} | {topic.value: [person]}
        keys = {one: self.representative(firm, one).pk for one in firm.staff}
        form = self.as_person(person).open(url("members:desk_notifications", firm.code)).form("shown")
        self.send(form, {name: [keys[one] for one in people] for name, people in chosen.items()})
        firm.muted = {pair for pair in firm.muted if pair[0] not in keys}
        firm.muted |= {(one, name) for name, people in chosen.items() for one in keys if one not in people}

    @action(weight=1.5)
    def set_network_dates(self):
        """A firm joins or leaves the network on a past or a future day."""
        firm = self.pick_firm(lambda firm: True)
        if firm.is_in_network(self.today):
            days = (firm.network_days[0], max(firm.network_days[0], self.day_in(-3, 5)))
        else:
            days = (self.day_in(-5, 3), None)
        self.note(f"{firm} from {days[0]} to {days[1]}")
        self.network.members.update_or_create(firm=firm.row, defaults={"joined_on": days[0], "left_on": days[1]})
        firm.network_days = days

    @action(weight=0.7)
    def rename_firm(self):
        firm = self.pick_firm()
        name = self.unique("Firm")
        self.note(f"{firm} to {name}")
        change = changes.ask_change(firm=firm.row, by=self.pick(firm.staff).user, values={"name": name})
        changes.accept_change(change=change, by=self.secretary.user)
        firm.name = name

    @action(weight=1)
    def confirm_profile(self):
        link = self.pick_link("confirm")
        self.note(link.firm)
        self.send(self.as_visitor(link.person).open(link.url).form("csrfmiddlewaretoken", action="/confirm/"))

    @action(weight=0.7)
    def rename_person(self):
        person = self.pick_person(lambda one: one.can_sign_in)
        name = f"Sara {self.unique('Nouri')}"
        self.note(f"{person} to {name}")
        form = self.as_person(person).open(url("accounts:name")).form("full_name")
        self.send(form, {"full_name": name, "language": self.pick(["fa", "en"])})
        person.name = name

    @action(weight=3)
    def change_address(self):
        person = self.pick_person(lambda one: one.can_sign_in)
        old = self.pick(person.addresses)
        # A leaver's invitation stays at the old address, where this model has nobody: see test_shared_address.py.
        pending = RepresentativeInvitation.objects.filter(contact=old, used_at=None, expires_at__gt=self.now)
        self.require(not (pending and affiliations.ended(person.user)))
        new, browser = self.new_address(is_email="@" in old), self.as_visitor(person)
        self.note(f"{person} from {old} to {new}")
        browser.post(url("account_login"), {"login": person.address, "password": build.PASSWORD}).accepted()
        if "@" in old:
            page = browser.post(url("account_email"), {"email": new, "action_add": ""})
        else:
            page = browser.post(url("account_change_phone"), {"phone": new})
        page.accepted().form("code").submit({"code": code_sent_to(new)}).accepted()
        person.addresses[person.addresses.index(old)] = new
        person.former_addresses.append(old)
        if self.is_outbox_held:
            self.reach("an address changed while messages were held")

    @action(weight=0.7)
    def close_or_reopen_account(self):
        closed = [one for one in self.living if one.is_closed]
        person = self.pick(closed) if closed else self.pick_person(lambda one: one.can_sign_in)
        self.note(f"{person} {'reopened' if closed else 'closed'}")
        form = self.as_person(self.administrator).open(url("admin:accounts_user_change", person.user.pk)).form("email")
        self.send(form, {"is_active": "on" if closed else None})
        person.is_closed = not closed
        self.sign_out(person)

    @action(weight=3)
    def write_to_firm(self):
        firm = self.pick_firm(lambda firm: firm.is_active and firm.staff and self.is_in_directory(firm))
        person, text = self.pick_person(), self.unique("enquiry")
        address = person.address
        self.note(f"{person} to {firm}: {text}")

        def then():
            urls = [url("members:desk_enquiries", firm.code)]
            self.mark_private(text, lambda: [*firm.staff, person], urls, author=person, firm=firm, kind="enquiry")

        form = self.as_person(person).open(url("members:firm_write", firm.row.slug)).form("text")
        values = {"name": person.name, "contact": address, "text": text}
        self.fill_in(form, values, text=text, allowed=lambda: firm.is_active, then=then)

    def is_in_directory(self, firm):
        return Firm.objects.filter(pk=firm.row.pk, entry__isnull=False).exists()

    @action(weight=1.5)
    def reply_to_enquiry(self):
        enquiry = self.pick(self.held_by_firms("enquiry"))
        firm, text = enquiry.firm, self.unique("reply")
        person, row = self.pick(firm.staff), firm.row.enquiries.get(text=enquiry.text)
        self.note(f"{person} to {enquiry.text}: {text}")
        form = self.as_person(person).open(enquiry.urls[0]).form("text", button=("reply", str(row.pk)))
        self.fill_in(
            form,
            {"text": text, "reply": row.pk},
            text=text,
            allowed=lambda: person in firm.people and not enquiry.author.is_erased,
            then=lambda: self.mark_private(text, enquiry.readers, enquiry.urls[:1]),
        )

    def held_by_firms(self, kind):
        """What people wrote to a firm, as long as it is certain to be retained."""
        recent = [one for one in self.secrets if one.kind == kind and (self.today - one.day).days < 150]
        return [one for one in recent if one.firm.staff and not one.author.is_erased]

    @action(weight=3)
    def open_survey(self):
        self.require(not ReturnRound.objects.exists())
        returns.open_round(year=self.year, due_on=self.day_in(3, 15), by=self.secretary.user)

    @action(weight=3)
    def answer_survey(self):
        """A few firms answer or correct their answer, before or after the due day."""
        survey = self.pick(ReturnRound.objects.open())
        asked = Firm.objects.members_in(self.year).values_list("pk", flat=True)
        firms = [firm for firm in self.firms if firm.is_active and firm.staff and firm.row.pk in asked]
        self.require(firms)
        firms.sort(key=lambda firm: firm in self.unpublished)
        for firm in firms[: self.random.randint(1, 4)]:
            self.serial += 1
            figures = dict.fromkeys(("staff", "women", "graduates", "exports", "local_sales"), self.serial)
            self.note(f"{firm}: {self.serial}")
            page = self.as_person(self.pick(firm.staff)).open(url("members:firm_return", firm.code, self.year.year))
            self.send(page.form("staff"), figures | {"sales_band": FirmReturn.SalesBand.OVER_200})
            self.unpublished.add(firm)
        if survey.due_on < self.today:
            self.reach("a survey was answered late")

    @action(weight=0.5)
    def move_or_close_survey(self):
        survey = self.pick(ReturnRound.objects.open())
        if self.chance(0.7):
            returns.move_due_day(return_round=survey, due_on=self.today + dt.timedelta(days=9), by=self.secretary.user)
        else:
            self.note("closed")
            returns.close_round(return_round=survey, by=self.secretary.user)

    def watch_public_total(self):
        """The public total appears once, at closing, and needs five firms."""
        if not self.unpublished:
            return
        rows = self.as_visitor().open("/api/v1/firm-returns").json()["rows"]
        total = next((row["staff"] for row in rows if row["table"] == "total"), None)
        if total != self.public_total:
            assert len(self.unpublished) >= 5, f"The total went from {self.public_total} to {total}: {self.unpublished}"
            assert not self.public_total, "The total was published twice."
            assert not ReturnRound.objects.open().exists(), "The total of an open survey is public."
            self.reach("survey sums were published")
            self.public_total, self.unpublished = total, set()

"""The cluster that each history starts from, and what all its actions share."""

import datetime as dt
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from random import Random

from django.urls import reverse
from django.utils import timezone

from accounts.domain.roles import FIRM_REPRESENTATIVE
from council.models import InstitutionAgent
from members.models import Network
from persian.jalali import format_day
from post.tasks.clock import works
from tests.conftest import group_key, make_person
from tests.members import build_firms
from tests.simulation.browser import Browser, Form, RefusedError
from tests.simulation.machine import Simulation, action
from tests.simulation.people.model import Member, Person, Secret, Subject, mentions
from tests.support import build

CORE = 4  # the firms that do most; the others are there so that public sums can appear
AREAS = ("MarketActions", "NoticeActions", "CourseActions", "JobActions")


def url(name, *args):
    return reverse(name, args=args)


def typed(day):
    return format_day(day, "numeric")


@dataclass
class OpenForm:
    """Filled in, and not sent yet. ``allowed()``: whether the portal may accept it; ``then()`` updates the model."""

    form: Form
    values: dict
    text: str
    allowed: object
    then: object


class WatchedBrowser(Browser):
    """Shows every response to the simulation. ``reader`` is None for a visitor."""

    def __init__(self, machine, user, reader):
        super().__init__(user, before_request=lambda: machine.clock.shift(1))
        self.machine, self.reader = machine, reader

    def request(self, method, url, data, follow=True, **headers):
        cookies = deepcopy(self.client.cookies)
        page = super().request(method, url, data, follow, **headers)
        if not follow:  # a browser discards the response to the first of two clicks
            self.client.cookies = cookies
        if not page.was_redirected:
            self.machine.on_page(page, self.reader, own_input=f"{url} {data}")
        return page


class Cluster(Simulation):
    def set_up(self):
        self.people, self.firms, self.agents, self.subjects, self.bids = [], [], [], [], []
        self.secrets, self.links, self.open_forms, self.seen, self.delivered = [], [], [], None, set()
        self.public_total, self.unpublished, self.focus = None, set(), AREAS[0]
        self.aimed_firms, self.aimed_people = [], []
        self.work_mobiles = {}  # a contact's number that is on no account: its holder
        self.year, self.capability = build.year(1403), build_firms.capability()
        self.facilitator, self.secretary, self.administrator = self.office = [
            Person(role, [f"{role}@cast.example"], make_person(role))
            for role in ("facilitator", "staff", "administrator")
        ]
        self.network = Network.objects.create(key="web", kind="business", name="Web", legal_form="agreement")
        for size in (3, 2, 2, 2, 1, 1, 1):
            self.add_firm([self.new_person(FIRM_REPRESENTATIVE) for _ in range(size)])
        self.firms[3].row.representatives.create(user=self.firms[0].people[2].user)
        self.firms[3].people.append(self.firms[0].people[2])
        for firm in self.firms[:CORE]:
            firm.network_days = (dt.date(2024, 1, 1), None)
            self.network.members.create(firm=firm.row, joined_on=firm.network_days[0])
        self.buyer, self.agents = build.institution("buyer"), [self.new_person("")]
        InstitutionAgent.objects.create(institution=self.buyer, user=self.agents[0].user)
        self.new_person("")

    def new_person(self, role=None):
        """With a ``role``, even an empty one, they have an account. Each second name extends the one before it."""
        if len(self.people) % 2:
            name, email = f"{self.people[-1].name}i", f"a{self.unique('mail')}@example.org"
            email = f"b{self.people[-1].address}" if "@" in self.people[-1].address else email
        else:
            name, email = f"Ali {self.unique('Karim')}", self.new_address(is_email=True)
        mobile = self.new_address(is_email=False)
        person = Person(name, [[email], [email], [email, mobile], [mobile], [email]][len(self.people) % 5])
        if role is not None:
            fields = {"email": email if email in person.addresses else None}
            fields |= {"mobile": mobile} if mobile in person.addresses else {}
            person.user = build.user(name, language="en" if len(self.people) % 3 == 0 else "fa", **fields)
            person.user.groups.set([group_key(role)] if role else [])
        self.people.append(person)
        return person

    def new_address(self, *, is_email):
        word = self.unique("mail")
        return f"{word}@example.org" if is_email else f"+98916{self.serial:07}"

    def add_firm(self, people, **fields):
        name, first = self.unique("Firm"), people[0]
        fields |= {"contact_person": first.name, "contact_email": first.address if "@" in first.address else ""}
        if fields["contact_email"]:
            fields["contact_phone"] = f"0917{self.serial:07}"
            self.work_mobiles[fields["contact_phone"]] = first
        fields.setdefault("confirmed_until", self.today + dt.timedelta(days=40 + 9 * len(self.firms)))
        row = build_firms.firm(name, capabilities=[self.capability], wants_requests=True, **fields)
        for person in people:
            build_firms.representative(row, person.user)
        self.firms.append(Member(name, row, people, state=row.state))
        return self.firms[-1]

    # Choosing

    @property
    def living(self):
        return [person for person in self.people if not person.is_erased]

    @property
    def now(self):
        return timezone.now()

    def pick_firm(self, condition=lambda firm: firm.is_active and firm.staff):
        firms = self.aimed_firms or self.firms + self.firms[:CORE] * 4
        return self.pick([firm for firm in firms if condition(firm)])

    def pick_person(self, condition=lambda person: True):
        """More often somebody who has recently been written to, or is about to be."""
        busy = [person for subject in self.subjects[-4:] for person, _firm in subject.owed]
        busy += [secret.author for secret in self.secrets[-6:] if secret.author] * 5
        busy += [link.person for link in self.links if link.purpose in {"courses", "partner"}][-8:] * 2
        return self.pick(
            [one for one in self.aimed_people or self.living + busy if one in self.living and condition(one)]
        )

    def current(self, *kinds):
        return [one for one in self.subjects if one.kind in kinds and one.state == "open" and one.ends > self.now]

    def overdue(self, *kinds):
        return [one for one in self.subjects if one.kind in kinds and one.state == "open" and one.ends <= self.now]

    def day_in(self, least, most):
        return self.today + dt.timedelta(days=self.random.randint(least, most))

    def start_of(self, day, hour=0):
        return dt.datetime.combine(day, dt.time(hour), timezone.get_default_timezone())

    def end_of(self, day):
        return self.start_of(day + dt.timedelta(days=1))

    def firm_with(self, pk):
        return next((firm for firm in self.firms if firm.row.pk == pk), None)

    def person_at(self, address):
        return next((one for one in self.living + self.office if address in one.addresses), None)

    # Acting

    def as_person(self, person):
        """Their own browser, signed in if they can."""
        if not person.can_sign_in:
            return self.as_visitor(person)
        if person not in self.browsers:
            self.browsers[person] = WatchedBrowser(self, person.user, person)
        return self.browsers[person]

    def as_visitor(self, person=None):
        return WatchedBrowser(self, None, person)

    def send(self, form, values=None):
        """Each fifth form is sent twice."""
        return form.submit(values, twice=self.chance(0.2)).accepted()

    def fill_in(self, form, values, *, text, allowed, then):
        """Send the form now, or leave it open while the world goes on."""
        if self.chance(0.15):
            self.note("left open")
            self.open_forms.append(OpenForm(form, values, text, allowed, then))
        else:
            self.send(form, values)
            then()

    @action(weight=2)
    def send_a_form_left_open(self):
        """It is accepted only if it is still allowed; otherwise the typed text is shown."""
        left = self.pick([one for one in self.open_forms if not one.allowed() or self.chance(0.3)])
        self.open_forms.remove(left)
        self.note(f"{left.text} at {left.form.action[:50]}")
        page = left.form.submit(left.values)
        with suppress(RefusedError):
            page.accepted()
            assert left.allowed(), f"The form was accepted although it is no longer allowed: {page.text[:300]}"
            left.then()
            return
        assert left.text in page.source, f"The typed text is lost: {page.status} {page.text[:300]}"
        self.reach("a form closed while it was open")

    def sign_out(self, person):
        self.browsers.pop(person, None)
        self.open_forms = [one for one in self.open_forms if one.form.page.browser.reader is not person]

    def mark_private(self, text, readers, urls, **facts):
        self.secrets.append(Secret(text, readers, urls, day=self.today, former_readers=readers(), **facts))

    def add_subject(self, kind, title, row, ends, owed=(), **facts):
        self.note(title)
        self.subjects.append(Subject(kind, title, row, ends, owed=list(owed), **facts))
        return self.subjects[-1]

    def revise(self, subject, news="", *, state="open", also=()):
        """Whoever was told must hear of it. Who was still waiting for a message needs none after a cancellation."""
        self.note(f"{subject.title} {news}")
        waiting = subject.owed if state == "open" else []
        subject.owed = list(dict.fromkeys([*subject.told, *waiting, *also]))
        subject.news, subject.state, subject.version = news, state, subject.version + 1
        if subject.told:
            self.reach(f"{subject.kind} {'changed' if state == 'open' else state} after people were told")

    @action(weight=4)
    def turn_to_another_area(self):
        """Most steps go to one area at a time. Spread evenly, hardly any would get as far as a joint bid."""
        self.focus = AREAS[(AREAS.index(self.focus) + 1) % len(AREAS)]
        self.note(self.focus)

    # Time

    @action(weight=5)
    def wait(self):
        hours = self.pick([1, 5, 11, 20, 24, 24, 30, 48, 48, 72, 96])
        self.note(f"{hours} hours")
        self.advance(hours=hours)

    @action(weight=0.4)
    def wait_long(self):
        days = self.pick([15, 35, 100, 200])
        self.note(f"{days} days")
        self.advance(days=days)

    @action(weight=5)
    def wait_for_a_deadline(self):
        """Of something in which people take part."""
        subjects = self.current("request", "tender", "gathering", "purchase", "course", "job")
        subject = self.pick([one for one in subjects if len(one.answers) + len(self.bids_on(one)) > 1])
        self.note(subject.title)
        self.advance(seconds=(subject.ends - self.now).total_seconds() + 60)

    @action(weight=35)
    def release_messages(self):
        super().release_messages()

    def deliver(self):
        """After each action: the worker's round."""
        self.review_pages()
        for subject in self.subjects:
            subject.owed = [pair for pair in subject.owed if self.concerns(subject, *pair)]
        if not self.steps[-1][0].startswith("wait"):
            for work in works().values():
                work()
        if self.steps[-1][0].startswith("wait") or self.steps[-1][0].endswith("survey"):
            self.watch_public_total()
        self.hold_now_and_then()
        super().deliver()

    # Every response is searched for what its reader may not see

    def perform(self, name, number):
        area = getattr(self, name).__qualname__.partition(".")[0]
        if area in AREAS and area != self.focus and Random(f"{number} {area}").random() < 0.85:
            return False
        self.seen = []
        try:
            return super().perform(name, number)
        finally:
            self.seen = None

    def check(self, name, number):
        """Its sessions are rolled back, so a check has browsers of its own."""
        browsers, self.browsers = self.browsers, {}
        try:
            super().check(name, number)
        finally:
            self.browsers = browsers

    def forbidden_in(self, text, reader):
        found = [one.text for one in self.secrets if one.text in text and reader not in one.readers()]
        return found + [word for one in self.people if one.is_erased for word in one.data if mentions(text, word)]

    def on_page(self, page, reader, own_input):
        found = [word for word in self.forbidden_in(page.source, reader) if word not in own_input]
        if self.seen is None:
            assert not found, f"{reader or 'A visitor'} reads {found} at {page.url}"
        else:
            self.seen.append((page, reader, found))

    def review_pages(self):
        """An action may itself give access, so its pages are judged by the facts before and after it."""
        for page, reader, before in self.seen:
            found = before and [word for word in self.forbidden_in(page.source, reader) if word in before]
            assert not found, f"{reader or 'A visitor'} reads {found} at {page.url}"
            for secret in self.secrets:
                if secret.text in page.source and "~" not in page.url and page.url not in secret.urls:
                    secret.urls.append(page.url)
        self.seen.clear()

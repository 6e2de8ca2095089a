"""Invariants 1 and 3 to 6, on pages, in files, in the API, in feeds and in the search."""

from collections import Counter

from django.contrib import admin

from accounts.registries.waiting import items_for
from market.models import NeedAnswer
from members.models import Firm
from post.models import Message
from tests.simulation.machine import invariant
from tests.simulation.people.base import url
from trainings.models import Enrolment

APPS = {"members", "market", "trainings", "notices", "post", "filing", "accounts"}
PUBLIC = [
    "/", "/sitemap.xml", "/members/", "/members/firms.csv", "/members/networks/web/", "/market/", "/market/needs/",
    "/market/needs/feed.atom", "/trainings/", "/trainings/feed.atom", "/trainings/calendar.ics", "/jobs/",
    "/jobs/feed.atom", "/api/v1/firms", "/api/v1/courses", "/api/v1/jobs", "/open-data/courses.csv", "/accounts/",
    "/progress/1403/firms/", "/progress/1403/trainings/", "/progress/1403/firms.csv", "/members/desk/", "/notices/",
]  # fmt: skip


class PageChecks:
    """Each response is searched for private text as it arrives, so some checks only need to open pages."""

    @invariant(every=5)
    def private_text_is_hidden_where_it_is_shown_to_others(self):
        """The likeliest intruders first: former colleagues and agents, the secretariat, rivals."""
        for secret in self.some(self.secrets[-12:], 2) + self.some(self.secrets, 1):
            readers = secret.readers()
            others = [one for one in self.living if one.can_sign_in and one not in readers]
            former = [one for one in others if one in secret.former_readers]
            for person in self.some(former, 1) or self.some([*others, *self.office * 4], 1):
                for address in dict.fromkeys([secret.urls[0], self.pick(secret.urls)]):
                    self.as_person(person).get(address)

    @invariant(every=15)
    def private_text_is_not_on_public_pages_or_in_the_search(self):
        browser = self.as_person(self.pick([*self.living, *self.office]))
        for address in self.some(PUBLIC, 3):
            page = browser.get(address)
            for link in self.some([link for link in page.links if "logout" not in link], 1):
                browser.get(link)
        secret = self.pick(self.secrets)
        for person in self.some([one for one in self.office if one not in secret.readers()], 1):
            self.as_person(person).open(url("search:search"), {"q": secret.text[:-1]})

    @invariant(every=12)
    def private_text_is_not_in_the_admin(self):
        browser = self.as_person(self.pick(self.office))
        for secret in self.some(self.secrets[-8:], 2):
            for row in self.some(Message.objects.filter(body__contains=secret.text), 1):
                browser.get(url("admin:post_message_change", row.pk))
        models = [model for model in admin.site._registry if model._meta.app_label in APPS]
        model = self.pick([*sorted(models, key=lambda model: model._meta.label), NeedAnswer, Message])
        if admin.site.is_registered(model):
            page = browser.get(url(f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist"))
            for link in self.some([link for link in page.links if link.startswith(page.url) and "/change/" in link], 1):
                browser.get(link)

    @invariant(every=10)
    def firms_read_all_that_was_written_to_them(self):
        for kind in ("enquiry", "application"):
            for secret in self.some(self.held_by_firms(kind)[-8:], 2):
                page = self.as_person(self.pick(secret.firm.staff)).open(secret.urls[0])
                assert page.text.count(secret.text) == 1, f"{secret.text} is not once at {page.url}"

    @invariant(every=3)
    def places_never_exceed_seats(self):
        for course in (subject.fresh() for subject in self.subjects if subject.kind == "course"):
            states = Counter(course.enrolments.values_list("state", flat=True))
            held = sum(states[state] for state in {*Enrolment.HOLDING, *Enrolment.ENDED_WITH_RESULT})
            assert held == course.taken <= course.seats, f"{course}: {course.taken} of {course.seats} for {states}"

    @invariant(every=20)
    def public_lists_equal_a_recomputation(self):
        browser = self.as_visitor()
        for kinds, expected, addresses in (
            (["job"], self.offered_jobs(), ["/jobs/", "/jobs/feed.atom"]),
            (["request", "tender"], self.current("request", "tender"), ["/market/needs/"]),
        ):
            page = browser.open(self.pick(addresses))
            listed = str(list(page.response.context["needs"])) if "needs" in page.url else page.source
            shown = [one for one in self.subjects if one.kind in kinds and one.title in listed]
            assert shown == expected, f"{page.url} lists {[one.title for one in shown]}"
        until = dict(Firm.objects.values_list("pk", "confirmed_until"))
        for address in ("/members/", self.pick(["/api/v1/firms", "/members/firms.csv"]), "/members/networks/web/"):
            page = browser.open(address)
            shown = str(page.response.context["members"]) if "networks" in address else page.source
            for firm in self.firms:
                is_expected = firm.is_active and ("networks" not in address or firm.is_in_network(self.today))
                if not is_expected or until[firm.row.pk] >= self.today:
                    assert (firm.name in shown) == is_expected, f"{firm} ({firm.state}) at {address}"

    @invariant(every=15)
    def only_firms_that_are_invited_are_counted(self):
        notice = self.pick(self.current("gathering"))
        page = self.as_person(self.facilitator).open(url("notices:notice", notice.row.pk))
        coming = [firm for firm, comes in notice.answers.items() if comes and self.is_invited(notice, firm)]
        assert (page.response.context["people"]["people"] or 0) == 2 * len(coming), f"Coming are {coming}"
        rows = self.as_person(self.facilitator).open(url("notices:list")).response.context["cl"].result_list
        assert [row.firms for row in rows if row == notice.row] == [len(coming)], f"Coming are {coming}"

    @invariant(every=25)
    def dashboard_counts_equal_their_lists(self):
        person = self.pick([self.facilitator, self.secretary])
        items = [
            item
            for item in items_for(person.user)
            if "?waits=" in item.url and item.url.split("/admin/")[1].split("/")[0] in APPS
        ]
        for item in [item for item in items if item.count] + self.some(items, 1):
            listed = self.as_person(person).open(item.url).response.context["cl"].result_count
            assert listed == item.count, f"{item.title}: {item.count} counted, {listed} listed"
        waiting = next(item.count for item in items if "market/need/" in item.url)
        assert waiting == len(self.overdue("request", "tender")), f"{waiting} requests wait for their outcome"

    @invariant(every=12)
    def whatever_is_unfinished_has_a_next_step(self):
        for link, row in self.some(self.own_places([Enrolment.State.OFFERED]), 1):
            self.take_place(link, row)
        subject = self.pick(self.overdue("request", "purchase", "course", "job"))
        if subject.kind == "request":
            self.submit_outcome(subject, next(iter(self.some(self.bids_on(subject), 1)), None))
        elif subject.kind == "course":
            self.end_course(subject)
        elif subject.kind == "job":
            self.submit_job_outcome(subject)
        elif subject.firm.is_active and subject.firm.staff:
            self.submit_purchase(subject, "Licences")
        else:
            self.send(
                self.as_person(self.facilitator).open(url("notices:buying", subject.row.pk)).form("why"),
                {"why": "Over"},
            )

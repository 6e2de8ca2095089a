"""Invariants on who reads what, whose links work, who is told, and what never changes."""

import json
from hashlib import sha256

from django.contrib.auth import get_user_model
from django.urls import reverse

from council.models import Ballot, Decision, Meeting, MeetingFile, Minutes, ProgramYear, Seat
from editions.models import YearEdition
from tests.simulation.council.records import admin_url, holds
from tests.simulation.machine import invariant
from tests.support.word_text import Word

LISTS = [
    "/", "/council/", "/council/meetings/", "/council/decisions/", "/council/decisions.csv", "/council/meetings.ics",
    "/feed.atom", "/api/v1/decisions", "/api/v1/meetings", "/open-data/decisions.csv", "/sitemap.xml",
    "/progress/editions/feed.atom",
]  # fmt: skip
OF_A_MEETING = ["minutes.docx", "minutes.pdf", "meeting.ics"]
OF_A_YEAR = ["", "plans/", "plans/1/", "plans/2/", "money/", "feed.atom", "state.xlsx", "state.docx", "plans.docx"]


class AccessInvariants:
    def confidential_matters(self):
        return [one for one in self.matters.values() if one.confidential_until and one.confidential_until >= self.today]

    def secrets(self):
        return [word for matter in self.confidential_matters() for word in matter.secrets]

    def require_no_secret(self, page):
        personal = [word for words in self.personal.values() for word in words]
        found = [word for word in self.secrets() + self.private + personal + self.erased if word in page.source]
        assert not found, f"{page.url} shows {found} to {page.browser.user or 'a visitor'}"

    @invariant(every=12)
    def confidential_text_stays_hidden(self):
        browser, prefix = self.browser(self.pick([None, None, self.outsider])), self.pick(["", "/en"])
        titles = [matter.title for matter in self.confidential_matters()]
        urls = self.some(LISTS, 2)
        urls += [f"/progress/{year.year}/{self.pick(OF_A_YEAR)}" for year in self.some(ProgramYear.objects.all(), 1)]
        urls.append(f"/council/institutions/{self.pick(self.institutions).key}/")
        for meeting in self.some(Meeting.rows.filter(agenda__title__in=titles).distinct(), 2):
            urls += [f"/council/meetings/{meeting.key}/{name}" for name in ("", self.pick(OF_A_MEETING))]
        for decision in self.some(Decision.objects.filter(agenda_item__title__in=titles, state="adopted"), 1):
            urls.append(f"/council/decisions/{decision.slug}/")
        for url in urls:
            is_translated = not url.startswith(("/api/", "/open-data/", "/sitemap"))
            self.require_no_secret(browser.get(prefix * is_translated + url))
        for row in self.some(MeetingFile.objects.filter(agenda_item__title__in=titles), 3):
            self.require_no_secret(browser.get(reverse("filing:file", args=[row.file_id])))
        for word in self.some(self.secrets(), 1):
            for url in ("/en/search/", "/en/council/decisions/"):
                found, nothing = (browser.open(url, {"q": query}) for query in (word, "Absent1x"))
                hits = [link for link in found.links if link not in nothing.links and word not in link]
                assert not hits, f"Searching {url} for {word} finds {hits}"

    # Records of the past

    def remember_minutes(self, meeting):
        """They name what each decision approved, unless it is confidential."""
        minutes = Minutes.objects.get(meeting=meeting)
        self.minutes[meeting.pk] = (minutes.sha256, json.dumps(minutes.document, sort_keys=True))
        file = self.browser(self.facilitator).open(f"/en/council/meetings/{meeting.key}/minutes.docx")
        text = " ".join(Word(file.response.content).text().split())
        for decision in Decision.objects.adopted().filter(agenda_item__meeting=meeting, confidential_until=None):
            missing = [word for word in self.named[decision.pk] if word not in text]
            assert not missing, f"The minutes of {meeting.key} do not name {missing}"

    def electorate_on_page(self, decision):
        page = self.browser(self.facilitator).open(f"/en/council/decisions/{decision.slug}/")
        tables = page.tree.xpath("//table[.//th[normalize-space()='Person']]")
        assert tables, f"Decision {decision.number} does not say who decided"
        return tables[0].text_content().split()

    @invariant(every=10)
    def records_never_change(self):
        stored = Minutes.objects.filter(meeting__in=self.minutes)
        assert {
            one.meeting_id: (one.sha256, json.dumps(one.document, sort_keys=True)) for one in stored
        } == self.minutes
        for decision in self.some(Decision.objects.adopted().filter(pk__in=self.electorates), 2):
            now, then = self.electorate_on_page(decision), self.electorates[decision.pk]
            assert now == then, f"Decision {decision.number} was taken by {then}, and now by {now}"
        for edition in YearEdition.objects.filter(pk__in=self.annual_reports):
            assert self.digest_of(edition) == self.annual_reports[edition.pk]

    def remember_annual_reports(self):
        for edition in YearEdition.objects.published().exclude(pk__in=self.annual_reports):
            self.annual_reports[edition.pk] = self.digest_of(edition)
            self.reach("published annual report")

    def digest_of(self, edition):
        base = f"/progress/{edition.year.year}/editions/{edition.number}/"
        pages = [self.browser().open(base + name) for name in ("snapshot.json", "report.csv", "report.xlsx")]
        for page in pages:
            self.require_no_secret(page)
        return [sha256(page.content).hexdigest() for page in pages]

    # Links and messages

    def personal_link(self, sent):
        return next(link for link in sent.links if "~" in link or link.startswith("/s/"))

    def seats_reached_by(self, sent):
        """The seats of whoever the message went to, provided that the address is still theirs."""
        if sent.message.owner_id is None:
            return list(Seat.objects.filter(email=sent.to))
        user = get_user_model().objects.get(pk=sent.message.owner_id)
        return list(user.seats.all()) if user.is_active and sent.to in (user.email, user.mobile) else []

    def may_vote(self, sent):
        return any(seat.is_voting and holds(seat, self.today) for seat in self.seats_reached_by(sent))

    def is_invited(self, sent):
        meeting = Meeting.objects.get(pk=sent.message.about_id)
        return any(holds(seat, meeting.held_on) for seat in self.seats_reached_by(sent))

    def on_sent(self, sent):
        said = f"{sent.kind} to {sent.to}"
        assert sent.to not in self.erased, said
        found = [word for word in self.secrets() + self.private if word in sent.text]
        is_member = any(holds(seat, self.today) for seat in self.seats_reached_by(sent))
        assert all(word.startswith("Task") and is_member for word in found), f"{said} contains {found}"
        if sent.kind == "council.ballot":
            assert self.may_vote(sent), said
            assert Ballot.objects.get(pk=sent.message.about_id).decision.state == "proposed", said
        if sent.kind in {"council.invitation", "council.reminder"}:
            meeting = Meeting.objects.get(pk=sent.message.about_id)
            is_brought_forward = (sent.kind, meeting.state, meeting.held_on) == (
                "council.invitation",
                "held",
                self.today,
            )
            assert self.is_invited(sent), said
            assert is_brought_forward or (meeting.state == "called" and meeting.held_on >= self.today), said
        if sent.kind == "council.action_item":
            assert is_member, said

    @invariant(every=4)
    def links_work_while_their_holder_is_entitled(self):
        running = {f"council.ballot/{ballot.pk}" for ballot in Ballot.objects.open_on(self.today)}
        called = Meeting.objects.filter(state="called", held_on__gt=self.today)
        running |= {f"council.meeting/{meeting.pk}" for meeting in called}
        kinds = {"council.ballot": (self.may_vote, "choice"), "council.invitation": (self.is_invited, "answer")}
        links = [sent for sent in self.sent if sent.kind in kinds and sent.message.about in running]
        for expected in (True, False):
            for sent in self.some([one for one in links if kinds[one.kind][0](one) == expected], 2 - expected):
                page = self.new_browser().get(self.personal_link(sent))
                works = page.find_form(kinds[sent.kind][1]) is not None
                assert works == expected, f"The link in {sent.kind} to {sent.to}: {page.status} {page.text[:200]}"
                if not expected:
                    self.require_no_secret(page)
                    self.reach("link of somebody who is no longer entitled")

    @invariant(every=4)
    def invitations_open_only_shared_papers(self):
        with_papers = {f"council.meeting/{pk}" for pk in MeetingFile.objects.values_list("meeting", flat=True)}
        invitations = [
            one for one in self.sent if one.kind == "council.invitation" and one.message.about in with_papers
        ]
        secret = [matter.title for matter in self.confidential_matters()]
        for sent in self.some(invitations, 2):
            meeting = Meeting.objects.get(pk=sent.message.about_id)
            seats = [seat for seat in self.seats_reached_by(sent) if holds(seat, meeting.held_on)]
            has_seat = any(holds(seat, max(self.today, meeting.held_on)) for seat in seats)
            shared = meeting.files.filter(is_shared=True).exclude(agenda_item__title__in=secret)
            expected = shared.count() if has_seat and meeting.state in {"called", "held"} else 0
            browser = self.new_browser()
            links = [link for link in browser.get(self.personal_link(sent)).links if "/papers/" in link]
            assert len(links) == expected, f"The invitation to {sent.to} lists {len(links)} papers, not {expected}"
            for link in links:
                self.require_no_secret(browser.open(link))
                self.reach("paper opened by an invitation")

    @invariant(every=5)
    def whoever_was_told_hears_of_a_cancellation_once(self):
        self.require(not self.is_outbox_held)
        ended = [
            f"council.ballot/{pk}"
            for pk in Ballot.objects.filter(decision__state="withdrawn").values_list("pk", flat=True)
        ]
        cancelled = Meeting.objects.filter(state="cancelled").exclude(pk__in=self.cancelled_afterwards)
        ended += [f"council.meeting/{meeting.pk}" for meeting in cancelled]
        heard = {}
        for sent in self.sent:
            if sent.message.about in ended and sent.kind != "council.reminder":
                is_end = sent.kind in {"council.cancellation", "council.ballot_withdrawn"}
                heard.setdefault((sent.message.about, sent.message.owner_id or sent.to), []).append(is_end)
        active = set(get_user_model().objects.filter(is_active=True).values_list("pk", flat=True))
        for (about, person), ends in heard.items():
            if isinstance(person, str) or person in active:
                assert ends[-1], f"{person} was told of {about}, but not that it was called off"
            assert ends[-2:] != [True, True], f"{person} heard twice that {about} was called off"

    @invariant(every=40)
    def the_outbox_shows_staff_no_confidential_text(self):
        page = self.browser(self.administrator).open(admin_url("post_message_changelist"))
        assert not [word for word in self.secrets() + self.erased if word in page.source]

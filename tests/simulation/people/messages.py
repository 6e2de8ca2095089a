"""Invariants 1, 7 and 8 for the messages that were really delivered, and for the links in them."""

import datetime as dt
import re

from django.conf import settings
from django.core import mail
from django.utils import timezone

from accounts.domain.link_tokens import TOKEN, read_token
from market.models import NeedAnswer
from members.models import Firm, RepresentativeInvitation
from notices.models import Follower
from post.models import reference_to
from post.short_links import target_of
from tests.simulation import outbox
from tests.simulation.machine import invariant
from tests.simulation.people.model import Link
from trainings.models import Enrolment, EnrolmentRequest, Learner

# These ask the reader to take part, so the subject must be current and the firm an active member.
INVITING = {
    "notices.invitation", "notices.change", "notices.reminder", "market.announcement", "market.change",
    "market.partner_request", "members.confirmation", "members.survey_reminder", "trainings.invitation",
    "trainings.vacancy", "trainings.reminder",
}  # fmt: skip
SUBSCRIBED = {"notices.invitation": "notices", "market.announcement": "market"}
MAY_REPEAT = {"market.partner_request", "market.partner_change", "trainings.enrolment_code", "trainings.to_applicant"}
MAY_REPEAT |= {"trainings.application_code", "trainings.vacancy_update", "notices.digest"}
TELLING = ("notices.invitation", "notices.change", "market.announcement", "trainings.place", "trainings.vacancy")


class MessageChecks:
    def on_sent(self, sent):
        if sent.kind.startswith("accounts."):  # codes and security notices go to new and former addresses
            return
        person, firm, subject = self.context_of(sent)
        about = f"{sent.kind} to {person or sent.to} of {firm}: {sent.text}"
        assert person, f"Nobody has this address today. {about}"
        assert not self.forbidden_in(sent.text, person), f"{self.forbidden_in(sent.text, person)} in {about}"
        if firm and sent.kind not in {"members.removed", "members.enquiry_copy"}:
            assert person in firm.staff, f"The recipient does not represent the firm. {about}"
        if sent.kind in INVITING:
            assert firm is None or firm.is_active, f"The firm is no active member. {about}"
            assert subject is None or subject.state == "open", f"It is {subject.state}. {about}"
            if sent.kind.startswith("notices."):
                assert self.is_invited(subject, firm), f"The firm is not in the network. {about}"
        assert not (firm and SUBSCRIBED.get(sent.kind) in firm.unsubscribed), f"It has unsubscribed. {about}"
        self.check_reply_address(sent)
        if subject:
            self.check_once(sent, person, firm, subject)
            if subject.news in sent.text or self.is_first(sent, subject):
                subject.owed = [pair for pair in subject.owed if pair != (person, firm)]
            if sent.kind.startswith(TELLING) and (person, firm) not in subject.told:
                subject.told.append((person, firm))
        self.collect_links(sent, person, firm, subject)

    def is_first(self, sent, subject):
        """An announcement that was written after a change leads to the page that has it."""
        return sent.kind == "market.announcement" and subject.state == "open"

    def context_of(self, sent):
        person, facts = self.person_at(sent.to), sent.message.facts or {}
        subjects = [one for one in self.subjects if one.title in sent.text and sent.kind != "notices.digest"]
        return person, self.firm_with(facts.get("firm")), next(iter(subjects), None)

    def check_reply_address(self, sent):
        if sent.kind in {"members.enquiry", "trainings.application"} and "@" in sent.to:
            author = next(one.author for one in self.secrets if one.author and one.text in sent.text)
            expected = [author.address] if "@" in author.address else []
            email = next(one for one in mail.outbox if sent.message.sent_as in one.extra_headers["Message-ID"])
            assert email.reply_to == expected, f"A reply to {author} would go to {email.reply_to}."

    def check_once(self, sent, person, firm, subject):
        words = re.sub(r"https://\S+|BEGIN:VCALENDAR.*", "", sent.text, flags=re.DOTALL)
        key = (person, "@" in sent.to, firm, subject, subject.version, sent.message.about, words)
        assert sent.kind in MAY_REPEAT or key not in self.delivered, f"{person} is told twice: {sent.text}"
        self.delivered.add(key)

    def allow_repeat(self, row):
        """After an undo or a correction, what was said about this row before is news again, once."""
        self.delivered = {key for key in self.delivered if reference_to(row) not in key}

    def concerns(self, subject, person, firm):
        """Whether the person is still owed the subject's latest news."""
        if person.is_erased or (subject.state == "open" and subject.ends <= self.now):
            return False
        if subject.kind == "course":
            return self.is_enrolled(subject, person)
        if subject.kind == "job":
            is_interested = person in subject.answers or self.learners_at(person).filter(wants_jobs=True).exists()
            return is_interested and (subject.state != "open" or subject.firm.is_active) and self.is_recent(subject)
        concerns_firm = self.need_concerns if subject.kind in {"request", "tender"} else self.notice_concerns
        return person in firm.staff and concerns_firm(subject, person, firm)

    def need_concerns(self, need, person, firm):
        if (person, firm) in self.bidders(need):
            return firm.is_active or need.state != "open"
        return firm.is_active and "market" not in firm.unsubscribed

    def notice_concerns(self, notice, person, firm):
        if firm is notice.firm and notice.state == "cancelled":
            return False  # an invited firm was merged into the one that cancels
        if "notices" in firm.unsubscribed and not (notice.answers.get(firm) and (person, firm) in notice.told):
            return False
        is_invited = self.is_invited(notice, firm) and (notice.firm is None or notice.firm.is_active)
        return is_invited or notice.state == "cancelled"

    def is_recent(self, job):
        """Applications are deleted after half a year."""
        return job.ends + dt.timedelta(days=150) > self.now

    def learners_at(self, person):
        return Learner.objects.filter(email=person.address) | Learner.objects.filter(mobile=person.address)

    @invariant(every=6)
    def whoever_was_told_hears_of_changes(self):
        """At the latest when the outbox works, the scheduler has run, and it is day."""
        self.require(any(subject.owed for subject in self.subjects))
        self.clock.shift(dt.timedelta(minutes=11))
        while not 9 <= timezone.localtime().hour < 20:
            self.clock.shift(dt.timedelta(hours=1))
        self.run_scheduler()
        heard = [(sent, *self.context_of(sent)) for sent in outbox.deliver()]
        for subject in self.subjects:
            told = [
                (person, firm)
                for sent, person, firm, about in heard
                if about is subject and (subject.news in sent.text or self.is_first(sent, subject))
            ]
            untold = [pair for pair in subject.owed if pair not in told and self.concerns(subject, *pair)]
            assert not untold, f"{untold} never hear that {subject.title} is {subject.state} {subject.news}"

    # Links

    def collect_links(self, sent, person, firm, subject):
        for url in dict.fromkeys(sent.links):
            target = target_of(url.split("/")[-2]).removeprefix(settings.SITE_URL) if "/s/" in url else url
            facts = {"url": url, "target": target, "person": person, "address": sent.to, "subject": subject}
            if "/stop/" in target:
                self.links.append(Link(purpose="stop", firm=firm, **facts))
            elif token := TOKEN.search(target):
                purpose, claim = read_token(token[0])
                owner = firm or self.firm_behind(purpose, claim.key)
                self.links.append(Link(purpose=purpose, firm=owner, expires=claim.expires, key=claim.key, **facts))

    def firm_behind(self, purpose, key):
        if purpose == "colleague":
            return self.firm_with(RepresentativeInvitation.objects.get(pk=key).firm_id)
        if purpose == "place":
            return self.firm_with(EnrolmentRequest.objects.get(pk=key).firm_id)
        if purpose == "courses":
            sent_by_firm = Enrolment.objects.filter(learner=key, learner__full_name__startswith="Trainee").first()
            return sent_by_firm and self.firm_with(sent_by_firm.firm_id)
        return None

    def is_entitled(self, link):
        """Whether the link must open (True) or must not (False). None: it may have been used up."""
        person, firm = link.person, link.firm
        if link.purpose == "follows" and not Follower.objects.filter(pk=link.key).exists():
            return None  # its page says that nothing is followed any more
        if person.is_erased or person.is_closed or link.address not in person.addresses or link.expires <= self.now:
            return False
        if link.purpose == "colleague":
            unused = RepresentativeInvitation.objects.filter(pk=link.key, used_at=None, expires_at__gt=self.now)
            return firm.state != "left" and unused.filter(invited_by__in=[one.user for one in firm.staff]).exists()
        if link.purpose == "place":
            return firm.is_active if EnrolmentRequest.objects.filter(pk=link.key, enrolment=None).exists() else None
        return firm is None or (person in firm.staff and self.is_firm_entitled(link))

    def is_firm_entitled(self, link):
        if link.purpose == "notice":
            return self.is_invited(link.subject, link.firm)
        if link.purpose == "partner":
            # Of two merged records' closed bids, one stays with the old record, and its partners may still read it.
            left_behind = NeedAnswer.objects.filter(partners=link.key, firm__state=Firm.State.MERGED)
            return self.bid_behind(link) is not None or left_behind.exclude(state=NeedAnswer.State.WITHDRAWN).exists()
        if link.purpose == "confirm":
            term = dt.date.fromordinal(int(link.key.split("-")[1]))
            return Firm.objects.active().filter(pk=link.firm.row.pk, confirmed_until=term).exists() or None
        return True

    def pick_link(self, purpose, condition=lambda link: True):
        """A link that works, from somebody's mailbox."""
        links = [link for link in self.links if link.purpose == purpose and condition(link)]
        return self.pick([link for link in links[-30:] if self.is_entitled(link)])

    @invariant(every=5)
    def links_work_exactly_while_their_holders_are_entitled(self):
        """One link of each purpose that must open, and one for each reason why a link must not."""
        groups = {}
        for link in self.some([link for link in self.links if link.purpose != "stop"], 150):
            is_entitled, person = self.is_entitled(link), link.person
            reason = (person.is_erased, link.address in person.addresses, link.firm and person in link.firm.staff)
            groups.setdefault((link.purpose, is_entitled, is_entitled or reason), (link, is_entitled))
        for link, is_entitled in self.some(list(groups.values()), 8):
            is_theirs = not link.person.is_erased and link.address in link.person.addresses
            page = self.as_visitor(link.person if is_theirs else None).get(link.url)
            if is_entitled is not None:
                assert (page.status == 200) == is_entitled, f"{link} answers {page.status}: {page.text[:200]}"
                self.reach(f"a link {'opened' if is_entitled else 'was refused'}: {link.purpose}")

    @invariant(every=25)
    def unsubscribing_always_works(self):
        for link in self.some([link for link in self.links if link.purpose == "stop"], 2):
            browser = self.as_visitor(link.person)
            browser.open(link.url)
            browser.post(link.target, {"List-Unsubscribe": "One-Click"}).accepted()

"""Staff add and edit members and type their surveys; former members rejoin; two records are merged."""

import datetime as dt
from collections import Counter

from market.models import NeedAnswer
from members.domain.checklist import CHECKS, RIGHT
from members.domain.contacts import current_contact
from members.domain.surveys.aggregates import MEASURES
from members.models import Firm, FirmReturn, ReturnRound
from members.registries import merging as rules
from members.services import review
from post.models import Message
from tests.members import build_firms
from tests.simulation.machine import action, invariant
from tests.simulation.people.base import url
from tests.simulation.people.model import Member

FEWEST_FIRMS = 6
LEFT_BEHIND = {"members.FirmReturn", "market.NeedAnswer", "market.AnswerPartner", "notices.NoticeReply"}


class RecordActions:
    def member_page(self, firm, **query):
        return self.as_person(self.secretary).open(url("admin:members_firm_change", firm.row.pk), query)

    @action(weight=0.4)
    def staff_add_member(self):
        """It has no account and no address, and every other one has no national ID or city."""
        name = self.unique("Firm")
        values = {"name": name, "size": "micro", "channel": "paper"}
        if self.serial % 2:
            values |= {"national_id": build_firms.entity_id(900_000 + self.serial), "city": "Ahvaz"}
        form = self.as_person(self.secretary).open(url("admin:members_firm_add")).form("contact_phone")
        self.send(form, values)
        self.firms.append(Member(name, Firm.objects.get(name=name), []))
        self.note(name)

    @action(weight=1.2)
    def staff_edit_member(self):
        firm, name = self.pick_firm(lambda firm: True), self.unique("Firm")
        self.note(f"{firm} to {name}")
        self.send(self.member_page(firm).form("row_version"), {"name": name})
        assert f"{firm.name} {name}" in self.member_page(firm, tab="history").text, "The history lacks the change."
        told = Message.objects.about(firm.row.reviews.last()).values_list("owner", flat=True)
        assert Counter(told) == Counter(one.user.pk for one in firm.staff), f"Of {firm.staff}, {list(told)} are told."
        firm.name = name

    @action(weight=1)
    def staff_enter_survey(self):
        survey = self.pick(ReturnRound.objects.open())
        asked = Firm.objects.members_in(self.year).values_list("pk", flat=True)
        firm = self.pick([firm for firm in self.firms if firm.row.pk in asked])
        self.serial += 1
        self.note(f"{firm}: {self.serial}")
        figures = dict.fromkeys(("staff", "women", "graduates", "exports", "local_sales"), self.serial)
        page = self.as_person(self.facilitator).open(url("admin:members_firm_survey", firm.row.pk, survey.year.year))
        self.send(page.form("staff"), figures | {"sales_band": "over_200", "channel": "phone"})
        self.unpublished.add(firm)

    @action(weight=3)
    def rejoin(self):
        firm = self.pick_firm(lambda firm: firm.state == "left")
        self.note(firm)
        if firm.staff and self.chance(0.5):
            page = self.as_person(self.pick(firm.staff)).open(url("members:desk_firm", firm.code))
            self.send(page.form(action="apply-again"))
            row, checklist = Firm.objects.get(pk=firm.row.pk), [{"check": one, "found": RIGHT} for one in CHECKS]
            review.approve_firm(firm=row, by=self.secretary.user, seen=row.row_version, checklist=checklist)
        else:
            page = self.as_person(self.secretary).open(url("admin:members_firm_standing", firm.row.pk, "rejoin"))
            self.send(page.form("reason"))
        gaps = list(firm.row.gaps.values_list("left_on", "rejoined_on"))
        assert (firm.left_on, self.today) in gaps, f"{firm} left on {firm.left_on}, and its gaps are {gaps}"
        firm.state, firm.was_suspended, firm.left_on = "active", False, None
        self.reach("a firm rejoined")

    @action(weight=1)
    def merge_records(self):
        self.require(len(self.firms) > FEWEST_FIRMS)
        keep = self.pick_firm(lambda firm: True)
        duplicate = self.pick_firm(lambda firm: firm is not keep)
        days = sorted((firm.network_days for firm in (keep, duplicate) if firm.network_days), key=lambda one: one[0])
        self.require(len(days) < 2 or days[1][0] <= (days[0][1] or dt.date.max))  # the model knows one period only
        self.note(f"{duplicate} into {keep}")
        office = self.as_person(self.secretary)
        page = office.open(url("admin:members_firm_merge", keep.row.pk), {"duplicate": duplicate.row.pk})
        boxes = page.tree.xpath("//input[@type='radio'][not(starts-with(@name, 'detail-'))]")
        choices = {box.name: box.get("value") for box in self.some(boxes, 3)}
        hidden = set(Firm.objects.filter(is_listed=False))
        self.send(page.form("seen"), choices)
        assert not hidden & set(Firm.objects.filter(is_listed=True)), "A merge by staff listed a hidden firm."
        if choices:
            self.reach("a merge had a conflict")
        assert office.get(url("admin:members_firm_change", duplicate.row.pk)).url == self.member_page(keep).url
        if days:
            keep.network_days = (days[0][0], max((last for _first, last in days), key=lambda day: day or dt.date.max))
        self.join_people(keep, duplicate)
        self.join_subjects(keep, duplicate)
        self.join_bids(keep, duplicate)
        duplicate.__dict__ = keep.__dict__  # for whatever still holds the old one

    def join_people(self, keep, duplicate):
        self.firms.remove(duplicate)
        newcomers = [one for one in duplicate.people if one not in keep.people]
        keep.muted = {pair for pair in keep.muted if pair[0] not in newcomers}
        keep.muted |= {pair for pair in duplicate.muted if pair[0] in newcomers}
        keep.people, keep.removed = keep.people + newcomers, keep.removed + duplicate.removed
        keep.unsubscribed |= duplicate.unsubscribed
        keep.state = next(state for state in ("suspended", "active", "left") if state in (keep.state, duplicate.state))
        keep.was_suspended = keep.was_suspended if keep.state == "left" else keep.state == "suspended"
        keep.left_on = max(keep.left_on, duplicate.left_on) if keep.state == "left" else None
        self.unpublished = {keep if one is duplicate else one for one in self.unpublished}
        self.open_forms = [one for one in self.open_forms if duplicate.code.lower() not in one.form.action.lower()]

    def join_subjects(self, keep, duplicate):
        def survivor(firm):
            return keep if firm is duplicate else firm

        for one in (*self.subjects, *self.secrets):
            one.firm = survivor(one.firm)
        for subject in self.subjects:
            subject.told = list(dict.fromkeys((person, survivor(firm)) for person, firm in subject.told))
            subject.owed = list(dict.fromkeys((person, survivor(firm)) for person, firm in subject.owed))
            if duplicate in subject.answers:
                subject.answers.setdefault(keep, subject.answers.pop(duplicate))
                if subject.kind in {"gathering", "purchase"}:
                    subject.answers[keep] = subject.row.replies.get(firm=keep.row).is_coming
        self.links = [
            type(link)(**vars(link) | {"firm": survivor(link.firm)})
            for link in self.links
            if not (link.firm is duplicate and link.purpose == "confirm")
        ]

    def join_bids(self, keep, duplicate):
        """Which of two bids stands is read from the portal; that the firm still has one is checked."""
        own = [bid for bid in self.bids if bid.firm in (keep, duplicate)]
        for bid in own:
            row = NeedAnswer.objects.get(need=bid.need.row, text=bid.text)
            if row.firm_id != keep.row.pk:
                assert keep.row.need_answers.filter(need=row.need).exists(), f"{bid.text} was left behind."
                assert row.state != NeedAnswer.State.SUBMITTED, f"{keep} competes with itself: {bid.text}"
                self.bids.remove(bid)
                self.reach("both merged records had bid")
            bid.firm = keep
        for bid in self.bids:
            if {keep, duplicate} & {bid.firm, *bid.partners}:
                rows = NeedAnswer.objects.get(need=bid.need.row, text=bid.text).partners.all()
                bid.partners = {self.firm_with(row.firm_id): bool(row.confirmed_at) for row in rows}
                bid.partners.pop(None, None)
        for need in self.current("request"):
            behind = [bid for bid in self.bids_on(need) if bid.firm is keep or bid.partners.get(keep)]
            assert len(behind) <= 1, f"{keep} stands behind {len(behind)} bids on {need.title}."

    @invariant(every=10)
    def a_merged_record_holds_nothing_and_counts_nowhere(self):
        merged = Firm.objects.filter(state=Firm.State.MERGED)
        self.require(merged.exists())
        for relation, _rule in rules.moving():
            rows = relation.model.objects.filter(**{f"{relation.name}__in": merged})
            assert relation.model._meta.label in {*LEFT_BEHIND, "trainings.Learner"} or not rows, relation.label
        for survey in ReturnRound.objects.all():
            counted = sum(amounts[MEASURES.index("staff")] for amounts in survey.sums.values())
            responses = FirmReturn.objects.filter(firm__in=[firm.row for firm in self.firms])
            assert counted == sum(responses.values_list("staff", flat=True)), f"The survey counts {counted} people."

    @invariant(every=10)
    def a_former_contacts_other_address_is_paused(self):
        for firm in self.firms:
            holder = self.work_mobiles.get(current_contact(Firm.objects.get(pk=firm.row.pk)).phone)
            assert holder is None or holder in firm.staff, f"{firm} is still reached through {holder}."

"""Requests and tenders, sealed and joint bids, and the buyer's agents."""

from collections import Counter

from django.core.files.uploadedfile import SimpleUploadedFile

from council.models import InstitutionAgent
from council.services.agents import appoint_agent, dismiss_agent
from market.domain.cases.counts import finished_years
from market.models import Need, NeedAnswer, ProcurementCase
from market.services.cases import check_case, count_case
from members.domain.topics import Topic
from persian.jalali import year_of
from tests.market import build_cases
from tests.simulation.machine import action, invariant
from tests.simulation.people.base import typed, url
from tests.simulation.people.model import Bid


def attachment(text):
    return SimpleUploadedFile("details.csv", f"details\n{text}\n".encode(), "text/csv")


class MarketActions:
    def as_buyer(self):
        return self.as_person(self.pick([one for one in self.agents if one.can_sign_in] or [self.facilitator]))

    def buyers_page(self, need):
        return self.as_buyer().open(url("market:need_desk", need.row.number))

    @action(weight=2)
    def replace_agent(self):
        person = self.new_person("")
        appoint_agent(institution=self.buyer, contact=person.address, full_name=person.name, by=self.secretary.user)
        for agent in InstitutionAgent.objects.current().exclude(user=person.user):
            dismiss_agent(agent=agent, by=self.secretary.user)
        self.note(person)
        self.agents = [person]

    def announce_need(self, kind, page_name, values):
        title, day = self.unique(kind.title()), self.day_in(2, 7)
        values |= {"title": title, "text": "Details", "institution": self.buyer.pk, "deadline_1": "12:00"}
        values |= {"capabilities": self.capability.pk, "deadline_0": typed(day)}
        page = self.send(self.as_buyer().open(url(page_name)).form("title"), values)
        if kind == "request":
            self.send(page.form(action="/open/"))
        firms = [firm for firm in self.firms if firm.is_active]
        owed = [(person, firm) for firm in firms for person in firm.recipients(Topic.MARKET)]
        self.add_subject(kind, title, Need.objects.get(title=title), self.start_of(day, 12), owed)

    @action(weight=18)
    def post_request(self):
        self.require(not self.current("request"))
        contact = " ".join(word for one in self.agents if one.can_sign_in for word in (one.name, one.address))
        self.announce_need("request", "market:need_new", {"contact": contact})

    @action(weight=3)
    def post_tender(self):
        self.require(not self.current("tender"))
        self.announce_need("tender", "market:purchase_new", {"setad_number": 1100 + self.serial, "buyer_name": "Port"})

    @action(weight=3)
    def correct_tender(self):
        """Its deadline moves either way; a closed tender reopens."""
        tender = self.pick(self.current("tender") + self.overdue("tender"))
        day, buyer = self.day_in(1, 6), self.unique("Port")
        form = self.as_buyer().open(url("market:purchase_correct", tender.row.number)).form("title")
        self.send(form, {"deadline_0": typed(day), "deadline_1": "12:00", "buyer_name": buyer})
        tender.ends = self.start_of(day, 12)
        self.revise(tender, buyer)

    def bids_on(self, need):
        return [bid for bid in self.bids if bid.need is need and bid.stands]

    def bidders(self, need):
        """Whoever wrote a bid, and those whom the firm chose."""
        bids = self.bids_on(need)
        return [(one, bid.firm) for bid in bids for one in (bid.author, *bid.firm.recipients(Topic.MARKET))]

    def is_partner(self, need, firm):
        return any(bid.partners.get(firm) for bid in self.bids_on(need))

    def readers_of_bid(self, bid):
        """Its firm; partners that confirmed, or may still do so; after the deadline the buyer."""
        readers, is_open = list(bid.firm.staff), bid.need in self.current("request")
        if bid.stands:
            for firm, has_confirmed in bid.partners.items():
                readers += firm.staff if has_confirmed or (is_open and firm.is_active) else []
            if not is_open and bid.need.state != "cancelled":
                readers += [*self.agents, *self.office]
        return readers

    @action(weight=18)
    def bid(self):
        need = self.pick(self.current("request"))
        firm = self.pick_firm(lambda firm: firm.is_active and firm.staff and not self.is_partner(need, firm))
        person, text, page = (
            self.pick(firm.staff),
            self.unique("bid"),
            url("market:firm_need", firm.code, need.row.number),
        )
        self.note(f"{person} for {firm} on {need.title}: {text}")

        def then():
            bid = next((one for one in self.bids if (one.need, one.firm) == (need, firm)), None)
            if bid is None:
                bid = Bid(need, firm, person)
                self.bids.append(bid)
            bid.author, bid.text, bid.stands, bid.partners = person, text, True, dict.fromkeys(bid.partners, False)
            urls = [page, url("market:need_desk", need.row.number), url("members:desk_export", firm.code)]
            urls += [url("market:firm_need", other.code, need.row.number) for other in self.firms[:4]]
            if file := NeedAnswer.objects.get(need=need.row, firm=firm.row).file_id:
                urls.append(url("filing:file", file))
            self.mark_private(text, lambda: self.readers_of_bid(bid), urls)

        self.fill_in(
            self.as_person(person).open(page).form("price"),
            {"text": text, "price": "5000"} | ({"upload": attachment(text)} if self.chance(0.3) else {}),
            text=text,
            allowed=lambda: need in self.current("request") and firm.is_active and person in firm.people,
            then=then,
        )

    def open_bids(self):
        bids = [bid for need in self.current("request") for bid in self.bids_on(need)]
        return [bid for bid in bids if bid.firm.is_active and bid.firm.staff]

    def bidders_page(self, bid):
        browser = self.as_person(self.pick(bid.firm.staff))
        return browser.open(url("market:firm_need", bid.firm.code, bid.need.row.number))

    @action(weight=2)
    def withdraw_bid(self):
        bid = self.pick(self.open_bids())
        self.note(bid.text)
        self.send(self.bidders_page(bid).form(action="/withdraw/"))
        bid.stands, bid.partners = False, dict.fromkeys(bid.partners, False)
        bid.need.owed = [pair for pair in bid.need.owed if pair in bid.need.told]

    @action(weight=14)
    def ask_partner(self):
        bid = self.pick([bid for bid in self.open_bids() if bid.firm.is_in_network(self.today)])
        others = [firm for firm in self.firms if firm is not bid.firm and firm not in bid.partners]
        firm = self.pick([firm for firm in others if firm.is_active and firm.is_in_network(self.today)])
        self.note(f"{firm} for {bid.text}")
        self.send(self.bidders_page(bid).form("share"), {"firm": firm.row.pk, "share": "10", "task": "Design"})
        bid.partners[firm] = False

    @action(weight=12)
    def answer_as_partner(self):
        link = self.pick_link("partner", lambda link: link.subject in self.current("request") and link.firm.is_active)
        bid, firm = self.bid_behind(link), link.firm
        is_rival = any(one.firm is firm for one in self.bids_on(bid.need)) or self.is_partner(bid.need, firm)
        says_yes = not is_rival and self.chance(0.8)
        self.require(says_yes or self.chance(0.3))
        self.note(f"{firm} to {bid.text}: {says_yes}")
        page = self.as_visitor(link.person).open(link.url)
        if says_yes:
            self.send(page.form("seen"))
            bid.partners[firm] = True
            self.reach("a joint bid was confirmed")
        else:
            self.send(page.form(button="no"), {"no": "1"})
            del bid.partners[firm]

    def bid_behind(self, link):
        """None once the firm is no longer asked."""
        row = NeedAnswer.objects.filter(partners=link.key).first()
        return row and next((bid for bid in self.bids_on(link.subject) if bid.firm.row.pk == row.firm_id), None)

    @action(weight=6)
    def add_to_request(self):
        need, text = self.pick(self.current("request")), self.unique("addendum")
        values, day = {"text": text}, self.day_in(2, 5)
        is_later = self.start_of(day, 12) > need.ends
        values |= {"deadline_0": typed(day), "deadline_1": "12:00"} if is_later else {}
        self.send(self.buyers_page(need).form(action="/extend/"), values)
        need.ends = self.start_of(day, 12) if is_later else need.ends
        self.revise(need, text, also=self.bidders(need))

    @action(weight=1)
    def withdraw_need(self):
        need, reason = self.pick(self.current("request", "tender")), self.unique("reason")
        self.send(self.buyers_page(need).form(action="/withdraw/"), {"withdraw-why": reason})
        self.revise(need, state="cancelled", also=self.bidders(need))
        firms = [firm for bid in self.bids_on(need) for firm in (bid.firm, *bid.partners)]
        self.mark_private(
            reason,
            lambda: [*self.agents, *self.office, *(one for firm in firms for one in firm.staff)],
            [url("market:need_detail", need.row.number)],
        )

    @action(weight=25)
    def decide_request(self):
        need = self.pick(self.overdue("request") + self.ended("undecided", "request"))
        bids = self.bids_on(need)
        winner = next(iter(self.some(bids + [bid for bid in bids if not bid.firm.is_active] * 5, 1)), None)
        self.submit_outcome(need, winner)
        need.told = []
        self.revise(need, state="done", also=self.bidders(need))
        if winner:
            self.reach(f"a bid won whose firm is {winner.firm.state}")

    def ended(self, state, *kinds):
        return [one for one in self.subjects if one.kind in kinds and one.state == state]

    @action(weight=4)
    def undo_outcome(self):
        need = self.pick(self.ended("done", "request"))
        self.send(self.as_buyer().open(url("market:need_reopen", need.row.number)).form("why"), {"why": "Wrong bid"})
        assert not need.fresh().is_open, "Bids can be changed after the deadline"
        need.told = []
        self.revise(need, state="done", also=self.bidders(need))
        need.state = "undecided"

    @action(weight=8)
    def restore_need(self):
        need = self.pick([one for one in self.ended("cancelled", "request", "tender") if one.ends > self.now])
        self.send(self.as_buyer().open(url("market:need_restore", need.row.number)).form("why"), {"why": "Mistake"})
        self.revise(need, also=self.bidders(need))

    @action(weight=1)
    def correct_request_deadline(self):
        need, day, reason = self.pick(self.current("request")), self.day_in(4, 6), self.unique("addendum")
        self.require(self.start_of(day, 12) != need.ends)
        form = self.as_buyer().open(url("market:need_deadline", need.row.number)).form("why")
        self.send(form, {"why": reason, "deadline_0": typed(day), "deadline_1": "12:00"})
        need.ends = self.start_of(day, 12)
        self.revise(need, reason, also=self.bidders(need))

    @action(weight=2)
    def count_purchases(self):
        """The secretary is the only one who counts, also what she recorded herself."""
        winners, day = [self.pick(ProcurementCase.Winner.values) for _case in range(6)], self.day_in(-400, -370)
        for winner in winners:
            facts = {"winner": winner, "decided_on": day, "category": self.capability}
            build_cases.case(self.secretary.user, **facts)
        for case in ProcurementCase.objects.waiting():
            checked = check_case(case=case, by=self.facilitator.user, seen=case.row_version, supply="no")
            count_case(case=case, by=self.secretary.user, seen=checked.row_version)

    @action(weight=2)
    def reopen_case(self):
        case = self.pick(list(ProcurementCase.objects.pending()))
        page = self.as_person(self.secretary).open(url("admin:market_case_reopen", case.pk))
        self.send(page.form("why"), {"why": "Wrong winner"})

    @invariant(every=20)
    def purchase_counts_are_plain_counts(self):
        """Every purchase here has another buyer."""
        counted = ProcurementCase.objects.filter(state="counted").exclude(winner__in=["cancelled", "unknown"])
        totals = Counter(year_of(case.decided_on) for case in counted)
        local = Counter(year_of(case.decided_on) for case in counted if case.winner == "local")
        expected = {year: (total, local[year]) for year, total in totals.items() if total >= 5}
        assert {row.year: (row.total, row.local) for row in finished_years()} == expected

    def submit_outcome(self, need, winner):
        values = {"outcome": "cancelled", "why": "Price"}
        if winner:
            values |= {"outcome": "local", "winner": need.row.answers.get(firm=winner.firm.row).pk}
        self.send(self.buyers_page(need).form(action="/outcome/"), values)
        is_local = need.fresh().outcome == Need.Outcome.LOCAL
        assert is_local == bool(winner and winner.firm.is_active), f"{winner} is recorded as {need.fresh().outcome}"

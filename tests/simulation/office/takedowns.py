"""A clerk publishes files, reasons for reversals and test records by mistake, and takes them down again."""

import datetime as dt
from functools import partial

from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans import services
from actionplans.models import Evidence
from actionplans.services.progress import Attachment
from editions.models import StaticCopy
from editions.services.static_copy import jobs as copy_jobs
from filing.models import Withholding
from market.models import Finding, Need
from tests.actionplans import build_money
from tests.conftest import make_person
from tests.market import build_findings, build_needs
from tests.simulation.machine import Simulation, action, invariant
from tests.simulation.office.base import url
from tests.support.static_copy import Copy
from tests.support.world import PDF
from tests.trainings import build_jobs
from trainings.models import Vacancy

PAYEE = "Private payee"
PAGES = {Need: "market:need_detail", Finding: "market:finding_detail", Vacancy: "trainings:job_detail"}


class Takedowns(Simulation):
    """``files``: the content of each piece of evidence. ``records``: whether each still exists.

    ``texts``: for each reason for a reversal, its row and whether it is withheld. A payment's note is never public.
    ``copy``: the last copy for a website, and ``withheld_before_copy`` the keys of the withholdings that it respects.
    ``standing``: the evidence of each day's newest report, which replaced the others. ``copied``: that in the copy.
    """

    language = "en"
    history_length = 50
    seeds = (1,)

    def set_up(self):
        self.clerk, self.plan = make_person("staff"), build_findings.approved_plan()
        self.files, self.withheld, self.records = {}, set(), {}
        self.funding = build_money.approved_funding(10_000_000, plan=self.plan)
        self.texts = {}
        self.copy = None
        self.standing = {}
        self.copied = set()
        self.withheld_before_copy = set()

    def open(self, name, *args):
        self.note(f"{name} {args}")
        return self.browser(self.clerk).open(url(f"admin:{name}", *args))

    def send(self, form, values):
        form.submit(values, twice=self.chance(0.25)).accepted()

    @action(weight=3)
    def publish_file(self):
        content = PDF + self.pick([b"one", b"two"])
        file = Attachment(SimpleUploadedFile("list.pdf", content), is_public=True)
        day = self.plan.year.end - dt.timedelta(self.pick(list(range(4))))
        facts = {"as_of": day, "percent": 50, "narrative": self.unique("Report"), "files": [file]}
        entry = services.record_entry(activity=self.plan.activities.get(), by=self.clerk, **facts)
        self.standing[day] = Evidence.objects.get(entry=entry)
        self.files[self.standing[day]] = content

    @action(weight=5)
    def withhold_or_restore_file(self):
        row = self.pick(self.files)
        is_withheld = row in self.withheld
        form = self.open("filing_restore" if is_withheld else "filing_withhold", "evidence", row.pk).form("reason")
        self.send(form, {"reason": "Personal details"})
        if is_withheld:
            self.withheld.remove(row)
        else:
            self.withheld |= {one for one, content in self.files.items() if content == self.files[row]}

    @action(weight=3)
    def publish_payment(self):
        facts = {"amount": 1000, "paid_on": self.plan.year.end, "note": self.unique(PAYEE)}
        payment = services.record_payment(funding=self.funding, by=self.clerk, **facts)
        if self.chance(0.5):
            reversal = services.reverse_payment(payment=payment, reason=self.unique("Reason"), by=self.clerk)
            self.texts[reversal.reason] = (reversal, False)

    @action(weight=5)
    def withhold_or_restore_payment_text(self):
        text = self.pick(self.texts)
        row, is_withheld = self.texts[text]
        step = "filing_restore" if is_withheld else "filing_withhold"
        self.send(self.open(step, "payment-reversal", row.pk).form("reason"), {"reason": "Personal details"})
        self.texts[text] = (row, not is_withheld)
        self.reach("withheld: payment-reversal")

    @action(weight=3)
    def publish_records(self):
        self.require(not any(self.records.values()))
        for build in (build_needs.need, partial(build_findings.finding, state="accepted"), build_jobs.vacancy):
            self.records[build(title=self.unique("Record"), number=len(self.records) + 1)] = True

    @action(weight=6)
    def delete_record(self):
        row = self.pick([row for row, exists in self.records.items() if exists])
        self.send(
            self.open(f"{row._meta.label_lower.replace('.', '_')}_mistake", row.pk).form("why"), {"why": "A test"}
        )
        self.records[row] = False
        self.reach(f"deleted: {row._meta.model_name}")

    @action(weight=1.5)
    def copy_for_a_website(self):
        self.advance(seconds=1)
        self.send(self.open("static_copy").form(action="website-copy"), {})
        assert copy_jobs.run_waiting() == 1
        self.copy = StaticCopy.objects.select_related("file").first()
        self.copied = set(self.standing.values())
        self.withheld_before_copy = set(Withholding.objects.values_list("pk", flat=True))
        self.advance(seconds=1)

    @invariant(every=2)
    def an_offered_copy_holds_nothing_withheld(self):
        if self.copy is None:
            return
        is_outdated = Withholding.objects.exclude(pk__in=self.withheld_before_copy).exists()
        is_outdated |= not self.copied <= set(self.standing.values())
        clerk = self.browser(self.clerk).client
        response = clerk.get(url("filing:file", self.copy.file_id))
        assert (response.status_code == 404) == is_outdated
        assert ("Make a new copy for the website" in clerk.get(url("admin:index")).text) == is_outdated
        self.reach("copy: outdated" if is_outdated else "copy: offered")
        if not is_outdated:
            copy = Copy(response.getvalue())
            texts = [text for text, (_row, is_withheld) in self.texts.items() if is_withheld]
            assert [text for text in (PAYEE, *texts) if copy.containing(text)] == []
            # A file that was uploaded again after its withholding is public as the new evidence.
            public = {self.files[row] for row in self.copied - self.withheld}
            withheld = set(self.files.values()) - public
            assert withheld.isdisjoint(copy.read(name) for name in copy.names)

    @invariant(every=2)
    def only_unwithheld_files_open(self):
        for row in self.files:
            response = self.browser().client.get(url("filing:file", row.file_id))
            is_shown = response.status_code == 200 and response.getvalue() == self.files[row]
            assert is_shown == (row in self.standing.values() and row not in self.withheld)

    @invariant(every=2)
    def only_unwithheld_payment_texts_are_public(self):
        for address in (f"/en/progress/1403/plans/{self.plan.number}/history/", "/api/v1/payments"):
            page = self.browser().client.get(address, follow=True).text
            assert PAYEE not in page
            for text, (_row, is_withheld) in self.texts.items():
                assert (text in page) != is_withheld, f"{text} in {address}"

    @invariant(every=5)
    def deleted_records_are_gone(self):
        for row, exists in self.records.items():
            assert (row.title in self.browser().client.get(url(PAGES[type(row)], row.number)).text) == exists

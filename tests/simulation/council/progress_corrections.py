"""Ways back for reports, imports and visits, and withholding their words."""

from django.db.models import Q
from django.urls import reverse

from actionplans import services
from actionplans.domain.replacing import Earlier
from actionplans.hooks.public_content import REPORT, VISIT
from actionplans.models import ActionPlan, IndicatorReading, ProgressEntry, SupervisionVisit
from actionplans.services import returns
from filing.withholding.services import restore, withhold
from tests.simulation.machine import action, invariant
from tests.support.replacing import earlier_choice, is_outdated
from tests.support.verdicts import assert_same_roles


def awaits_correction(report, others):
    verdict = report.verifications.order_by("pk").last()
    if verdict is None or verdict.verdict != "returned":
        return False
    return not any(
        other.pk > report.pk if other.as_of == report.as_of else other.recorded_at > verdict.at
        for other in others
        if other.same_subject == report.same_subject and other.as_of >= report.as_of
    )


def is_taken_back_everywhere(report):
    """Whether it was withdrawn or replaced, and so was every report that inherited its words."""
    copies = [report, *REPORT.repeats(report), *ProgressEntry.objects.filter(narrative__contains=report.narrative)]
    return all(is_outdated(copy) or copy.verifications.filter(is_undo=True).exists() for copy in copies)


class ProgressCorrections:
    @action(weight=2)
    def correct_typo(self):
        """The supervisor may return the correction at once. The first figure comes back only if she says so."""
        first = self.pick(ProgressEntry.objects.waiting().filter(activity__plan__state="running"))
        choice = self.pick([None, "withdraw", "restore"])
        facts = {"activity": first.activity, "as_of": first.as_of, "fall_reason": "Recount", "typos": ()}
        correction = services.record_entry(**facts, percent=self.pick([15, 58]), by=self.facilitator)
        assert correction.narrative == ("" if REPORT.withholding(first) else first.narrative)
        if choice:
            services.return_entry(entry=correction, by=self.supervisor, reason="No evidence", earlier=Earlier(choice))
        assert ProgressEntry.objects.waiting().contains(first) == (choice == "restore")
        self.reach("replaced report")

    @action(weight=1)
    def correct_earlier_typo(self):
        """On a later day. Whatever becomes of the correction, the typo does not count again."""
        typo = self.pick(ProgressEntry.objects.waiting().filter(activity__plan__state="running", percent__gt=1))
        day = self.reporting_day(typo.plan)
        self.require(typo.as_of < day)
        facts = {"activity": typo.activity, "as_of": day, "fall_reason": "Recount", "typos": [typo.pk]}
        correction = services.record_entry(**facts, percent=1, by=self.facilitator)
        if self.chance(0.5):
            services.return_entry(entry=correction, by=self.supervisor, reason="No evidence", earlier=Earlier.RESTORE)
        assert not ProgressEntry.objects.counting().contains(typo)

    @invariant(every=5)
    def only_the_newest_of_a_day_waits(self):
        for model in (ProgressEntry, IndicatorReading):
            unchecked = model.objects.filter(verifications=None)
            assert set(model.objects.waiting()) == {row for row in unchecked if not is_outdated(row)}
            for row in model.objects.verified():
                assert not unchecked.filter(as_of=row.as_of, pk__lt=row.pk, **row.same_subject).exists(), row.key

    @action(weight=1)
    def withdraw_report(self):
        report = self.pick(ProgressEntry.objects.not_undone().exclude(pk__in=ProgressEntry.objects.verified()))
        self.require(report.plan.year.state == "running")
        url = reverse("admin:actionplans_progressentry_withdraw", args=[report.pk])
        self.require(self.browser(self.facilitator).open(url).find_form("reason"))
        self.submit(url, "reason", {"reason": "Wrong activity"})

    @action(weight=0.7)
    def return_progress_import(self):
        batch = self.standing_import()
        self.require(returns.counting_rows(batch))
        url = reverse("admin:actionplans_import_return", args=[batch.pk])
        earlier = earlier_choice(self.browser(self.supervisor).open(url), self.pick(["withdraw", "restore"]))
        self.submit(url, "reason", {"reason": "Wrong month"} | earlier, self.supervisor)
        assert not ProgressEntry.objects.counting().filter(pk__in=batch.created).exists()

    @action(weight=0.7)
    def verify_returned_report(self):
        report = self.pick(ProgressEntry.objects.to_correct())
        url = reverse("admin:actionplans_progressentry_verdict", args=[report.pk])
        self.submit(url, "reason", {"verdict": "verified", "reason": "Returned by mistake"}, self.supervisor)

    @action(weight=1)
    def publish_private_words(self):
        plan = self.plan(ActionPlan.objects.filter(state="running"))
        day, activity = self.reporting_day(plan), self.pick(plan.activities.in_newest_baseline())
        if self.chance(0.5):
            texts = dict.fromkeys(REPORT.texts, self.unique("Private"))
            content, row = (
                REPORT,
                services.record_entry(activity=activity, as_of=day, percent=5, by=self.facilitator, typos=(), **texts),
            )
        else:
            facts = {"year": plan.year, "visited_on": day, "plans": [plan], "findings": self.unique("Private")}
            content, row = VISIT, services.record_visit(**facts, by=self.supervisor)
        withhold(content=content, row=row, reason="Personal details", by=self.supervisor)

    def private_words(self):
        reports = ProgressEntry.objects.filter(narrative__startswith="Private").order_by("pk")
        visits = SupervisionVisit.objects.filter(findings__startswith="Private").order_by("pk")
        return [(REPORT, row, row.plan) for row in reports] + [(VISIT, row, row.plans.get()) for row in visits]

    @action(weight=0.7)
    def withhold_or_restore(self):
        content, row, _plan = self.pick(self.private_words())
        step = restore if content.withholding(row) else withhold
        is_withheld = bool(content.withholding(row))
        for copy in [row, *content.repeats(row)]:  # a correction may have inherited the words
            if bool(content.withholding(copy)) == is_withheld:
                step(content=content, row=copy, reason="Asked for", by=self.supervisor)

    @action(weight=0.5)
    def withdraw_or_restore_visit(self):
        visit = self.pick(SupervisionVisit.ever.filter(plans__approved_by__isnull=False))
        step = "restore" if hasattr(visit, "withdrawal") else "withdraw"
        url = reverse(f"admin:actionplans_supervisionvisit_{step}", args=[visit.pk])
        self.submit(url, "why", {"why": "A mistake"}, self.supervisor)

    @invariant(every=15)
    def withheld_words_are_not_public(self):
        for content, row, plan in self.private_words()[-2:]:
            is_taken_back = content is REPORT and is_taken_back_everywhere(row)
            if content.withholding(row) or is_taken_back:
                year = f"/en/progress/{plan.year.year}/"
                page = f"{year}plans/{plan.number}/"
                for url in (year, page, f"{page}history/", f"/api/v1/entries?plan={plan.key}"):
                    assert getattr(row, content.texts[0]) not in self.browser().client.get(url).text, url

    @invariant(every=10)
    def returned_reports_wait_until_answered(self):
        for model in (ProgressEntry, IndicatorReading):
            rows = list(model.objects.exclude(verifications__is_undo=True))
            assert set(model.objects.awaiting_correction()) == {row for row in rows if awaits_correction(row, rows)}

    @invariant(every=30)
    def page_api_and_csv_name_the_same_roles(self):
        judged = Q(activities__entries__is_seen=True) | Q(indicators__readings__is_seen=True)
        for plan in ActionPlan.objects.approved().filter(judged).distinct():
            assert_same_roles(plan, self.supervisor)

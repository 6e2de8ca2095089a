"""Progress that is imported, and then verified together or undone."""

from functools import cached_property

from actionplans.models import ActionPlan, ProgressEntry
from filing.models import ImportBatch
from tests.actionplans import progress_files as files
from tests.simulation.machine import action, invariant


class ProgressImports:
    @cached_property
    def progress_files(self):
        """By import, how its file was sent, if all its rows were added."""
        return {}

    def standing_import(self):
        return self.pick(ImportBatch.objects.filter(kind="progress", undone_at=None))

    @action(weight=2)
    def import_progress(self):
        plan = self.plan(ActionPlan.objects.filter(state="running"))
        rows = [[*files.HEADS, "Number of the activity", "Reason for the decrease"]]
        activities = self.some(plan.activities.in_newest_baseline(), 2)
        rows += [
            [plan.number, one.title, self.pick([10, 60, 100]), one.number, self.unique("Recount")] for one in activities
        ]
        sent = (self.browser(self.facilitator), rows, self.reporting_day(plan), plan.year.year)
        preview = files.upload(*sent)
        self.require(preview.find_form(button=("act", "write")))
        files.confirm(preview, files.tick_all(preview) | files.real_falls(preview))
        assert not files.upload(*sent).find_form(button=("act", "write")), "The same upload adds something"
        batch = ImportBatch.objects.first()
        if len(batch.created) == len(activities):
            self.progress_files[batch.pk] = sent

    @action(weight=2)
    def upload_old_progress(self):
        """Whatever has become of its reports, the file asks, or offers no ticked row."""
        batch = self.pick(ImportBatch.objects.filter(pk__in=self.progress_files, undone_at=None))
        page = files.upload(*self.progress_files[batch.pk])
        assert not page.tree.xpath("//input[starts-with(@name, 'edit-tick-')][@checked]"), "An old file adds something"

    @action(weight=1)
    def verify_progress_import(self):
        form = self.browser(self.supervisor).open(files.review_url(self.standing_import())).find_form("entry")
        self.require(form)
        form.submit(twice=self.chance(0.25)).accepted()

    @action(weight=1)
    def undo_progress_import(self):
        batch, browser = self.standing_import(), self.browser(self.facilitator)
        self.require(files.undo_page(browser, batch).find_form("reason"))
        files.undo(browser, batch)

    @invariant(every=10)
    def undone_imports_leave_no_work(self):
        batches = ImportBatch.objects.filter(kind="progress").exclude(undone_at=None)
        undone = [pk for batch in batches for pk in batch.created]
        assert not ProgressEntry.objects.counting().filter(pk__in=undone).exists()
        assert not ProgressEntry.objects.awaiting_correction().filter(pk__in=undone).exists()

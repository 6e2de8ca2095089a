"""The office uploads its old list of members again, after merges and departures. It adds and changes nobody."""

from django.core.files.uploadedfile import SimpleUploadedFile

from members.models import Firm
from members.services import imports
from tests.simulation.machine import action, invariant
from tests.simulation.office.dues import Dues


class OldLists(Dues):
    follow_ups = {"merge": ["upload_old_list", "merge", "leave_or_rejoin"]}
    history_length = 50
    seeds = (1, 2)

    def set_up(self):
        self.dropped = {}  # by firm: the records that it has taken in
        super().set_up()

    def on_merged(self, keep, duplicate):
        super().on_merged(keep, duplicate)
        self.dropped[keep] = [*self.dropped.get(keep, []), duplicate.row, *self.dropped.pop(duplicate, [])]

    @action(weight=8)
    def merge_duplicates(self):
        self.merge()

    @action(weight=6)
    def add_a_record(self):
        self.join()

    @action(weight=14)
    def upload_old_list(self):
        rows = [row for firm in self.firms for row in (firm.row, *self.dropped.get(firm, []))]
        lines = ["Company,National ID", *(f"{row.name},{row.national_id}" for row in rows)]
        file = SimpleUploadedFile("members.csv", "\n".join(lines).encode())
        page = self.staff_page("admin:members_importjob_add").form("file").submit({"file": file}).accepted()
        imports.run_waiting()
        page = self.browser(self.secretary).open(page.url)
        page.form(button=("act", "write")).submit({"act": "write"}).accepted()
        imports.run_waiting()
        if any(len(records) > 1 for records in self.dropped.values()):
            self.reach("a list named three records of one firm")
        if not all(firm.is_active for firm in self.dropped):
            self.reach("a list named a merged firm that had left")
        if any(not firm.is_active and firm not in self.dropped for firm in self.firms):
            self.reach("a list named a former member")

    @invariant(every=1)
    def each_firm_has_one_record(self):
        stored = Firm.objects.filter(merged_into=None).values_list("name", "national_id", "state")
        expected = [
            (firm.row.name, firm.row.national_id, "active" if firm.is_active else "left") for firm in self.firms
        ]
        assert sorted(stored) == sorted(expected)

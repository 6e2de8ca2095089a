"""Random files of plans in which no two cells are alike, so that each can be traced."""

from collections import Counter
from itertools import count

from openpyxl.utils import get_column_letter

from tests.spreadsheets.workbooks import Page

HEADINGS = {
    "plan": ["عنوان برنامه", "عنوان پروژه", "Project"],
    "activity": ["فعالیت", "شرح اقدام", "Task"],
    "start": ["تاریخ شروع", "Start"],
    "finish": ["تاریخ پایان", "Finish"],
    "period": ["زمان اجرا", "Period"],
    "amount": ["بودجه (ریال)", "Budget (rials)"],
    "funder": ["محل تأمین اعتبار", "Funder"],
    "indicator": ["شاخص", "KPI"],
    "target": ["مقدار هدف", "هدف کمی"],
    "unit": ["واحد سنجش", "Unit"],
    "done_when": ["خروجی", "Done when"],
    "responsible": ["مسئول اقدام", "Assigned to"],
}


class RandomPlans:
    """``rows``: by row number, its plan's title and its cells."""

    def __init__(self, random, funder, *, has_budgets=False):
        self.random = random
        self.funder = funder
        self.serials = count(100)
        dates = random.choice([("start", "finish"), ("period",)])
        groups = [dates, ("amount", "funder"), ("indicator", "target", "unit"), ("done_when",), ("responsible",)]
        self.groups = random.sample(groups, random.randint(1, len(groups)))
        if has_budgets and ("amount", "funder") not in self.groups:
            self.groups.append(("amount", "funder"))
        titles = random.choice([["plan"], ["plan", "activity"]])
        self.columns = [*titles, *(name for group in self.groups for name in group)]
        self.rows = {}
        self.merged = []
        for _plan in range(random.randint(1, 4)):
            self.add_plan()

    @property
    def next_row(self):
        return len(self.rows) + 2

    def add_plan(self):
        title = f"بازار {next(self.serials)}"
        style = self.random.choice(["repeated", "merged", "once"])
        first = self.next_row
        for _block in range(self.random.randint(1, 3)):
            top = self.next_row
            for _row in range(self.random.randint(1, 3)):
                is_named = style == "repeated" or self.next_row == first
                self.rows[self.next_row] = (title, self.cells() | ({"plan": title} if is_named else {}))
            if "activity" in self.columns and self.random.random() < 0.7:
                self.rows[top][1]["activity"] = f"دوره {next(self.serials)}"
                if self.random.random() < 0.6:
                    self.merge("activity", top)
        if style == "merged":
            self.merge("plan", first)

    def cells(self):
        serial = next(self.serials)
        start = f"1404/{serial % 5 + 1:02}/{serial % 27 + 2:02}"
        finish = f"1404/{serial % 5 + 7:02}/{serial % 27 + 2:02}"
        values = {
            "start": start,
            "finish": finish,
            "period": f"{start} تا {finish}",
            "amount": serial * 10**6,
            "funder": self.funder,
            "indicator": f"بازدید {serial}",
            "target": self.random.choice([serial, serial, f"انتشار نسخه {serial} کتاب"]),
            "unit": "نفر",
            "done_when": f"گزارش {serial}",
            "responsible": f"کارشناس {serial}",
        }
        return {name: values[name] for group in self.groups if self.random.random() < 0.7 for name in group}

    def merge(self, name, first):
        letter = get_column_letter(self.columns.index(name) + 1)
        if self.next_row - 1 > first:
            self.merged.append(f"{letter}{first}:{letter}{self.next_row - 1}")

    def page(self):
        heads = [self.random.choice(HEADINGS[name]) for name in self.columns]
        rows = [[cells.get(name) for name in self.columns] for _title, cells in self.rows.values()]
        return Page([heads, *rows], merged=self.merged)

    def budgets(self):
        totals = Counter()
        for title, cells in self.rows.values():
            totals[title] += cells.get("amount", 0)
        return dict(totals)

    def indicators_page(self):
        """A second sheet, which repeats each plan's whole budget beside each of its indicators."""
        columns = ("plan", "indicator", "target", "unit", "amount", "funder")
        rows = [
            [title, f"فروش {next(self.serials)}", 5, "نفر", total or None, self.funder]
            for title, total in self.budgets().items()
            for _indicator in range(self.random.randint(1, 3))
        ]
        return Page([[self.random.choice(HEADINGS[name]) for name in columns], *rows], "شاخص‌ها")

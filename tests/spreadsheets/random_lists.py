"""One known table for each importer, written in a random combination of the forms that offices use."""

import csv
import datetime as dt
import io
from dataclasses import dataclass
from decimal import Decimal

from persian.digits import to_persian
from persian.jalali import to_gregorian
from persian.typed_days import MONTHS_FA
from tests.spreadsheets.importers import MARKET, SATISFIED, SHARE, SKILLS, TOWNS, TRAINED, TVTO
from tests.spreadsheets.workbooks import WRITERS, Formatted, Page, percent

UNITS = {1: "ریال", 10: "تومان", 10**3: "هزار ریال", 10**6: "میلیون ریال", 10**7: "میلیون تومان"}
DEADLINE = dt.datetime(2027, 1, 10, 10, 30, tzinfo=dt.UTC)


@dataclass(frozen=True)
class Known:
    """``columns``: by heading the kind of its values. ``stored``: what has to be in the database afterwards."""

    columns: dict
    rows: list
    stored: list
    pledges: tuple = ()


ACTIVITIES = [
    (MARKET, "نمایشگاه", Decimal("62.5"), "1404/02/01", "1404/04/31"),
    (MARKET, "جمع‌آوری داده", Decimal("37.5"), "1404/05/01", "1404/06/31"),
    ("آموزش مدیران", "دوره فروش", 100, "1404/07/01", "1404/09/30"),
]
BUDGETS = (1_500_000_000, 250_000_000, 82_500_000)
FIRMS = [("آوای کارون", "10007100014", "اهواز", "09161234567"), ("فناوران دز", "10007100029", "دزفول", "06142251234")]
TABLES = {
    "payments": Known(
        {"برنامه": "text", "تأمین‌کننده": "text", "مبلغ": "money", "تاریخ": "day"},
        [(SKILLS, TVTO, 120_000_000, "1403/10/05"), (SKILLS, TOWNS, 45_500_000, "1403/11/12"),
         ("7", TOWNS, 9_250_000, "1403/12/01")],
        [(3, "tvto", 120_000_000, "1403/10/05"), (3, "towns", 45_500_000, "1403/11/12"),
         (7, "towns", 9_250_000, "1403/12/01")],
    ),
    "readings": Known(
        {"شاخص": "text", "مقدار": "reading", "تاریخ": "day"},
        [(SATISFIED, (85, "%"), "1403/11/30"), (SHARE, (27.5, "%"), "1403/11/30"),
         (TRAINED, (1231, "نفر"), "1403/10/30")],
        [(SATISFIED, 85), (SHARE, Decimal("27.5")), (TRAINED, 1231)],
    ),
    "plans": Known(
        {"برنامه": "text", "فعالیت": "text", "وزن فعالیت": "percent", "شروع": "day", "پایان": "day", "بودجه": "money",
         "تأمین‌کننده": "text"},
        [(*row, budget, TVTO) for row, budget in zip(ACTIVITIES, BUDGETS, strict=True)],
        ACTIVITIES,
        (sum(BUDGETS[:2]), BUDGETS[2]),  # a plan has one line for each funder
    ),
    "firms": Known(
        {"نام شرکت": "text", "شناسه ملی": "code", "شهر": "text", "تلفن": "code", "تعداد کارکنان": "reading"},
        [(*row, (7, "نفر")) for row in FIRMS],
        FIRMS,
    ),
    "people": Known(
        {"نام و نام خانوادگی": "person", "موبایل": "code"},
        [("سارا کریمی", "09161112233"), ("رضا احمدی", "09351112244")],
        [("سارا کریمی", "+989161112233"), ("رضا احمدی", "+989351112244")],
    ),
    "seats": Known(
        {"نام و نام خانوادگی": "person", "سمت در شورا": "text", "حق رأی": "vote", "از تاریخ": "day"},
        [("سارا کریمی", "رئیس", True, "1403/02/01"), ("رضا احمدی", "فعال خوشه", False, "1403/02/01")],
        [("سارا کریمی", "chair", True), ("رضا احمدی", "actor", False)],
    ),
    "purchases": Known(
        {"شماره نیاز": "text", "عنوان": "text", "خریدار": "text", "مهلت": "moment"},
        [(f"110500123400012{at}", "خرید رایانه", "شهرداری", "1405/10/20") for at in (3, 4)],
        [(f"110500123400012{at}", DEADLINE) for at in (3, 4)],
    ),
}  # fmt: skip


class RandomList:
    """``factor``: the rials in one unit of its amounts, which it may or may not state."""

    def __init__(self, known, chance):
        self.known, self.chance = known, chance
        self.ending = chance.choice(["xlsx", "ods", "xls", "csv", "csv"])
        self.is_text = self.ending == "csv"
        self.encoding = chance.choice(["utf-8", "utf-8-sig", "utf-16", "cp1256"]) if self.is_text else "utf-8"
        self.digits = to_persian if self.encoding != "cp1256" and self.maybe() else str
        self.factor = chance.choice(list(UNITS))
        places = ["title", "heading", "below", "column", "typed", "nowhere", *([] if self.is_text else ["format"])]
        self.unit_place = chance.choice(places) if "money" in known.columns.values() else ""

    def maybe(self):
        return self.chance.random() < 0.4

    def content(self):
        columns = [pair for at, head in enumerate(self.known.columns) for pair in self.columns_of(at, head)]
        count = len(self.known.rows)
        columns += [("یادداشت داخلی", ["پیگیری, فوری"] * count)] if self.maybe() else []
        columns += [("واحد پول", [UNITS[self.factor]] * count)] if self.unit_place == "column" else []
        self.chance.shuffle(columns)
        columns = [("ردیف", [*range(1, count + 1)]), *columns] if self.maybe() else columns
        heads, rows = [head for head, _cells in columns], [*map(list, zip(*(one[1] for one in columns), strict=True))]
        if self.is_text:
            return self.text_of(self.page(heads, rows, "").rows)
        parts = [rows[:1], rows[1:]] if self.maybe() else [rows]
        return WRITERS[self.ending](*(self.page(heads, part, f"بخش {at}") for at, part in enumerate(parts, 1)))

    def columns_of(self, at, head):
        kind, values = self.known.columns[head], [row[at] for row in self.known.rows]
        if kind == "person" and self.maybe():
            return list(zip(("نام", "نام خانوادگی"), zip(*map(str.split, values), strict=True), strict=True))
        if kind == "money" and self.unit_place == "heading":
            head = self.chance.choice(["{} ({})", "{} به {}", "{} - {}"]).format(head, UNITS[self.factor])
        return [(head, values if kind in ("text", "person") else [*map(getattr(self, kind), values)])]

    def page(self, heads, rows, name):
        page, width = Page([], name), len(heads)
        page.rows += [["گزارش خوشه صنعتی"], []] if self.maybe() else []
        page.rows += [[f"(ارقام به {UNITS[self.factor]})"]] if self.unit_place == "title" else []
        page.rows.append(heads)
        if self.unit_place == "below":
            page.rows.append([UNITS[self.factor] if head in ("مبلغ", "بودجه") else None for head in heads])
        for at, row in enumerate(rows):
            page.rows += self.chance.choice([[], [], [[]], [heads]]) if at else []
            page.rows.append(row)
        if not self.is_text and self.maybe():
            page.rows.append(rows[0])
            page.hidden.append(len(page.rows))
        page.rows += [[self.chance.choice(["جمع", "جمع کل", "مجموع:"]), *[None] * (width - 1)]] if self.maybe() else []
        page.rows += [[], ["تهیه‌کننده: سارا کریمی", "مهر و امضا"]] if self.maybe() else []
        return page

    def text_of(self, rows):
        out = io.StringIO()
        csv.writer(out, delimiter=self.chance.choice(",;\t")).writerows(rows)
        text = out.getvalue()
        return (text.replace("ی", "ي") if self.encoding == "cp1256" else text).encode(self.encoding)

    def number(self, value):
        """Typed, or as a number of the spreadsheet."""
        typed = self.digits(self.chance.choice(["{:f}", "{:,f}"]).format(Decimal(str(value)).normalize()))
        return typed if self.is_text or self.maybe() else float(value)

    def money(self, rials):
        value, unit = Decimal(rials) / self.factor, UNITS[self.factor]
        if self.unit_place == "format":
            return Formatted(float(value), f'#,##0.000 "{unit}"', f"{value:,.3f} {unit}")
        if self.unit_place == "typed" or value != round(value, 2):  # a bare 0.925 could be read as thousands
            return self.digits(f"{rials:,} ریال")
        return self.number(value)

    def percent(self, value):
        forms = [self.number(value), self.digits(f"{value}%"), self.digits(f"{value} درصد")]
        return self.chance.choice(forms if self.is_text else [*forms, percent(float(value))])

    def reading(self, pair):
        value, unit = pair
        return self.percent(value) if unit == "%" else self.chance.choice([value, self.digits(f"{value:,} {unit}")])

    def code(self, digits):
        forms = [self.digits(digits), f'="{digits}"'] if self.is_text else [self.digits(digits), int(digits)]
        return self.chance.choice(forms)

    def vote(self, has_vote):
        return self.chance.choice(["بله", "دارد", "yes"] if has_vote else ["خیر", "ندارد", "-", "فاقد حق رأی"])

    def day(self, text, time=None):
        year, month, day = map(int, text.split("/"))
        gregorian = to_gregorian(year, month, day)
        forms = [text, f"{year}-{month}-{day}", f"{day}/{month}/{year}", f"{day} {MONTHS_FA[month - 1]} {year}"]
        time = time or self.chance.choice([None, dt.time(10, 32)])
        if not self.is_text and self.maybe():
            return dt.datetime.combine(gregorian, time or dt.time())
        after = self.chance.choice([" ", " - ", " ساعت "]) + f"{time:%H:%M}" if time else ""
        return self.digits(self.chance.choice([*forms, gregorian.isoformat()]) + after)

    def moment(self, text):
        return self.day(text, dt.time(14))

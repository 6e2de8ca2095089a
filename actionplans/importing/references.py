"""Which plan a row of payments or readings means. What people write is never taken for a database key."""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Iterable

from actionplans.models import ActionPlan
from persian.jalali import asked_year, year_of
from persian.text import plain
from spreadsheets.importing.rows import Line
from spreadsheets.reading.columns import head_key
from spreadsheets.reading.sheets import Grouping

PLAN_WORD = r"(?:برنامه(?: عملیاتی| عمل)?|پروژه|طرح|action plan|plan|project)(?: شماره| no\.?)?"
KEY = re.compile(r"(?P<year>1[34]\d\d)/(?P<number>\d{1,3})(?:/\d+)?")  # the portal's own «1403/3» and «1403/3/2»
NUMBER = re.compile(rf"(?:{PLAN_WORD}\s*)?(?P<number>\d{{1,3}})", re.IGNORECASE)
# «۳. بازار مشترک», «برنامه ۳: بازار مشترک»
NUMBERED = re.compile(rf"(?:{PLAN_WORD}\s*)?(?P<number>\d{{1,3}})\s*[.\-–:)]\s*(?P<title>\D.*)", re.IGNORECASE)
# A text that clearly names a plan: «برنامه ۳: بازار مشترک», «عنوان برنامه: بازار مشترک».
LABEL = re.compile(
    rf"(?:(?:عنوان|نام) )?{PLAN_WORD}\s*(?::\s*|(?=\d{{1,3}}\s*(?:[.\-–:)]\s*\D|\Z)))(?P<name>.+)", re.IGNORECASE
)
BY_PLAN = Grouping(("plan_title", "plan_number", "funding"), LABEL)


def named(number: str, title: str) -> tuple[int | None, str]:
    """Number and title of the plan, however the file points to it: «۳», «۱۴۰۳/۳», «۳. بازار مشترک»."""
    for text in (number, title):
        if found := KEY.fullmatch(plain(text)):
            return int(found["number"]), "" if text == title else title
    if found := NUMBER.fullmatch(plain(title)):
        return int(found["number"]), ""
    given = int(found["number"]) if (found := NUMBER.fullmatch(plain(number))) else None
    if found := NUMBERED.fullmatch(title):
        return given or int(plain(found["number"])), found["title"].strip()
    return given, title


def year_said(line: Line) -> int | None:
    """The row's year, if stated in a column or in the plan's key."""
    for name in ("year", "plan_number", "plan_title"):
        text = plain(line.text(name)) if line.has(name) else ""
        found = KEY.fullmatch(text)
        if year := int(found["year"]) if found else asked_year(text):
            return year
    return None


class PlanIndex:
    """The plans that a file may refer to, by title and by number."""

    def __init__(self, plans: Iterable[ActionPlan]) -> None:
        self.by_title: dict[str, set[ActionPlan]] = defaultdict(set)
        self.by_number: dict[int, set[ActionPlan]] = defaultdict(set)
        for plan in plans:
            self.by_number[plan.number].add(plan)
            for title in filter(None, (plan.title, plan.title_en)):
                self.by_title[head_key(title)].add(plan)

    def find(self, number_text: str, title_text: str, year: int | None, day: dt.date | None) -> set[ActionPlan]:
        """All that fit. Without a ``year`` a bare number fits earlier years only beside a plan of the day's year."""
        plans = self.find_in_any_year(number_text, title_text)
        if year or day is None:
            return {plan for plan in plans if year in (None, plan.year.year)}
        _number, title = named(number_text, title_text)
        return select_begun_plans(plans, year_of(day), has_title=bool(title))

    def find_in_any_year(self, number_text: str, title_text: str) -> set[ActionPlan]:
        """Try the title as it is written, and then without a number that leads it."""
        number, title = named(number_text, title_text)
        plans = self.by_title.get(head_key(title_text), set()) if title or number_text else set()
        if number_text:  # a title may itself begin with a number
            stated, _title = named(number_text, "")
            plans = {plan for plan in plans if plan.number == stated}
        if plans:
            return plans
        plans = self.by_title.get(head_key(title), set()) if title else self.by_number.get(number or 0, set())
        return {plan for plan in plans if number in (None, plan.number)}


def select_begun_plans(plans: set[ActionPlan], year: int, *, has_title: bool) -> set[ActionPlan]:
    """Prefer the plans of this year and earlier ones. A bare number needs a plan of this very year among them."""
    begun = {plan for plan in plans if plan.year.year <= year}
    if has_title:
        return begun or plans
    return begun if any(plan.year.year == year for plan in begun) else set()


def reference_text(*parts: str, year: int | str | None = None) -> str:
    """How a question quotes a reference. The same words may mean another record in another year."""
    text = " · ".join(filter(None, parts))
    return f"{text} ({year})" if year else text

"""A running year whose plans are spread over several leads, and the sheets that they send back."""

import io

import openpyxl
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans import services
from tests.actionplans import build_plans
from tests.actionplans.lead_files import HEAD_ROW
from tests.support import build

ACTIVITIES = ("شناسایی خریداران", "برگزاری نمایشگاه", "آموزش کارکنان", "تدوین گزارش")
INDICATORS = ("واحدهای شرکت‌کننده", "قراردادهای فروش")
REPORT = (40, "دو جلسه با مدیران واحدها برگزار شد.", "اعتبار هنوز تخصیص نیافته است.", "پیگیری از استانداری")
READING = (12, "بر اساس فهرست حضور")


def build_round(plans, leads):
    """Each plan has four activities and two indicators. Returns the leads."""
    by = build.user()
    year = build_plans.planning_year()
    institutions = [build.institution(f"lead-{place}", f"نهاد {place + 1}") for place in range(leads)]
    drafts = []
    for place in range(plans):
        weight = 100 // plans + (0 if place else 100 % plans)
        plan = build.plan(year=year, weight=weight, lead=institutions[place % leads])
        for title in ACTIVITIES:
            build.activity(plan, weight=25, title=title)
        for title in INDICATORS:
            build.indicator(plan, title=title, target=60)
        drafts.append(plan)
    build_plans.decide(year, *((plan, "approve", {}) for plan in drafts), by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    return institutions


def send_back(content, name):
    """Fill in every row of a downloaded sheet."""
    book = openpyxl.load_workbook(io.BytesIO(content))
    for page, first, values in zip(book, (8, 9), (REPORT, READING), strict=True):
        for row in range(HEAD_ROW + 1, page.max_row + 1):
            for column, value in enumerate(values, first):
                page.cell(row, column, value)
    filled = io.BytesIO()
    book.save(filled)
    return SimpleUploadedFile(name, filled.getvalue())

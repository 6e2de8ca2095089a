"""Last year's plans as an office keeps them: a title, columns of its own, Persian digits, plans merged over rows."""

from openpyxl.styles import Alignment

from tests.spreadsheets.sheets import xlsx

HEADS = [
    "ردیف", "عنوان برنامه", "وزن برنامه (درصد)", "شرح فعالیت", "وزن", "تاریخ شروع", "تاریخ پایان", "محل اجرا",
    "ملاحظات",
]  # fmt: skip
PLANS = [
    ("بازار مشترک بنگاه‌ها", "۱۵"), ("دوره‌های مهارتی", "۱۲٫۵"), ("همکاری با دانشگاه", "۱۰"), ("صادرات نرم‌افزار", "۱۲٫۵"),
    ("شبکه تأمین‌کنندگان", "۱۰"), ("فروش در سامانه ستاد", "۱۰"), ("مرکز خدمات فنی", "۱۰"), ("برند خوشه", "۸"),
    ("واگذاری به شبکه فراگیر", "۱۲"),
]  # fmt: skip
WORKS = [
    ("شناسایی و دعوت بنگاه‌ها", "۲۰٪", "۱ فروردین ۱۴۰۳", "۳۱ خرداد ۱۴۰۳"),
    ("برگزاری نشست", "۳۰٪", "۱۴۰۳/۰۴/۰۱", "۱۴۰۳/۰۶/۳۱"),
    ("اجرای کار", "۴۰٪", "1403/7/1", "30/10/1403"),
    ("گزارش پایانی", "۱۰٪", "۱ بهمن ۱۴۰۳", "۳۰ اسفند ۱۴۰۳"),
]


def last_years_plans():
    """Nine plans with four activities each; weights sum to 100."""
    rows = [["برنامه‌های عملیاتی خوشه فناوری اطلاعات در سال ۱۴۰۳"], [], HEADS]
    merged = []
    for number, (title, weight) in enumerate(PLANS, 1):
        merged.append(len(rows) + 1)
        for place, work in enumerate(WORKS):
            said = [title, weight] if place == 0 else [None, None]
            rows.append(["۰۱۲۳۴۵۶۷۸۹"[number], *said, *work, "اهواز", "" if place else "پیگیری شود"])
    rows.append(["جمع", None, "۱۰۰"])

    def as_kept(sheet):
        sheet.merge_cells("A1:I1")
        sheet["A1"].alignment = Alignment(horizontal="center")
        for first in merged:
            for column in "BC":
                sheet.merge_cells(f"{column}{first}:{column}{first + len(WORKS) - 1}")

    return xlsx(rows, as_kept)

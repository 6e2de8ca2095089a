"""Firms from a spreadsheet: what the check and the writing cost, for lists of different lengths.

Run as ``python -m benchmarks.imports``, on a database of its own. Aims: 5,000 firms take at most 10 s of processor
time and 100 MB of memory, and a row costs the same in a short list and in the longest one that is taken. Files beyond
the limits are measured beside it, each in a process of its own: refused in under two seconds. The previews of the
other six importers are measured with 500 and 2,000 rows: a row costs the same in both.
"""

import os
import subprocess
import sys
import threading
import time

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command

from accounts.domain.roles import apply_roles
from accounts.models import User
from actionplans.importing.drafting import plans_importer
from actionplans.importing.payments import payments_importer
from actionplans.importing.readings import readings_importer
from actionplans.models import Funding
from benchmarks.aims import report_aim
from benchmarks.bulk_data import resident
from council.importing.seats import seats_importer
from council.models import Institution, ProgramYear, Section
from market.importing.purchases import purchases_importer
from members.importing.checking import check_file
from members.models import Capability, Firm, ImportJob
from members.services import imports
from spreadsheets.importing.wizard import check as check_list
from spreadsheets.importing.wizard import opened
from spreadsheets.reading.limits import MAX_ROWS
from tests.members import test_import_limits as beyond
from tests.members.build_sheets import HEADS, firm_row, xlsx
from tests.spreadsheets import importers as cluster
from trainings.importing.people import importer_of
from trainings.models import Course

FEW, FIRMS = 1_250, 5_000
SHORT, LONG = 500, 2_000
SECONDS, MEGABYTES, GROWTH = 10, 100, 1.5
GLANCE = 0.05
EMAIL = "import@bench.example"
CITIES = ["اهواز", "دزفول", "آبادان", "خرمشهر", "بهبهان", "شوشتر"]
MORE = ["توانمندی‌ها", "معرفی بنگاه", "شخص رابط", "تلفن تماس", "کد پستی", "درج در فهرست"]
BEYOND = [
    "many_rows", "far_row", "far_column", "ratio", "large_part", "entities", "hidden_entities", "long_text",
    "one_firm_too_many",
]  # fmt: skip


def main():
    call_command("prepare_database", verbosity=0)
    apply_roles()
    User.objects.create_user(email=EMAIL, full_name="سنجش")
    Section.objects.create(order=1, name="نرم‌افزار")
    Capability.objects.create(key="web", name="وب")
    found = {count: list(map(float, in_process("measure", count).split())) for count in (FEW, FIRMS, MAX_ROWS)}
    for count, (check, write, memory) in found.items():
        print(f"{count:6} firms: {check:.1f} s of processor time to check, {write:.1f} s to write, +{memory:.0f} MB")
    for name in BEYOND:
        print(in_process("refuse", name).strip())
    growths = [preview_growth(name, *parts) for name, parts in other_lists().items()]
    check, write, memory = found[FIRMS]
    a_row = {count: (check + write) / count for count, (check, write, _memory) in found.items()}
    report_aim(f"time for {FIRMS} firms", check + write, SECONDS, " s")
    report_aim(f"memory for {FIRMS} firms", memory, MEGABYTES, " MB")
    report_aim("time per row, long ÷ short list", max(a_row[MAX_ROWS] / a_row[FEW], *growths), GROWTH)


def other_lists():
    """By name: the importer, its headings, and the row with a given number."""
    cluster.build_cluster()
    Funding.objects.filter(pk=105).update(pledged=10**10, approved=10**10)
    by, day = User.objects.get(email=EMAIL), "1403/10/05"
    year, host = ProgramYear.objects.get(year=1404), [Institution.objects.get(key="towns")]
    return {
        "payments": (payments_importer(by), ["برنامه", "مبلغ (ریال)", "تاریخ"], lambda n: [7, 1_000_000 + n, day]),
        "readings": (readings_importer(by), ["شاخص", "مقدار", "تاریخ"], reading_row),
        "plans": (plans_importer(year, by), ["برنامه", "فعالیت"], lambda n: [f"بازار {n // 5}", f"کار {n}"]),
        "seats": (seats_importer(), ["نام", "نقش", "حق رأی", "از"], lambda n: [f"عضو {n}", "فعال خوشه", "بله", day]),
        "people": (importer_of(Course.objects.get(), by), ["نام", "موبایل"], lambda n: [f"نفر {n}", f"0916{n:07}"]),
        "tenders": (
            purchases_importer(by, host),
            ["شماره نیاز", "عنوان", "خریدار", "مهلت"],
            lambda n: [f"1105{n:012}", "خرید رایانه", "شهرداری", "1450/10/20"],
        ),
    }


def reading_row(number):
    """An indicator takes one value a day, so the rows of later rounds repeat those of the first."""
    month, day = divmod(number % 300, 25)
    return [cluster.TRAINED, number % 300, f"1403/{month + 1}/{day + 1}"]


def preview_growth(name, importer, heads, row_of):
    """Prints the seconds of both previews; gives how much more a row costs in the longer list."""
    spent = {}
    for count in (1, SHORT, LONG):  # the first one warms up
        upload = SimpleUploadedFile("list.xlsx", xlsx(map(row_of, range(count)), heads))
        start = time.process_time()
        checked = check_list(importer, opened(upload, importer))
        spent[count] = time.process_time() - start
        if not checked.is_good:
            sys.exit(f"The list of {name} has no preview: {checked.problems[:3] or checked.missing}")
    print(f"{name:>12}: a preview of {SHORT} rows takes {spent[SHORT]:.2f} s, of {LONG} rows {spent[LONG]:.2f} s")
    return spent[LONG] / LONG / (spent[SHORT] / SHORT)


def in_process(act, what):
    command = [sys.executable, "-m", "benchmarks.imports", act, str(what)]
    return subprocess.run(command, check=True, capture_output=True, text=True, env=os.environ).stdout


def sheet(count):
    """Realistic rows: every column that an office fills. Made by another process, so that its making does not count."""
    rows = [
        [*firm_row(number, city=CITIES[number % 6]), "وب", "معرفی کوتاه بنگاه و کارهایش", "مریم کریمی", "06132345678",
         "6134567890", "بله"]
        for number in range(count * 10, count * 11)  # others than those of the other lists
    ]  # fmt: skip
    sys.stdout.buffer.write(xlsx(rows, [*HEADS, *MORE]))


def measure(count):
    """Prints seconds of the check, seconds of the writing, and megabytes that both added."""
    by = User.objects.get(email=EMAIL)
    command = [sys.executable, "-m", "benchmarks.imports", "sheet", str(count)]
    content = subprocess.run(command, check=True, capture_output=True, env=os.environ).stdout
    imports.begin_import(upload=SimpleUploadedFile("warm.xlsx", xlsx([firm_row(0)])), by=by)
    imports.run_waiting()
    before, base, most, is_over = Firm.objects.count(), resident(), [0], threading.Event()

    def look():
        while not is_over.wait(GLANCE):
            most[0] = max(most[0], resident())

    watcher = threading.Thread(target=look)
    watcher.start()
    start = time.process_time()
    job = imports.begin_import(upload=SimpleUploadedFile("firms.xlsx", content), by=by)
    imports.run_waiting()
    checked = time.process_time()
    job.refresh_from_db()
    imports.confirm_import(job=job, by=by)
    imports.run_waiting()
    written = time.process_time()
    is_over.set()
    watcher.join()
    job.refresh_from_db()
    if job.state != ImportJob.State.DONE or Firm.objects.count() - before != count:
        sys.exit(f"The import ended as {job.state}: {job.problems[:3]}")
    print(checked - start, written - checked, most[0] - base)


def refuse(name):
    """A file beyond the limits, from the browser to the refusal."""
    command = [sys.executable, "-m", "benchmarks.imports", "make", name]
    content = subprocess.run(command, check=True, capture_output=True, env=os.environ).stdout
    base, start = resident(), time.process_time()
    try:
        beyond.refuse_hostile(content, "a.csv" if name == "long_text" else "a.xlsx")
        check_file(content, "a.xlsx")
    except ValidationError:
        spent, grown = time.process_time() - start, resident() - base
        print(f"  {name:18} {len(content) / 1000:8.0f} kB refused in {spent:.2f} s, +{grown:.0f} MB")
        return
    sys.exit(f"{name} was not refused.")


def make(name):
    sys.stdout.buffer.write(getattr(beyond, name)())


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["sheet", count]:
            sheet(int(count))
        case ["measure", count]:
            measure(int(count))
        case ["make", name]:
            make(name)
        case ["refuse", name]:
            refuse(name)
        case _:
            main()

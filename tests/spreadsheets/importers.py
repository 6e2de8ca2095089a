"""All importers through their pages, as a browser uses them, in one small cluster."""

import datetime as dt
import re
import uuid
from collections import defaultdict

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from actionplans.models import ActionPlan, Activity, Funding, IndicatorReading, Payment
from council.models import Cluster, ProgramYear, Seat
from market.models import Need
from members.models import Firm
from members.services import imports
from persian.jalali import to_jalali
from tests.actionplans import build_money
from tests.members import build_firms
from tests.simulation.browser import with_outside_controls
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build
from tests.support.first_rows import reset_sequence
from tests.trainings import build_trainings
from trainings.models import Course, Enrolment

NOW = dt.datetime(2026, 9, 23, 8, tzinfo=dt.UTC)  # 1405/07/01
SKILLS, MARKET = "آموزش‌های مهارت‌محور و ICT", "بازار مشترک"
TVTO, TOWNS, GOVERNORATE = "اداره کل فنی و حرفه‌ای", "شرکت شهرک‌های صنعتی خوزستان", "استانداری خوزستان"
SATISFIED, SHARE, TRAINED = "رضایت فراگیران", "سهم بنگاه‌های استان از خریدهای بررسی‌شده", "آموزش‌دیدگان"


def build_cluster():
    """1403 runs with plans 3 and 7; plan 3 has two commitments, one with the database key 7. 1404 is planned."""
    tvto, towns = build.institution("tvto", TVTO), build.institution("towns", TOWNS)
    build.institution("governorate", GOVERNORATE)
    build.cluster()
    Cluster.objects.update(host_institution=towns)
    skills, seventh = (
        build_money.approved_plan(number=3, title=SKILLS),
        build_money.approved_plan(number=7, title="هفتم"),
    )
    for key, plan, payer in ((7, skills, tvto), (103, skills, towns), (105, seventh, towns)):
        build_money.approved_funding(2_000_000_000, plan=plan, institution=payer, pk=key)
    reset_sequence(Funding)
    for title, unit, target in ((SATISFIED, "درصد", 80), (SHARE, "درصد", 40), (TRAINED, "نفر", 300)):
        build.indicator(skills, title=title, unit=unit, target=target)
    build.indicator(seventh, title="فروش", unit="میلیون ریال", target=5000)
    build.year(1404, state=ProgramYear.State.PLANNING)
    build_firms.capability("hardware", "رایانه")
    build_firms.capability("network", "شبکه و ارتباطات")
    build_trainings.course(seats=50)


def address_of(importer):
    return {
        "payments": lambda: reverse("admin:actionplans_payment_import"),
        "dues": lambda: reverse("admin:dues_payment_import"),
        "readings": lambda: reverse("admin:actionplans_indicatorreading_import"),
        "plans": lambda: reverse("admin:actionplans_import", args=[1404]),
        "progress": lambda: reverse("admin:actionplans_progress_import", args=[1403]),
        "firms": lambda: reverse("admin:members_importjob_add"),
        "people": lambda: reverse("admin:trainings_course_import", args=[Course.objects.get().pk]),
        "seats": lambda: reverse("admin:council_seat_import"),
        "purchases": lambda: reverse("admin:market_need_import"),
    }[importer]()


class Wizard:
    """One file on its way. ``content``: bytes, the rows of one sheet, or a ``Page``.

    ``values``: what is typed on the upload page.
    """

    def __init__(self, client, importer, content, name="list.xlsx", values=None):
        if not isinstance(content, bytes):
            content = as_xlsx(content if isinstance(content, Page) else Page(content))
        self.client, self.importer, self.address = client, importer, address_of(importer)
        typed = {f"value-{name}": value for name, value in (values or {}).items()}
        self.post({"file": SimpleUploadedFile(name, content), "key": uuid.uuid4().hex} | typed)

    def post(self, data):
        self.page = self.client.post(self.address, data)
        if self.importer == "firms" and self.page.status_code == 302:
            imports.run_waiting()
            self.address = self.page.url
            self.page = self.client.get(self.address)
        self.show(self.page)

    def show(self, page):
        self.page = page
        self.document = html.fromstring(self.page.text or "<p/>")

    def text(self, path="//main"):
        return re.sub(r"\s+", " ", " ".join(one.text_content() for one in self.document.xpath(path)))

    def items(self, section):
        """The lines of the preview's card ``warnings``, ``skipped`` or ``notes``."""
        return [str(text) for text in getattr(self.page.context["checked"], section) if str(text) in self.text()]

    def form(self, act):
        forms = map(with_outside_controls, self.document.xpath("//form"))
        return next((form for form in forms if form.xpath(f".//button[@name='act'][@value='{act}']")), None)

    @property
    def questions(self):
        """By the name of each list box that asks something: its options as {label: value}."""
        boxes = self.document.xpath("//select[starts-with(@name, 'value-') or starts-with(@name, 'meaning-')]")
        return {box.name: {one.text_content(): one.get("value") for one in box.xpath("option")} for box in boxes}

    @property
    def selected(self):
        return [self.form("answer").fields[name] for name in self.questions]

    @property
    def previewed(self):
        return self.text("//td")

    @property
    def problems(self):
        checked, form = self.page.context.get("checked"), self.page.context.get("form")
        refused = [text for errors in form.errors.values() for text in errors] if form else []
        return refused + [problem[1:] for problem in (checked.problems if checked else [])]

    def press(self, act, answers=None):
        """Submit the form with this button, with whatever is selected in it."""
        form = self.form(act)
        assert form is not None, (act, self.problems, self.questions)
        data = defaultdict(list)
        for name, value in form.form_values():
            data[name].append(value)
        self.post(data | {"act": act} | (answers or {}))
        return self

    def choose(self, *values):
        """Answer the questions in their order; without values, accept what the page proposes."""
        return self.press("answer", dict(zip(self.questions, values, strict=False)))

    def write(self):
        self.press("write")

    def accept(self):
        """Accept what the pages propose, up to writing."""
        if self.form("answer") is not None:
            self.choose()
        self.press("write")
        assert self.importer == "firms" or self.page.status_code == 302, self.text()
        return stored(self.importer)


def jalali(day):
    return "{}/{:02}/{:02}".format(*to_jalali(day))


def stored(importer):
    """What counts in the database, in the order in which it was written."""
    if importer == "payments":
        rows = Payment.objects.counting().order_by("pk")
        return [(one.funding.plan.number, one.funding.institution.key, one.amount, jalali(one.paid_on)) for one in rows]
    if importer == "plans":
        rows = Activity.objects.filter(plan__year__year=1404).order_by("plan__number", "number")
        return [(one.plan.title, one.title, one.weight, jalali(one.start), jalali(one.finish)) for one in rows]
    rows, fields = {
        "readings": (IndicatorReading.objects.counting(), ("indicator__title", "value")),
        "firms": (Firm.objects.filter(state=Firm.State.APPLIED), ("name", "national_id", "city", "contact_phone")),
        "people": (Enrolment.objects.exclude(state__in=Enrolment.OVER), ("learner__full_name", "learner__mobile")),
        "seats": (Seat.objects.all(), ("person", "role", "is_voting")),
        "purchases": (Need.objects.filter(state=Need.State.OPEN), ("setad_number", "deadline")),
    }[importer]
    return list(rows.order_by("pk").values_list(*fields))


def drafts():
    return list(ActionPlan.objects.filter(year__year=1404).order_by("number").values_list("title", "weight"))


def pledges():
    return list(Funding.objects.filter(plan__year__year=1404).order_by("pk").values_list("pledged", flat=True))

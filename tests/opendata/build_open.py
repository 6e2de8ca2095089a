"""Rows for the tables of open data, among them what nobody may see."""

import datetime as dt
from types import SimpleNamespace

from actionplans.models import Funding, IndicatorReading, Payment, PaymentReversal, Verification
from council.models import ProgramYear
from market.services.case_figures import publish_figures
from members.services.directory import publish_firm
from persian.jalali import today
from tests.editions import build_editions
from tests.market import build_cases, build_findings
from tests.members import build_firms
from tests.reports.build_results import members, survey
from tests.reports.build_year import day, evidence, small_year
from tests.support import build
from tests.trainings import build_jobs, build_trainings

SECRET_PHONE = "09161234567"
EVIL = "=1+1"


def open_world():
    """``small_year`` with firms, a course, findings and what is kept back; every row by name."""
    made = small_year()
    evidence(made.verified, made.facilitator)
    indicators_and_money(made)
    section = build_firms.section()
    branch = build_firms.capability("software", "نرم‌افزار")
    leaf = build_firms.capability("web", "وب", branch)
    made.firm = build_firms.firm(
        "کارون", slug="karun", sections=[section], capabilities=[leaf], about=EVIL, contact_phone=SECRET_PHONE
    )
    made.quiet = build_firms.firm("نخل", slug="nakhl", shows_city=False, website="https://nakhl.example/")
    made.course = build_trainings.course(slug="python", plan=made.one)
    build_trainings.course("draft", slug="draft-course")
    made.ended = build_trainings.course("closed", slug="ended", days=(-9, -8))
    build_trainings.enrolment(made.ended, state="completed")
    build_trainings.enrolment(made.ended, state="failed")
    build_trainings.enrolment(made.ended, state="withdrawn")
    made.job = build_jobs.vacancy(made.firm, capability=leaf)
    build_jobs.vacancy(made.firm, capability=leaf, ends_in=-1, title="دیگر باز نیست")
    made.finding, _plan = build_findings.addressed(made.one, section=section)
    made.told = build_findings.finding("accepted", origin="firm", source_text="گفته محرمانه بنگاه")
    build_findings.finding("identified", title="هنوز پذیرفته نشده")
    made.draft = build.plan(7, title="پیش‌نویس محرمانه", year=made.one.year)
    build.indicator(made.draft, title="شاخص پیش‌نویس")
    build.activity(made.draft, title="کار پیش‌نویس")
    build.meeting(9, state="draft", place="جلسه پنهان", year=made.one.year)
    made.secret = build.adopted_decision(
        build.agenda_item(made.meeting),
        text="متن محرمانه",
        votes_for=5,
        confidential_until=today() + dt.timedelta(days=9),
    )
    return made


def indicators_and_money(made):
    """Plan 1 gets an indicator read three times, and 7 of 9 million rials approved, of which 3.5 million are paid."""
    made.indicator = build.indicator(made.one, baseline_value=11, target=137)
    read = [
        IndicatorReading.objects.create(indicator=made.indicator, as_of=on, value=value, recorded_by=made.facilitator)
        for on, value in [(day(4, 1), 58), (day(5, 1), 73), (day(5, 1), 999)]
    ]
    Verification.objects.create(reading=read[0], verdict="verified", value=53, reason="کمتر", by=made.supervisor)
    Verification.objects.create(reading=read[2], verdict="returned", reason="اشتباه", by=made.supervisor)
    budget = {"plan": made.one, "institution": made.one.lead, "pledged": 9_000_000}
    Funding.objects.create(**budget).delete()
    Funding.objects.create(**budget, subject="تعهد پیش‌نویس")
    made.funding = Funding.objects.create(**budget, approved=7_000_000, decision=made.decision)
    made.payments = [
        Payment.objects.create(funding=made.funding, amount=amount, paid_on=day(4, 1), recorded_by=made.facilitator)
        for amount in (1_200_000, 800_000, 2_300_000)
    ]
    PaymentReversal.objects.create(payment=made.payments[1], reason="دو بار ثبت شد", by=made.facilitator)


def publish_survey(_made):
    survey(1403, members(5))


def publish_purchases(_made):
    for firm in build_cases.filers(5):
        build_cases.row(firm=firm)
    publish_figures(by=None)


def publish_edition(made):
    Verification.objects.create(entry=made.waiting, verdict="verified", percent=80, by=made.supervisor)
    ProgramYear.objects.filter(year=1403).update(state=ProgramYear.State.CLOSED)
    ready = SimpleNamespace(year=ProgramYear.objects.get(year=1403), facilitator=made.facilitator)
    build_editions.publish(build_editions.frozen(ready))


# The tables that ``open_world`` leaves empty, because their rows bring more firms or close the year.
PUBLISHERS = {"firm-returns": publish_survey, "procurement": publish_purchases, "editions": publish_edition}


def hide(firm):
    """Take a firm's consent to be listed back."""
    firm.is_listed = False
    firm.save(update_fields=["is_listed"])
    publish_firm(firm)

"""Both formats print what is stored, as text and tables."""

from collections import Counter
from dataclasses import replace
from decimal import Decimal
from io import BytesIO
from random import Random

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from pypdf import PdfReader

from actionplans.domain.shares import of_whole
from actionplans.models import ActionPlan, Activity, Funding, Indicator
from core import governance
from council.models import Institution, Section
from documents.brand import Brand
from documents.word.styles import shade_of
from editions.documents.plans import files
from editions.documents.plans.content import describe
from editions.documents.plans.reading import read_draft
from editions.documents.plans.values import Edition
from tests.editions.plan_document.downloads import DRAFT, pages, squeezed, tables, word
from tests.reports.build_year import day
from tests.support import build
from tests.support.paper import approve_on_paper, drafts

pytestmark = pytest.mark.django_db


def random_plans(year, seed, count, activities=None):
    random = Random(seed)  # noqa: S311 (repeatable test data)
    funders = [build.institution(f"funder-{seed}-{letter}", f"Funder {letter}") for letter in "ABC"]

    def weights(count):
        return enumerate(of_whole([Decimal(random.randint(1, 9)) for _row in range(count)]))

    for number, weight in weights(count):
        plan = build.plan(year=year, title=f"Plan {number}", weight=weight, lead=random.choice(funders))
        for step, share in weights(activities or random.randint(1, 6)):
            start, finish = sorted(day(random.randint(1, 12), random.randint(1, 29)) for _end in range(2))
            build.activity(plan, title=f"Step {step}", weight=share, start=start, finish=finish)
        build.indicator(plan, title="Orders", unit="orders", target=Decimal(random.randrange(10**6)) / 100)
        for funder in random.sample(funders, random.randint(1, 3)):
            build.funding(plan, institution=funder, pledged=random.randrange(1, 10**12))


def shown(value):
    return f"{value.day} {value:%b %Y}" if hasattr(value, "day") else f"{Decimal(value).normalize():,f}"


def stored_rows():
    """The table rows that the records call for, worked out without the document's code."""
    by_funder = Counter()
    for plan in ActionPlan.objects.all():
        total = shown(sum(line.approved for line in plan.fundings.all()))
        yield [f"{plan.number}. {plan.title}", plan.lead.name, shown(plan.weight), total]
        yield ["Total", "", total]
    for row in Activity.objects.all():
        yield [f"{row.number}. {row.title}", shown(row.start), shown(row.finish), shown(row.weight)]
    for row in Indicator.objects.all():
        yield [row.title, row.unit, "0", shown(row.target)]
    for line in Funding.objects.all():
        by_funder[line.institution.name] += line.approved
        yield [line.institution.name, "In cash", shown(line.approved)]
        yield [f"{line.plan.number}. {line.plan.title}", "In cash", shown(line.approved)]
    for name, rials in by_funder.items():
        yield [name, shown(rials)]
        yield ["Total", "", shown(rials)]
    yield ["Total", "", "100", shown(by_funder.total())]
    yield ["Total", shown(by_funder.total())]


@pytest.mark.parametrize(
    ("seed", "plans", "activities"),
    [(1, 9, None), (2, 3, None), (3, 1, 40), pytest.param(4, 90, 2, marks=pytest.mark.long)],
)
def test_both_formats_equal_the_records(client, year, staff, seed, plans, activities):
    random_plans(year, seed, plans, activities)
    approve_on_paper(year, staff)
    document = word(client)
    in_word = [row for place in range(len(document.document.tables)) for row in document.rows(place)]
    in_pdf = "".join(pages(client))

    for row in stored_rows():
        assert row in in_word
        assert squeezed("".join(row)) in in_pdf


def test_queries_do_not_grow(year, staff):
    counts = []
    staff.get_all_permissions()
    for seed in range(2):
        random_plans(year, seed, 3)
        build.approve(year.plans.last())
        with CaptureQueriesContext(connection) as queries:
            describe(read_draft(year, staff))
        counts.append(len(queries))

    assert counts[1] <= counts[0]


def test_queries_do_not_grow_with_budgets(year, staff):
    counts = []
    staff.get_all_permissions()
    for _size in range(2):
        for _plan in range(2):
            plan = build.plan(year=year)
            build.activity(plan)
            build.approve(plan)
            build.funding(plan, approved=1000, decision=plan.approved_by)
        with CaptureQueriesContext(connection) as queries:
            describe(read_draft(year, staff))
        counts.append(len(queries))

    assert counts[1] <= counts[0]


def test_schedule_marks_and_shades_months(client, draft):
    build.activity(draft, title="Opening", profile="milestone", start=day(2, 1), finish=day(12, 30))
    build.activity(draft, title="Undated")
    build.approve(draft)
    document = word(client)
    [schedule] = tables(document, "Esf\n20 Mar")

    assert ["".join(mark or "." for mark in row[1:]) for row in schedule] == ["..×××.......", "...........◊", "." * 12]
    assert len(document.each("w:shd")) == 4
    assert not document.each("w:drawing")
    assert "1.Bookahall×××2.Opening◊3.UndatedIndicators" in pages(client)[1]


def test_bare_plans_share_a_page(client, year, staff):
    drafts(year, None, None)
    approve_on_paper(year, staff)
    document = word(client)

    assert [text for _style, text in document.headings()[1:]] == ["Action plans", "1. Plan 1", "2. Plan 2"]
    assert document.rows(0)[0] == ["Action plan", "Weight (%)"]
    assert len(document.each("w:pageBreakBefore")) == 1
    assert len(pages(client)) == 2


def test_long_plans_start_a_page(staff_client, year):
    random_plans(year, 1, 3, activities=5)

    assert [page.count("Activities") for page in pages(staff_client, DRAFT)[:4]] == [0, 1, 1, 1]


def test_lower_target_says_at_most(staff_client, draft):
    Indicator.objects.update(direction="down")

    assert tables(word(staff_client, DRAFT), "Target")[0][0][-1] == "at most 120"


def test_sample_is_labelled(staff_client, year):
    build.plan(year=year, title="Invented", is_sample=True)
    assert "contains sample data" in word(staff_client, DRAFT).text()

    build.plan(year=year, title="Real")
    names = [row[0] for row in word(staff_client, DRAFT).rows(0)]

    assert names[1:3] == ["1. Invented Draft Sample", "2. Real Draft"]


def retitle(text):
    ActionPlan.objects.update(title=text, objective=text)
    Activity.objects.update(title=text, done_when=text, responsible=text)
    Indicator.objects.update(title=text[:200], unit=text[:40])
    Institution.objects.update(name=text[:100])


@pytest.mark.parametrize("text", ['#panic("x") *b* $x$ ] // \\', "</w:t><w:br/> &amp; %(day)s {0}"])
def test_markup_stays_text(staff_client, draft, text):
    retitle(text)

    assert word(staff_client, DRAFT).text().count(text) == 11
    assert "".join(pages(staff_client, DRAFT)).count(squeezed(text)) == 11


def test_long_mixed_persian(staff_client, draft):
    title = "راه‌اندازی سامانه CRM (نسخه 2) 🙂 " * 12 + "پایان"
    retitle(title)
    address = DRAFT.removeprefix("/en")
    document = word(staff_client, address)

    assert title in document.text()
    assert document.wrong_directions() == []
    assert "CRM" in pages(staff_client, address)[1]


def test_mixed_heading_runs_right_to_left(client, draft):
    retitle("آموزش CAD برای طراحان")
    build.approve(draft)
    heading = next(one for one in word(client).document.paragraphs if "CAD" in one.text)

    assert heading._p.xpath("w:pPr/w:bidi")


def test_each_language_has_its_names(staff_client, draft):
    draft.partners.add(build.institution("bank", "بانک", name_en="Bank"), build.institution("union", "Union"))
    draft.sections.add(Section.objects.create(order=1, name="فرش", name_en="Carpets"))

    assert "Partners\nBank; Union\nSectors\nCarpets" in word(staff_client, DRAFT).text()
    assert "فرش" in word(staff_client, DRAFT.removeprefix("/en")).text()


@pytest.mark.parametrize(
    "line", ["Lease\n", "قرارداد\n", "A lease that both of the parties have read and signed. " * 2]
)
def test_long_deliverable_runs_over_pages(staff_client, draft, line):
    Activity.objects.update(done_when=line * 90 + "Last")

    assert tables(word(staff_client, DRAFT), "Done when")[0][0][1] == "See below the table"
    assert "Last" in "".join(pages(staff_client, DRAFT)[2:])


def test_long_word_is_wrapped(draft, staff):
    ActionPlan.objects.update(objective="x" * 300)
    page = PdfReader(BytesIO(files.plans_pdf(read_draft(draft.year, staff)))).pages[1]

    assert 0 < max(line.count("x") for line in page.extract_text().splitlines()) < 150


def test_both_formats_take_the_brand(staff_client, draft, monkeypatch):
    plain = staff_client.get(f"{DRAFT}.pdf").content
    monkeypatch.setattr(files, "brand_at", lambda: Brand("#7a1f5c"))

    assert staff_client.get(f"{DRAFT}.pdf").content != plain
    assert shade_of("#7a1f5c") in word(staff_client, DRAFT).each("w:shd")[0].values()


def test_proposal_names_the_governing_body(draft, staff, english):
    proposal = replace(read_draft(draft.year, staff), edition=Edition.PROPOSAL)

    with governance.using(governance.Names(body="هیئت‌مدیره", body_en="board")):
        assert "proposed to the board" in describe(proposal)["marks"][0][1]

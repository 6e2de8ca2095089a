"""Download the leads' sheets, fill them in and upload them together."""

import io

import openpyxl
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans import services
from tests.actionplans import build_plans
from tests.actionplans.progress_files import import_url
from tests.support import build

HEAD_ROW = 4


def build_year():
    """The union leads “Market”, the college “Skills”, and nobody “Brand”. Returns “Market”."""
    by = build.user()
    year = build_plans.planning_year()
    market = build.plan(year=year, title="Market", weight=50, lead=build.institution("union", "Union"))
    skills = build.plan(year=year, title="Skills", weight=25, lead=build.institution("college", "College"))
    brand = build.plan(year=year, title="Brand", weight=25)
    build.activity(market, weight=50, title="Survey")
    build.activity(market, weight=50, title="Fair")
    build.activity(skills, title="Course")
    build.activity(brand, title="Logo")
    build.indicator(market, title="Buyers", unit="firms", target=60)
    build.indicator(market, title="Members", unit="firms", target=60, measure="active_firms")
    build_plans.decide(year, *((plan, "approve", {}) for plan in (market, skills, brand)), by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    return market


def sheet_url(lead, month=6):
    return reverse("admin:actionplans_lead_sheet", args=[1403, month, lead.pk if lead else 0])


def download(client, lead, month=6):
    """``client``: Django's."""
    return openpyxl.load_workbook(io.BytesIO(client.get(sheet_url(lead, month)).getvalue()))


def fill(book, **rows):
    """Write each row's values from its first empty column on. A row goes by its activity's or indicator's title."""
    for page in book:
        first = 8 if page.max_column == 12 else 9
        for cells in page.iter_rows(min_row=HEAD_ROW + 1):
            for place, value in enumerate(rows.get(cells[4].value, ()), first):
                page.cell(cells[0].row, place, value)
    return book


def as_file(book, name):
    content = io.BytesIO()
    book.save(content)
    return SimpleUploadedFile(name, content.getvalue())


def filled(browser, lead, month=6, name=None, **rows):
    browser.sign_in()
    book = fill(download(browser.client, lead, month), **rows)
    return as_file(book, name or f"{lead or 'Nobody'}.xlsx")


def collect(browser, *files):
    """Upload the files for Shahrivar, as the form on “Leads’ sheets” does."""
    return browser.post(f"{import_url()}?month=6", {"file": list(files), "value-as_of": "1403-06-31"})


def file_lines(page):
    return [" ".join(line.text_content().split()) for line in page.tree.xpath("//ul[@class='import-files']/li/div")]

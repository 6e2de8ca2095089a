"""Import progress through its pages."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from filing.models import ImportBatch
from tests.spreadsheets.sheets import xlsx

HEADS = ["Plan", "Activity", "Progress"]


def import_url(year=1403):
    return reverse("admin:actionplans_progress_import", args=[year])


def review_url(batch):
    return reverse("admin:actionplans_import_review", args=[batch.pk])


def upload(browser, rows, day="1403/06/31", year=1403, column=None):
    """Send a file and, if asked, choose the column of progress: this heading, or else the first offered."""
    page = send(browser, rows, day, year)
    for box in page.tree.xpath("//select[starts-with(@name, 'value-file_column')]"):
        options = [one.get("value") for one in box.xpath("option[@value!='']") if one.text.startswith(column or "")]
        return answer(page, {box.name: options[0]})
    return page


def send(browser, rows, day="1403/06/31", year=1403):
    file = SimpleUploadedFile("progress.xlsx", rows if isinstance(rows, bytes) else xlsx(rows))
    return browser.open(import_url(year)).form("value-as_of").submit({"file": file, "value-as_of": day})


def answer(page, values):
    form = page.form(button=("act", "answer"))
    assert set(values) <= form.names
    return form.submit(values | {"act": "answer"})


def boxes(page, purpose):
    """The names of the preview's boxes of one kind, such as "tick", "figure" or "obstacle", from top to bottom."""
    return page.tree.xpath(f"//*[starts-with(@name, 'edit-{purpose}-')]/@name")


def real_falls(page):
    """Say of each figure that is worse than an unverified one that the work fell back."""
    return dict.fromkeys(boxes(page, "fall"), "real")


def tick_all(page):
    return dict.fromkeys(boxes(page, "tick"), "on")


def press_import(page, values=None):
    return page.form(button=("act", "write")).submit({"act": "write"} | (values or {}))


def confirm(page, values=None):
    """Press “Import” and return the newest batch."""
    press_import(page, values).accepted()
    return ImportBatch.objects.first()


def undo_page(browser, batch):
    return browser.open(f"{import_url(batch.subject)}?undo={batch.pk}")


def undo(browser, batch):
    undo_page(browser, batch).form("reason").submit({"reason": "Wrong file"}).accepted()

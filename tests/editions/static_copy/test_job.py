"""Ordering a static copy, downloading it, and when it is no longer offered."""

import datetime as dt
import io
from functools import partial
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.core.exceptions import PermissionDenied
from django.core.management import CommandError, call_command
from django.utils import timezone

from actionplans.hooks.public_content import REPORT
from actionplans.services.progress import describe_evidence
from actionplans.services.returns import withdraw_report
from editions.models import StaticCopy
from editions.services.static_copy import jobs
from editions.services.static_copy.crawler import Summary
from filing.hidden_rows import readable_by
from filing.models import StoredFile
from filing.withholding.services import restore, withhold
from handover.services.pack.jobs import files_to_pack
from post.tasks import clock
from reports.models import NewsItem
from tests.reports.build_year import evidence
from tests.support import build
from tests.support.forms import submit_form
from tests.support.static_copy import Copy
from tests.trainings import build_trainings
from trainings.services.undo import return_to_draft

pytestmark = pytest.mark.usefixtures("cluster", "english")
PAGE = "/en/admin/reports/website-copy/"
REQUEST = "Make a new copy for the website"


@pytest.fixture
def quick(monkeypatch):
    """Skips the crawl. ``during`` runs while the copy is being made."""

    def write(out, *, day, report=None):
        out.write(f"copy {StaticCopy.objects.count()}".encode())
        for step in during:
            step()
        return Summary(pages=1, missing=[])

    during = []
    monkeypatch.setattr(jobs, "write_copy", write)
    return during


@pytest.fixture
def take_down(supervisor):
    entry = build.entry(build.activity(), obstacle="Reza was ill")
    return lambda act=withhold: act(content=REPORT, row=entry, reason="Private", by=supervisor)


def make(by):
    job = jobs.order_copy(by=by)
    jobs.run_waiting()
    job.refresh_from_db()
    return job


def download(client, job):
    response = client.get(f"/files/{job.file_id}/")
    content = response.getvalue()
    return content if response.status_code == 200 else None


def test_a_clerk_orders_and_downloads_the_copy(desk):
    assert f'href="{PAGE}"' in desk.get("/en/admin/reports/overview/").text
    waiting = submit_form(desk, PAGE, {}, button="Make the copy")
    assert "Waiting for the background worker" in waiting.text
    assert desk.get(PAGE)["Refresh"]

    clock.works()["copy for a website"]()

    job = StaticCopy.objects.get()
    assert f"/files/{job.file_id}/" in desk.get(PAGE).text
    assert len(Copy(download(desk, job)).pages) == job.pages > 0


def test_progress_is_shown(desk, facilitator, monkeypatch):
    shown = []
    monkeypatch.setattr(jobs, "PROGRESS_INTERVAL", dt.timedelta())
    monkeypatch.setattr(jobs, "finish", lambda *args, **facts: shown.append(desk.get(PAGE).text))

    job = make(facilitator)

    assert job.done > 4
    assert f"{job.done} of the {job.done} pages and files found so far" in shown[0]


def test_the_page_warns_beforehand(desk):
    text = desk.get(PAGE).text

    assert "does not change a copy that you have handed over" in text
    assert "Published reports and minutes are copied unchanged" in text
    assert "No phone number or email address is recorded" in text


def test_a_second_click_orders_nothing(facilitator, staff):
    assert jobs.order_copy(by=facilitator) == jobs.order_copy(by=staff)


def test_only_the_secretariat_orders(supervisor):
    with pytest.raises(PermissionDenied):
        jobs.order_copy(by=supervisor)


@pytest.mark.usefixtures("quick")
def test_only_the_secretariat_downloads(client, facilitator, staff, supervisor):
    job = make(facilitator)
    assert download(client, job) is None
    client.force_login(supervisor)
    assert download(client, job) is None
    client.force_login(staff)
    assert download(client, job) == b"copy 1"


@pytest.mark.usefixtures("quick")
def test_only_the_newest_is_kept(facilitator):
    make(facilitator)
    newest = make(facilitator)

    assert list(StoredFile.objects.all()) == [newest.file]


@pytest.mark.usefixtures("quick")
def test_it_expires_after_a_day(desk, facilitator):
    job = make(facilitator)

    with time_machine.travel(timezone.now() + dt.timedelta(hours=24, minutes=1)):
        desk.force_login(facilitator)
        assert download(desk, job) is None
        assert "Its file was available for one day." in desk.get(PAGE).text
        clock.jobs()["delete the expired copy for a website"]()

    assert not StoredFile.objects.exists()


def test_a_failure_is_shown_and_keeps_the_last_copy(desk, facilitator, monkeypatch):
    first = make(facilitator)
    monkeypatch.setattr("council.views.office.views.as_html", lambda text: 1 / 0)

    assert make(facilitator).state == "failed"
    assert "No copy was made" in desk.get(PAGE).text
    assert download(desk, first)


@pytest.mark.usefixtures("quick")
def test_withholding_withdraws_the_zip_and_asks_for_a_new_one(desk, facilitator, take_down):
    job = make(facilitator)
    assert REQUEST not in desk.get("/en/admin/").text

    take_down()

    assert download(desk, job) is None
    assert "That copy can no longer be downloaded" in desk.get(PAGE).text
    assert REQUEST in desk.get("/en/admin/").text
    assert download(desk, make(facilitator))
    assert REQUEST not in desk.get("/en/admin/").text


@pytest.mark.usefixtures("quick")
@pytest.mark.parametrize("name", ["0011_recall_static_copies", "0012_recall_copies_of_retracted_reports"])
def test_upgrade_outdates_earlier_copies(desk, facilitator, name):
    job = make(facilitator)

    import_module(f"editions.migrations.{name}").recall_copies(apps, None)

    assert download(desk, job) is None
    assert REQUEST in desk.get("/en/admin/").text
    assert download(desk, make(facilitator))
    assert REQUEST not in desk.get("/en/admin/").text


def test_withholding_during_the_build_counts(desk, facilitator, quick, take_down):
    quick.append(take_down)

    assert download(desk, make(facilitator)) is None


@pytest.mark.usefixtures("quick")
def test_withholding_while_it_is_queued_does_not(desk, facilitator, take_down):
    jobs.order_copy(by=facilitator)
    take_down()

    assert download(desk, make(facilitator))


def test_the_request_outlasts_the_zip_and_a_failed_build(desk, facilitator, quick, take_down):
    make(facilitator)
    StoredFile.objects.all().delete()
    take_down()
    quick.append(lambda: 1 / 0)

    assert make(facilitator).state == "failed"
    assert REQUEST in desk.get("/en/admin/").text


@pytest.mark.usefixtures("quick")
def test_a_withholding_by_mistake_is_undone(desk, facilitator, take_down):
    job = make(facilitator)
    take_down()
    take_down(restore)

    assert download(desk, job)


@pytest.mark.usefixtures("quick")
def test_only_those_who_can_make_one_are_asked(client, facilitator, supervisor, take_down):
    make(facilitator)
    take_down()
    client.force_login(supervisor)

    assert REQUEST not in client.get("/en/admin/").text


def test_nobody_is_asked_before_the_first_copy(desk, take_down):
    take_down()

    assert REQUEST not in desk.get("/en/admin/").text


def test_the_command_writes_the_copy_and_counts_as_one(desk, facilitator, take_down, tmp_path):
    make(facilitator)
    file = tmp_path / "نسخه.zip"
    said = io.StringIO()

    call_command("copy_public_pages", file, stdout=said)

    copy = Copy(file.read_bytes())
    assert copy.faults() == []
    assert said.getvalue() == f"Pages copied to {file}: {len(copy.pages)}\n"
    assert not StoredFile.objects.exists()
    assert "from the command line" in desk.get(PAGE).text
    take_down()
    assert REQUEST in desk.get("/en/admin/").text


def test_a_failed_command_keeps_the_earlier_file(monkeypatch, tmp_path):
    file = tmp_path / "copy.zip"
    file.write_bytes(b"earlier")
    monkeypatch.setattr("council.views.office.views.as_html", lambda text: 1 / 0)

    with pytest.raises(CommandError, match="No copy was made"):
        call_command("copy_public_pages", file)

    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == {"copy.zip": b"earlier"}
    assert not StaticCopy.objects.exists()


@pytest.mark.parametrize(("name", "error"), [("db.sqlite3", "must end in .zip"), ("no/a.zip", "could not be written")])
def test_the_command_names_a_wrong_file(name, error, tmp_path):
    with pytest.raises(CommandError, match=error):
        call_command("copy_public_pages", tmp_path / name)


def test_a_worker_that_lost_its_lease_stores_nothing(facilitator, quick):
    quick.append(lambda: StaticCopy.objects.update(claimed_at=timezone.now() + dt.timedelta(seconds=1)))

    assert make(facilitator).state == "running"
    assert not StoredFile.objects.exists()


def test_withholding_fails_a_running_command(monkeypatch, quick, take_down, tmp_path):
    monkeypatch.setattr("editions.management.commands.copy_public_pages.write_copy", jobs.write_copy)
    quick.append(take_down)

    with pytest.raises(CommandError, match="Run the command again"):
        call_command("copy_public_pages", tmp_path / "copy.zip")

    assert list(tmp_path.iterdir()) == []


def test_a_missing_file_is_counted_once(desk, facilitator):
    NewsItem.objects.create(title="Fair", text="[a](/news/99/) [b](/en/news/99/)", is_published=True)

    make(facilitator)

    assert "could not find, and left out: 1" in desk.get(PAGE).text


@pytest.mark.usefixtures("quick")
def test_the_handover_export_leaves_the_zip_out(facilitator, administrator):
    make(facilitator)

    assert StoredFile.objects.count() == 1
    assert not readable_by(files_to_pack(), administrator).exists()


def news_page(item, action="change"):
    return f"/en/admin/reports/newsitem/{item.pk}/{action}/"


@pytest.mark.usefixtures("quick")
def test_unpublished_news_outdates_the_copy(desk, facilitator):
    item = NewsItem.objects.create(title="خبر", text="متن", is_published=True)
    job = make(facilitator)

    submit_form(desk, news_page(item), {"is_published": None})

    assert download(desk, job) is None
    assert REQUEST in desk.get("/en/admin/").text


@pytest.mark.usefixtures("quick")
@pytest.mark.parametrize("is_published", [True, False])
def test_deleted_news_outdates_it_if_public(desk, facilitator, is_published):
    item = NewsItem.objects.create(title="خبر", text="متن", is_published=is_published)
    job = make(facilitator)

    desk.post(news_page(item, "delete"), {"post": "yes"})

    assert not NewsItem.objects.exists()
    assert (download(desk, job) is None) == is_published


@pytest.mark.usefixtures("quick")
@pytest.mark.parametrize(
    ("change", "is_outdated"),
    [({"remove_photo": "on"}, True), ({"text": "متن دیگر"}, True), ({"photo_description": "غرفه"}, True), ({}, False)],
)
def test_edited_news_outdates_the_copy(desk, facilitator, change, is_outdated):
    photo = StoredFile.objects.create(sha256="a" * 64, name="a.png", content_type="image/png", size=9)
    item = NewsItem.objects.create(title="خبر", text="متن", is_published=True, photo=photo, photo_description="عکس")
    job = make(facilitator)

    submit_form(desk, news_page(item), change)

    assert (download(desk, job) is None) == is_outdated


@pytest.mark.usefixtures("quick")
def test_edited_draft_leaves_the_copy(desk, facilitator):
    item = NewsItem.objects.create(title="خبر", text="متن")
    job = make(facilitator)

    submit_form(desk, news_page(item), {"text": "متن دیگر"})

    assert download(desk, job)


@pytest.fixture(params=["report", "reading"])
def record(request):
    if request.param == "report":
        return partial(build.entry, build.activity())
    return partial(build.reading, build.indicator())


@pytest.mark.usefixtures("quick")
@pytest.mark.parametrize("is_copied", [True, False])
@pytest.mark.parametrize("step", ["withdrawn", "replaced"])
def test_report_taken_back_outdates_the_copy(desk, facilitator, record, step, is_copied):
    copied = record(10, as_of=dt.date(2024, 8, 21))
    job = make(facilitator)
    row = copied if is_copied else record(20)

    if step == "withdrawn":
        withdraw_report(row=row, reason="Wrong row", by=facilitator)
    else:
        record(30, as_of=row.as_of)

    assert (download(desk, job) is None) == is_copied


@pytest.mark.usefixtures("quick")
def test_new_copy_covers_what_was_taken_back(desk, facilitator, record):
    record(10)
    record(20)
    withdraw_report(row=record(30), reason="Wrong row", by=facilitator)
    assert download(desk, make(facilitator))


@pytest.mark.usefixtures("quick")
def test_private_evidence_outdates_the_copy(desk, facilitator):
    proof = evidence(build.entry(build.activity()), facilitator, is_public=True)
    job = make(facilitator)

    describe_evidence(evidence=proof, by=facilitator, caption=proof.caption, is_public=False)

    assert download(desk, job) is None


@pytest.mark.usefixtures("quick")
def test_withdrawn_course_outdates_the_copy(desk, facilitator):
    course = build_trainings.course()
    job = make(facilitator)

    return_to_draft(course=course, by=facilitator, why="Announced too early")

    assert download(desk, job) is None

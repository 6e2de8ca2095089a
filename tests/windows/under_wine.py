"""``make windows-check``: an office follows the manual's Windows commands. Each test continues from the one before."""

import io
import re
import shutil
import socket
import sqlite3
import subprocess
import time
from contextlib import closing, contextmanager, suppress
from urllib.request import urlopen

import psutil
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from pypdf import PdfReader

from core.ports import is_ready, require_free_port
from core.system import EXAMPLES
from tests.spreadsheets.workbooks import WRITERS, Page
from tests.support import damage, package
from tests.support.backup_files import KEY
from tests.support.http_user import HttpUser
from tests.support.images import image
from tests.support.manual import code_blocks
from tests.support.static_copy import Copy
from tests.support.wine import BROWSER, DRIVE_C, PREFIX, PROFILE, REGISTER_BROWSER, Window, copy_source, run

PORT = 8000
SOURCE = PROFILE / "Downloads" / "cluster-portal"
FOLDER = PROFILE / "my-cluster"
USB = PREFIX / "usb"
SET_KEY = f'set "BACKUP_KEY={KEY}"\n'
OPENED = DRIVE_C / "opened.txt"
INSTALL, DEMO, SETUP = code_blocks("README.md", "On Windows", "bat")
ACTIVATE = EXAMPLES["activate"][1] + "\n"
DOUBLE_CLICK = '"Start portal.cmd"'
CLUSTER = "خوشه کاشی یزد"
PLAN = "نمایشگاه صادراتی"
MOBILE = "09161234567"
PASSWORD = "three blue rivers"
ANSWERS = {
    "Site domain name": "",
    "Database [": "",
    "How should emails": "",
    "How should SMS": "",
    r"such as E:\portal": "",
    "full name": "علی رضایی",
    "mobile number": MOBILE,
    "leave blank": PASSWORD,
    "Enter it again": PASSWORD,
    "Your cluster": "",
    "Cluster name": CLUSTER,
    "province or region": "یزد",
    "How far along": "",
}
ROOTS = """
import certifi, ssl
trusted = set(ssl.create_default_context().get_ca_certs(binary_form=True))
public = set(ssl.create_default_context(cafile=certifi.where()).get_ca_certs(binary_form=True))
print("has all public roots:", len(public) > 100 and public <= trusted)
"""
MIGRATION = """
from pathlib import Path
from django.db import migrations

def fail_on_request(apps, editor):
    assert not Path("fail").exists(), "asked to fail"

class Migration(migrations.Migration):
    atomic = False
    dependencies = [("ideas", "{previous}")]
    operations = [migrations.RunSQL("CREATE TABLE next_release (id integer)"), migrations.RunPython(fail_on_request)]
"""


def manual(heading):
    return code_blocks("docs/operations/windows.md", heading, "bat")


def column(query, folder=FOLDER):
    """Only while the portal is stopped: Linux and Wine do not share SQLite's locks."""
    with closing(sqlite3.connect(folder / "db.sqlite3")) as database:
        return [value for (value,) in database.execute(query)]


def contents(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def get(path):
    with urlopen(f"http://localhost:{PORT}{path}", timeout=300) as response:
        return response.read()


def running(name):
    """The processes with this name on the Windows computer."""
    processes = psutil.process_iter(["name", "environ"])
    named = [process for process in processes if process.info["name"] == name]
    return [process for process in named if (process.info["environ"] or {}).get("WINEPREFIX") == str(PREFIX)]


def has_spawned_child():
    for process in running("python.exe"):
        with suppress(psutil.NoSuchProcess):
            if "--multiprocessing-fork" in process.cmdline():
                return True
    return False


def opened():
    return OPENED.read_text().split()


def double_click(folder=FOLDER):
    before = opened()
    window = Window(DOUBLE_CLICK, folder)
    window.wait_until(lambda: opened() != before)
    return window


def stop(window):
    window.interrupt()
    _gone, alive = psutil.wait_procs(running("python.exe"), timeout=120)
    assert alive == []
    assert re.findall(r".*(?:Traceback| ERROR ).*", window.text) == [], window.text[-4000:]


def sign_in():
    clerk = HttpUser(PORT)
    clerk.open("/en/accounts/login/")
    clerk.submit(login=MOBILE, password=PASSWORD)
    return clerk


@contextmanager
def portal(folder=FOLDER):
    window = double_click(folder)
    yield sign_in()
    stop(window)


def add_plan(clerk, title):
    clerk.open("/en/admin/actionplans/actionplan/add/")
    clerk.submit(title=title)
    assert title in list_plans(clerk)


def list_plans(clerk):
    clerk.open("/en/admin/actionplans/actionplan/")
    return clerk.page.text_content()


def newest_backup(folder):
    return max(folder.glob("portal-*"))


def test_install():
    require_free_port(str(PORT), advice="the check needs it")
    names = subprocess.check_output(["git", "ls-files", "-z"], cwd=settings.BASE_DIR, text=True)
    for name in filter(None, names.split("\0")):
        copy_source(settings.BASE_DIR / name, SOURCE / name)
    USB.mkdir()
    (PREFIX / "dosdevices" / "e:").symlink_to(USB)
    OPENED.touch()
    (DRIVE_C / "browser.py").write_text(BROWSER)
    run(REGISTER_BROWSER, DRIVE_C)

    assert "cluster-portal setup" in run(INSTALL + "cluster-portal", SOURCE)


def test_demo():
    window = Window(ACTIVATE + DEMO, PROFILE)
    window.wait_for("The portal is open")
    report = PdfReader(io.BytesIO(get("/en/progress/1403/state.pdf")))

    assert "خوشه فناوری اطلاعات خوزستان" in get("/").decode()
    assert "2024/25" in report.pages[0].extract_text()
    stop(window)
    assert "The demo has stopped." in window.text


def test_setup():
    window = Window(ACTIVATE + SETUP, PROFILE)
    for question, answer in ANSWERS.items():
        window.wait_for(question)
        window.type(f"{answer}\r")

    assert window.finish() == 0, window.text
    assert "double-click" in window.text
    assert "Warning" not in window.text
    assert column("SELECT name FROM council_cluster") == [CLUSTER]


def test_public_roots_are_trusted():
    """Run through ``python -m``, as the manual advises under Smart App Control."""
    (DRIVE_C / "roots.py").write_text(ROOTS)
    command = "python -P -m cluster_portal_program shell -c \"exec(open('C:/roots.py').read(), {})\""

    assert "has all public roots: True" in run(ACTIVATE + command, FOLDER)


def test_error_keeps_the_window_open():
    with socket.create_server(("127.0.0.1", PORT)):
        window = Window(DOUBLE_CLICK, FOLDER)
        window.wait_for("Press any key")
    window.type("\r")

    assert window.finish() == 1
    assert f"Port {PORT} is " in window.text
    assert opened() == []


def test_second_click_only_opens_the_browser():
    with portal():
        assert "already running" in run(DOUBLE_CLICK, FOLDER)

    assert opened() == [f"http://localhost:{PORT}"] * 2
    assert len(running("pythonw.exe")) == 2


def test_ctrl_c_while_the_worker_loads():
    window = Window(DOUBLE_CLICK, FOLDER)
    window.wait_until(has_spawned_child)

    stop(window)


def test_plan_photo_and_import():
    seats = Page([["Name", "Role", "Voting", "From"], ["سارا کریمی", "observer", "no", "1402/02/01"]])
    with portal() as clerk:
        add_plan(clerk, PLAN)
        clerk.open("/en/admin/reports/newsitem/add/")
        clerk.page.xpath("//textarea[@name='text']")[0].value = "We went."
        clerk.submit(title="Fair", photo_upload=image(), photo_description="Stand", is_published="on")
        clerk.open("/en/admin/council/seat/import/")
        clerk.submit(file=SimpleUploadedFile("اعضا.xlsx", WRITERS["xlsx"](seats)))
        clerk.submit(act="write")
        clerk.open("/en/admin/watch/")
        assert "Last backup" in clerk.page.text_content()

    assert column("SELECT title FROM reports_newsitem WHERE photo_id IS NOT NULL") == ["Fair"]
    assert column("SELECT person FROM council_seat") == ["سارا کریمی"]


def test_copy_for_a_website():
    with portal() as clerk:
        clerk.open("/en/admin/reports/website-copy/")
        clerk.submit(act="copy")
        while not clerk.page.xpath("//*[@data-state='done' or @data-state='failed']"):
            time.sleep(2)
            clerk.open("/en/admin/reports/website-copy/")
        assert clerk.page.xpath("//a[contains(@href, '/files/')]")
    (sha256,) = column("SELECT sha256 FROM filing_storedfile WHERE content_type = 'application/zip'")
    by_button = Copy((FOLDER / "media" / "files" / sha256[:2] / sha256).read_bytes())  # the next copy deletes it
    run(ACTIVATE + r"cluster-portal copy_public_pages E:\site.zip", PROFILE)

    for copy in (by_button, Copy((USB / "site.zip").read_bytes())):
        assert copy.faults() == []
        assert "Fair" in copy.text("en/news/index.html")
        assert any(name.startswith("images/") for name in copy.names)


def test_copy_on_a_usb_drive():
    (commands,) = manual("A copy on a USB drive")
    run(ACTIVATE + SET_KEY + commands, PROFILE)

    assert newest_backup(USB / "portal").read_bytes() == newest_backup(FOLDER / "backups").read_bytes()


def test_restore_under_a_running_portal():
    backup = newest_backup(FOLDER / "backups")
    window = double_click()
    add_plan(sign_in(), "After the backup")

    run(ACTIVATE + rf"cluster-portal restore backups\{backup.name}", PROFILE)
    window.wait_for("Press any key")
    window.type("\r")
    window.finish()

    assert "Start it again" in window.text
    assert not is_ready(PORT, "/healthz")
    assert column("SELECT title FROM actionplans_actionplan") == [PLAN]


def test_start_after_a_restore_makes_a_backup():
    replaced_data = newest_backup(FOLDER / "backups")
    window = double_click()
    window.wait_for("verify_editions")  # the nightly job's last check
    clerk = sign_in()
    clerk.open("/en/admin/backups/")
    assert "Back up now" in clerk.page.text_content()
    stop(window)

    assert newest_backup(USB / "portal").name > replaced_data.name


def test_damaged_database_is_offered_a_backup():
    damage.truncate(FOLDER / "db.sqlite3")
    for suffix in ("-wal", "-shm"):
        (FOLDER / f"db.sqlite3{suffix}").unlink(missing_ok=True)
    before = opened()
    declined = Window(DOUBLE_CLICK, FOLDER)
    declined.wait_for("Type 1")
    declined.type("2\r")
    declined.wait_for("Press any key")
    declined.type("\r")
    assert declined.finish() == 1
    assert "To restore it, run: cluster-portal restore" in declined.text

    window = Window(DOUBLE_CLICK, FOLDER)
    window.wait_for("Type 1")
    assert "waiting for an answer" in run(ACTIVATE + "cluster-portal start", PROFILE, status=1)
    window.type("\r۱\r")
    window.wait_until(lambda: opened() != before)

    assert PLAN in list_plans(sign_in())
    stop(window)
    assert (FOLDER / "db.sqlite3.damaged").exists()
    assert column("SELECT title FROM actionplans_actionplan") == [PLAN]


def test_emptied_static_files_are_collected_again():
    static = contents(FOLDER / "staticfiles")
    for name in static:
        (FOLDER / "staticfiles" / name).write_bytes(b"")

    with portal():
        assert contents(FOLDER / "staticfiles") == static


def test_backup_moves_to_linux_and_back(tmp_path):
    uploads = contents(FOLDER / "media" / "files")
    program = package.install(package.build(SOURCE, "wheel", tmp_path / "wheel"), tmp_path / "installed")
    for words in (["restore", newest_backup(USB / "portal")], ["backup"]):
        done = package.call(program, *words, folder=tmp_path, BACKUP_COPY="", BACKUP_KEY=KEY, TEST_CLOCK_OFFSET="0")
        assert done.returncode == 0, done.stdout + done.stderr
    assert uploads
    assert contents(tmp_path / "media" / "files") == uploads

    shutil.copy(newest_backup(tmp_path / "backups"), USB / "portal" / "FILE.sealed")
    lost = FOLDER.rename(PROFILE / "lost")
    FOLDER.mkdir()
    (lost / ".venv").rename(FOLDER / ".venv")
    (commands,) = manual("Restoring on a new computer")
    run(ACTIVATE + SET_KEY + commands + "cluster-portal backup", PROFILE)

    assert contents(FOLDER / "media" / "files") == uploads
    assert column("SELECT title FROM actionplans_actionplan") == [PLAN]


def test_failed_upgrade_is_rolled_back():
    migrations = SOURCE / "ideas" / "migrations"
    previous = max(migrations.glob("0*.py")).stem
    (migrations / "0999_next.py").write_text(MIGRATION.format(previous=previous))
    with (SOURCE / "ops" / "upgrade" / "pending_migrations.py").open("a") as file:
        file.write('NEEDS_REST.add("ideas.0999_next")\n')
    (FOLDER / "fail").touch()
    static = set(contents(FOLDER / "staticfiles"))
    (commands,) = manual("Upgrading")

    output = run(commands, SOURCE, status=1)

    assert "asked to fail" in output
    assert "The database is as it was before the upgrade." in output
    assert "next_release" not in column("SELECT name FROM sqlite_master")
    assert set(contents(FOLDER / "staticfiles")) == static


def test_upgrade():
    (FOLDER / "fail").unlink()
    run(ACTIVATE + "cluster-portal upgrade", PROFILE)

    assert "next_release" in column("SELECT name FROM sqlite_master")


def test_folder_with_an_awkward_name():
    moved = FOLDER.rename(PROFILE / "خوشه ما 50% & (۲)")
    with portal(moved) as clerk:
        assert PLAN in list_plans(clerk)
        font = re.search(r'/static/[^"]+\.woff2', get("/").decode())[0]
        assert get(font).startswith(b"wOF2")
    moved.rename(FOLDER)


def test_smoke():
    commands = [
        r'cd /d "%USERPROFILE%\Downloads\cluster-portal"',
        r"pip install -r deploy\smoke_requirements.txt",
        'python manage.py test tests/journeys tests/spreadsheets/test_trial.py -k "not on_linux"',
    ]
    (SOURCE / "ideas" / "migrations" / "0999_next.py").unlink()

    assert " passed" in run(ACTIVATE + "\n".join(commands), PROFILE)

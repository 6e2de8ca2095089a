"""The package that people install: built here, installed elsewhere, with a folder of its own for each portal."""

import io
import re
import signal
import sqlite3
import subprocess
import time
import tomllib
import zipfile
from contextlib import closing, contextmanager
from secrets import token_urlsafe
from urllib.request import urlopen

import pytest
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from docx import Document
from packaging.requirements import Requirement
from pypdf import PdfReader

from deploy.demo import is_ready
from tests.post.mail_server import MailServer
from tests.post.provider import Provider
from tests.releases.stored import RELEASES, restore_sqlite, unpack
from tests.spreadsheets.workbooks import WRITERS, Page
from tests.support.http_user import HttpUser
from tests.support.live import free_port
from tests.support.package import asked_by, build, call, install, install_newest, own_environment

pytestmark = [pytest.mark.long, pytest.mark.sqlite]  # what is installed is the same for both databases
ROOT = settings.BASE_DIR
NAME = "cluster_portal_program"
FOLDER = "خوشه ۱ 50% + نمونه"  # people's folders are called so
TAKEN = 200, {"return": {"status": 200}, "entries": [{"messageid": 1, "status": 5}]}
PAGES = [
    *("/", "/progress/1403/", "/progress/1403/plans/1/", "/council/meetings/", "/council/decisions/", "/members/"),
    *("/trainings/", "/market/findings/", "/handover/", "/accounts/login/"),
]


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    return build(ROOT, "wheel", tmp_path_factory.mktemp("wheel"))


@pytest.fixture(scope="module")
def program(wheel, tmp_path_factory):
    return install(wheel, tmp_path_factory.mktemp("installed"))


def test_the_wheel_holds_the_whole_program_and_the_source_package_builds_the_same(wheel, tmp_path):
    """A new package has to be named in ``pyproject.toml``."""
    packages = {path.parent for path in ROOT.glob("*/__init__.py")} - {ROOT / "tests", ROOT / "benchmarks"}
    folders = [*packages, *(ROOT / name for name in ("samples", "static", "templates"))]
    files = {path.relative_to(ROOT) for folder in folders for path in folder.rglob("*") if path.is_file()}
    wanted = {f"{NAME}/{path}" for path in files if path.suffix != ".pyc"}
    beside = ["__init__.py", "__main__.py", "manage.py", "gunicorn.conf.py", "pyproject.toml", ".env.example"]
    wanted |= {f"{NAME}/{name}" for name in [*beside, "deploy/demo.py", "locale/fa/LC_MESSAGES/django.mo"]}

    names = set(zipfile.ZipFile(wheel).namelist())
    assert {name for name in names if ".dist-info/" not in name} == wanted

    unpack(build(ROOT, "sdist", tmp_path / "sdist"), tmp_path)
    source = next(tmp_path.glob("cluster_portal-*"))
    for name in (".env", "db.sqlite3", "media/letter.pdf", "tests/test_it.py", "filing/.env", "filing/x.pyc"):
        (source / name).parent.mkdir(exist_ok=True)
        (source / name).write_text("of somebody")
    assert build(source, "wheel", tmp_path / "again").read_bytes() == wheel.read_bytes()


def test_the_package_asks_for_the_libraries_of_the_checkout(wheel, program):
    wanted = [line.partition("#")[0].strip() for line in (ROOT / "requirements.in").read_text().splitlines()]
    asked = [Requirement(line) for line in asked_by(next(program.parent.parent.glob("lib/*/site-packages")))]

    extra = 'django-storages[s3]~=1.14; extra == "s3"'
    assert {str(one).lower() for one in asked} == {str(Requirement(line)).lower() for line in [*wanted, extra] if line}


def test_the_command_says_in_both_languages_what_comes_next(program, tmp_path):
    said = call(program, folder=tmp_path)

    assert (said.returncode, said.stderr) == (0, "")
    assert "Try the portal with a sample year:\n    cluster-portal demo" in said.stdout
    assert "اجرای آزمایشی سامانه با یک سال نمونه:\n    cluster-portal demo" in said.stdout
    assert list(tmp_path.iterdir()) == []


def test_what_cannot_be_is_refused_in_one_sentence(program, tmp_path):
    inside = next(program.parent.parent.glob(f"lib/*/site-packages/{NAME}"))
    missing = tmp_path / "missing"
    faults = {
        ("--folder", "missing", "demo"): f"The folder {missing} does not exist. Create it first, or specify another.",
        ("--folder", inside, "demo"): f"{inside} is the program’s own folder. Run this command in a folder of your "
        "own, or specify one with --folder.",
        ("demo", "--port", "x"): "PORT must be a number between 1 and 65535, not 'x'.",
        ("migrate",): f"There are no settings in {tmp_path} yet. To set them up, run: cluster-portal setup",
    }

    for words, sentence in faults.items():
        said = call(program, *words, folder=tmp_path)
        assert (said.returncode, said.stdout, said.stderr) == (1, "", f"{sentence}\n")
    assert list(tmp_path.iterdir()) == []


def test_the_rooms_are_on_the_path_of_the_command_alone(program, tmp_path):
    """Other packages, and the user's own files, may be called ``post`` or ``search``."""
    (tmp_path / "post.py").write_text("raise SystemExit('the wrong one')")
    (tmp_path / "own_sms.py").write_text("class Gateway:\n    pass\n")
    python = program.with_name("python")
    alone = subprocess.run([python, "-c", "import search"], cwd="/", capture_output=True, text=True, check=False)
    asked = "import post.channels, own_sms; print(post.channels.ConsoleSms, own_sms.Gateway)"
    said = call(program, "shell", "-v0", "-c", asked, folder=tmp_path, DEBUG="1")

    assert "No module named 'search'" in alone.stderr
    assert said.stdout == "<class 'post.channels.ConsoleSms'> <class 'own_sms.Gateway'>\n", said.stderr
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert call(program, "version", folder=tmp_path).stdout == f"{version}\n"


def test_installed_program_reads_a_workbook_in_a_child(program, tmp_path):
    (tmp_path / "a.xlsx").write_bytes(WRITERS["xlsx"](Page([["Name", 5]])))
    asked = "from pathlib import Path; from spreadsheets.reading.trial import read_in_child\n"
    asked += "print(read_in_child(Path('a.xlsx').read_bytes(), max_size=99).rows)"

    said = call(program, "shell", "-v0", "-c", asked, folder=tmp_path, DEBUG="1")

    assert said.stdout == "[['Name', '5']]\n", said.stderr


def test_the_installed_demo_opens_its_pages_and_makes_pdfs_after_an_interrupted_start(program, tmp_path):
    folder, port, log = tmp_path / FOLDER, free_port(), tmp_path / "log"
    folder.mkdir()
    (folder / "search.py").write_text("raise SystemExit('the wrong one')")
    before = files_of(program)
    with begun(program, "demo", "--port", str(port), folder=folder, log=log) as process:
        until(lambda: any(folder.glob("media/files/*/*")), process, log)  # the sample is half loaded
    assert "The demo has stopped." in log.read_text()

    proxy = f"http://127.0.0.1:{free_port()}"
    with begun(program, "demo", "--port", str(port), folder=folder, log=log, http_proxy=proxy) as process:
        until(lambda: "The portal is open" in log.read_text(), process, log)
        assert f"http://localhost:{port}/en/demo/" in log.read_text()
        with closing(sqlite3.connect(folder / "db.sqlite3")) as database:
            (code,) = database.execute("SELECT code FROM trainings_certificate WHERE revoked_at IS NULL").fetchone()
        assert len(set(re.findall(rb"/progress/1404/plans/(\d)/", get(port, "/progress/1404/plans/")))) == 9
        papers = ["/council/meetings/1403-05/minutes.pdf", f"/certificates/{code}/certificate.pdf"]
        opened = {path: get(port, path) for path in PAGES + papers}
        style = re.search(r'href="(/static/css/site\.\w+\.css)"', opened["/"].decode())[1]

        assert [path for path in PAGES if "خوشه فناوری اطلاعات خوزستان" not in opened[path].decode()] == []
        assert [path for path in papers if not opened[path].startswith(b"%PDF-")] == []
        assert b"Vazirmatn" in get(port, style)

    assert re.findall(r".*(?:Traceback| ERROR ).*", log.read_text()) == []
    assert "already has data" not in log.read_text()
    assert {"staticfiles", ".env"} <= {path.name for path in folder.iterdir()}
    assert files_of(program) == before


def test_the_installed_demo_opens_the_database_of_an_earlier_release(program, tmp_path):
    port, log = free_port(), tmp_path / "log"
    restore_sqlite(RELEASES / "36635e1c", "sample", tmp_path).rename(tmp_path / "db.sqlite3")
    unpack(RELEASES / "36635e1c" / "sample-media.tar.gz", tmp_path)

    with begun(program, "demo", "--port", str(port), folder=tmp_path, log=log) as process:
        until(lambda: is_ready(port), process, log)
        assert [path for path in PAGES if "خوشه فناوری اطلاعات خوزستان" not in get(port, path).decode()] == []

    assert re.findall(r".*(?:Traceback| ERROR ).*", log.read_text()) == []
    assert "already has data" in log.read_text()


def test_the_installed_command_sets_up_a_portal_of_ones_own(program, tmp_path):
    """Settings that were tried, a letter and an SMS that left, an administrator, a cluster, a server."""
    folder, port = tmp_path / FOLDER, free_port()
    folder.mkdir()
    with MailServer() as mail, Provider(TAKEN) as provider:
        (folder / "own_sms.py").write_text(
            f"from post.gateways import Kavenegar\nclass Sms(Kavenegar):\n    address = {provider.url!r}\n"
        )
        words = [
            *(f"--site=localhost:{port}", "--database=sqlite"),
            *("--mail=server", "--mail-server=127.0.0.1", f"--mail-port={mail.port}", "--mail-security=none"),
            *("--mail-user=", "--mail-from=portal@example.ir", "--test-mail-to=me@example.ir"),
            *("--sms=own", "--sms-gateway=own_sms.Sms", "--sms-code-template=code", "--test-sms-to=09123456789"),
            *("--admin-name=مدیر", "--admin=admin@example.ir"),
            *("--cluster=empty", "--cluster-name=خوشه پوشاک", "--cluster-province=یزد"),
        ]
        secrets = {"SMS_KEY": "key", "ADMIN_PASSWORD": "three blue rivers"}
        done = call(program, "setup", "--no-input", "--language=en", *words, folder=folder, **secrets)

    assert done.returncode == 0, done.stdout + done.stderr
    assert [to for to, _text in mail.letters] == ["me@example.ir"]
    assert [asked[0] for asked in provider.asked[-2:]] == ["/key/verify/lookup.json", "/key/sms/send.json"]
    assert (folder / ".env").stat().st_mode & 0o777 == 0o600
    assert {"staticfiles", "media"} <= {path.name for path in folder.iterdir()}
    with begun(program, "serve", "--port", str(port), folder=folder, log=tmp_path / "log") as process:
        until(lambda: is_ready(port), process, tmp_path / "log")
        assert "خوشه پوشاک" in get(port, "/").decode()
    with begun(program, "start", folder=folder, log=tmp_path / "log") as process:
        until(lambda: is_ready(port) and any(folder.glob("backups/[!.]*")), process, tmp_path / "log")
    assert process.returncode == 0
    assert not is_ready(port)


@pytest.mark.release
def test_the_newest_allowed_libraries_work(wheel, tmp_path):
    """The package ignores the pins that every other test runs with. This one needs the package index."""
    program = install_newest(wheel, tmp_path / "installed")
    port = free_port()
    log = tmp_path / "log"
    folder = tmp_path / "office"
    open_stored_office(program, folder, port)

    with begun(program, "serve", "--port", str(port), folder=folder, log=log) as process:
        until(lambda: is_ready(port), process, log)
        clerk = HttpUser(port)
        clerk.open("/en/accounts/login/")
        clerk.submit(login="clerk@cluster.example", password="three blue rivers")
        for ending, write in WRITERS.items():
            clerk.open("/en/admin/council/seat/import/")
            clerk.submit(file=SimpleUploadedFile(f"seats.{ending}", write(seats_with_one_role(ending))))
            clerk.submit(act="write")
        pdf = PdfReader(io.BytesIO(get(port, "/en/progress/1402/state.pdf")))
        word = Document(io.BytesIO(get(port, "/en/progress/1402/state.docx")))

    with closing(sqlite3.connect(folder / "db.sqlite3")) as database:
        seats = database.execute("SELECT person FROM council_seat WHERE role = 'observer'").fetchall()
    assert {person for (person,) in seats} == {f"{name} {ending}" for name in ("Sara", "Nima") for ending in WRITERS}
    assert "2023/24" in pdf.pages[0].extract_text()
    assert "2023/24" in " ".join(paragraph.text for paragraph in word.paragraphs)
    assert re.findall(r".*(?:Traceback| ERROR ).*", log.read_text()) == []


def open_stored_office(program, folder, port):
    unpack(RELEASES / "c4d5b7cb" / "used-media.tar.gz", folder)
    restore_sqlite(RELEASES / "c4d5b7cb", "used", folder).rename(folder / "db.sqlite3")
    (folder / ".env").write_text(f"PLAIN_HTTP=1\nSECRET_KEY={token_urlsafe(64)}\nSITE_URL=http://localhost:{port}\n")
    password = "clerk = User.objects.get(); clerk.set_password('three blue rivers'); clerk.save()"
    for words in (["upgrade"], ["shell", "-c", password]):
        done = call(program, *words, folder=folder)
        assert done.returncode == 0, done.stdout + done.stderr


def seats_with_one_role(ending):
    """The second person's role is only in a merged cell."""
    rows = [
        ["Name", "Role", "Voting", "From"],
        [f"Sara {ending}", "observer", "no", "1402/02/01"],
        [f"Nima {ending}", None, "no", "1402/02/01"],
    ]
    return Page(rows, merged=["B2:B3"])


@contextmanager
def begun(program, *words, folder, log, **environment):
    """What it says goes into a file: it would wait for whoever does not read a pipe."""
    with log.open("w") as out:
        process = subprocess.Popen(
            [program, *words], cwd=folder, env=own_environment(**environment), stdout=out, stderr=out
        )
    try:
        yield process
    finally:
        process.send_signal(signal.SIGINT)
        process.wait(timeout=60)


def until(condition, process, log):
    while not condition():
        assert process.poll() is None, f"It ended by itself:\n{log.read_text()}"
        time.sleep(0.1)  # polling a process that starts: there is nothing to wait on


def get(port, path):
    with urlopen(f"http://localhost:{port}{path}", timeout=300) as answer:
        return answer.read()


def files_of(program):
    """Of the installed program, which may lie where nobody can write."""
    place = next(program.parent.parent.glob(f"lib/*/site-packages/{NAME}"))
    return {path: path.stat().st_mtime_ns for path in place.rglob("*") if path.is_file() and path.suffix != ".pyc"}

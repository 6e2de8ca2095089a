"""``make deploy-check``: start the deployment kit on this machine and test it under failures.

Prints one line per check and exits non-zero if any fails. Checks that cannot run here are reported as untried.
"""

import email
import hashlib
import http.client
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from email import policy
from pathlib import Path

from kit_machine import ADMINISTRATOR, HOST, OPERATOR, ROOT, Machine, MachineError
from kit_visitor import Answer, Visitor, pdf

sys.path.append(str(ROOT))
from tests.post.mail_server import MailServer

MB = 1024 * 1024
FRESH_FOR = 10  # seconds that a public page may be cached
KEPT = ["/", "/en/", "/council/"]  # fetched once, then left to go stale in the cache
PUBLIC = ["/members/", "/en/members/", "/market/", "/en/council/"]
EXPOSURE = 20  # tenths; systemd counts from 0 (closed) to 100, and an ordinary service has 96
SLOW = 40
CUSTOMER = "firm@customer.example"
BOTH_LANGUAGES = ["سامانه", "The portal"]


class UntriedError(Exception):
    """The check cannot run on this machine."""


def expect(what: object, otherwise: str) -> None:
    if not what:
        raise AssertionError(otherwise)


class Checks:
    """Order matters: later checks use the cached pages and queued messages of earlier ones."""

    def __init__(self, machine: Machine, mail: ExitStack) -> None:
        self.machine = machine
        self.mail = mail
        self.anybody = Visitor(machine)
        self.staff = Visitor(machine, "127.0.0.2")
        self.kept_at = 0.0

    def all(self) -> Iterator[Callable[[], None]]:
        yield from (self.units, self.tls, self.health, self.silent_mail, self.large_files, self.slow_connections)
        yield from (self.one_address, self.signing_in, self.forged_address, self.worker_killed, self.full_disk)
        yield from (self.database_away, self.web_away, self.late_letters, self.secrets_in_the_log)
        yield from (self.alert_for_the_copy, self.alert_for_the_web_process)

    def units(self) -> None:
        """systemd takes the units, and finds them well closed"""
        if not shutil.which("systemd-analyze"):
            raise UntriedError("there is no systemd-analyze")
        files = sorted((self.machine.folder / "etc/systemd/system").iterdir())
        said = subprocess.run(["systemd-analyze", "verify", *files], capture_output=True, text=True, check=False)
        ours = [line for line in said.stderr.splitlines() if "cluster-portal" in line and "user nobody" not in line]
        expect(said.returncode == 0 and not ours, said.stderr)
        for unit in (file for file in files if file.suffix == ".service"):
            closed = ["systemd-analyze", "security", "--offline=yes", f"--threshold={EXPOSURE}", "--no-pager", unit]
            said = subprocess.run(closed, capture_output=True, text=True, check=False)
            expect(said.returncode == 0, f"{unit.name}: {(said.stdout or said.stderr).strip().splitlines()[-1]}")

    def tls(self) -> None:
        """visitors are led to HTTPS, and to the portal's own name only"""
        talk = http.client.HTTPConnection("127.0.0.1", self.machine.http)
        talk.request("GET", "/council/?year=1403", headers={"Host": HOST})
        answer = talk.getresponse()
        site = f"https://{HOST}:{self.machine.https}"
        expect((answer.status, answer.headers["Location"]) == (301, f"{site}/council/?year=1403"), str(answer.headers))
        for path in KEPT:
            page = self.anybody.get(path)
            expect(page.status == 200 and page.cache == "MISS", f"{path}: {page.status} {page.cache}")
            expect(self.anybody.get(path).cache == "HIT", f"{path} was not kept")
        self.kept_at = time.monotonic()
        try:
            self.anybody.line("other.example").close()
        except ssl.SSLError:
            return
        raise AssertionError("another name was served")

    def health(self) -> None:
        """/healthz and /readyz answer the machine itself, and nothing else does by that name"""

        def asked(path: str) -> int:
            talk = http.client.HTTPConnection("127.0.0.1", self.machine.web_port)
            talk.request("GET", path, headers={"X-Forwarded-Proto": "https"})
            return talk.getresponse().status

        found = [asked(path) for path in ("/healthz", "/readyz", "/")]
        expect(found == [200, 200, 400], str(found))

    def silent_mail(self) -> None:
        """a silent mail server holds up no page"""
        with socket.create_server(("127.0.0.1", self.machine.mail)) as door:
            begun = time.monotonic()
            self.draft = self.anybody.begin_registration(CUSTOMER)
            expect(time.monotonic() - begun < 10, "the page waited for the mail server")
            door.settimeout(60)
            line, _worker = door.accept()
            while line.recv(1000):
                pass  # until the worker gives up
            line.close()
        self.letters = self.mail.enter_context(MailServer(port=self.machine.mail)).letters

    def large_files(self) -> None:
        """15 MB arrive; 21 MB are refused by the portal in words, far too much by nginx in both languages"""
        content = pdf(15 * MB)
        sent = self.send_paper(content)
        expect(sent.status == 302, f"15 MB: {sent.status}")
        expect(self.is_stored(content), "the file that arrived is not the one that was sent")
        refused = self.send_paper(pdf(21 * MB))
        expect(refused.status == 422 and "۲۰ مگابایت" in refused.text, f"21 MB: {refused.status}")
        line = self.anybody.line()
        length = 1000 * MB
        line.sendall(
            f"POST {self.draft}/documents/ HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: {length}\r\n\r\n".encode()
        )
        answer = http.client.HTTPResponse(line)
        answer.begin()
        page = answer.read().decode()
        expect(
            answer.status == 413 and "The files are too large" in page and "چیزی ذخیره نشد" in page, str(answer.status)
        )

    def send_paper(self, content: bytes) -> Answer:
        return self.anybody.upload(f"{self.draft}/documents/", "paper.pdf", content, kind="registration", go="add")

    def is_stored(self, content: bytes) -> bool:
        files = (
            path for path in self.machine.media.rglob("*") if path.is_file() and path.stat().st_size == len(content)
        )
        return hashlib.sha256(content).digest() in {hashlib.sha256(path.read_bytes()).digest() for path in files}

    def slow_connections(self) -> None:
        """40 slow connections, and everybody else is served"""
        begun = f"POST /members/register/ HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: 1000\r\n\r\ncontact="
        with ExitStack() as lines:
            for number in range(SLOW):
                line = lines.enter_context(Visitor(self.machine, "127.0.0.3").line())
                line.sendall(begun.encode() if number % 2 else b"GET /members/ HTTP/1.1\r\nHost:")
            pages = [self.anybody.get("/accounts/login/") for _page in range(5)]
        expect({page.status for page in pages} == {200}, str([page.status for page in pages]))
        slowest = max(page.seconds for page in pages)
        expect(slowest < 10, f"a page took {slowest:.0f} s")

    def one_address(self) -> None:
        """a class room behind one address is served; a flood from another is told to wait"""
        with ThreadPoolExecutor(30) as room:
            pages = list(
                room.map(lambda number: Visitor(self.machine, "127.0.0.4").get(PUBLIC[number % 4]), range(240))
            )
        expect({page.status for page in pages} == {200}, "somebody in the class room was refused")
        line = Visitor(self.machine, "127.0.0.5").line()
        answers = []
        for _request in range(900):
            line.sendall(f"HEAD /members/ HTTP/1.1\r\nHost: {HOST}\r\n\r\n".encode())
            answer = http.client.HTTPResponse(line, method="HEAD")
            answer.begin()
            answers.append((answer.status, answer.headers["Retry-After"]))
        expect(set(answers) == {(200, None), (429, "5")}, str(set(answers)))

    def signing_in(self) -> None:
        """a page of who is signed in never comes out of the cache, nor goes into it"""
        entered = self.staff.sign_in()
        expect(entered.status == 302 and "sessionid" in self.staff.cookies, f"signing in: {entered.status}")
        for path in [*PUBLIC, "/accounts/", "/admin/"]:
            own = self.staff.get(path)
            expect(own.status == 200 and not own.cache, f"{path} for staff: {own.status} {own.cache}")
            public = self.anybody.get(path)
            expect(public.status in (200, 302), f"{path} for anybody: {public.status}")
            expect(ADMINISTRATOR not in public.text, f"{path} shows anybody who is signed in")
            expect("sessionid" not in str(public.headers), f"{path} hands on a session")
        expect(ADMINISTRATOR in self.staff.get("/accounts/").text, "the private page does not say whose it is")
        expect(self.anybody.get("/accounts/").status == 302, "the private page is open to anybody")
        expect(self.anybody.get("/accounts/login/").cache != "HIT", "the page for signing in was kept")

    def forged_address(self) -> None:
        """a visitor-written X-Forwarded-For is not believed"""
        forger = Visitor(self.machine, "127.0.0.6")
        forger.sign_in(X_Forwarded_For="192.0.2.99", Forwarded="for=192.0.2.99")
        page = forger.get("/accounts/sessions/").text
        expect("127.0.0.6" in page and "192.0.2.99" not in page, "the list of sessions names the forged address")

    def worker_killed(self) -> None:
        """a killed worker is followed by another"""
        children = Path(f"/proc/{self.machine.worker.pid}/task/{self.machine.worker.pid}/children")
        (before,) = children.read_text().split()
        subprocess.run(["kill", "-KILL", before], check=True)
        self.within(20, lambda: children.read_text().split() not in ([], [before]), "nobody took over")

    def full_disk(self) -> None:
        """on a full disk an upload is refused in words, and the next one arrives when there is room"""
        if not self.machine.has_small_disk:
            raise UntriedError("no small disk can be mounted here: that takes root and a machine that lets it")
        filler = self.machine.media / "filler"
        with filler.open("wb") as file:
            file.truncate(0)
            while shutil.disk_usage(self.machine.media).free > MB:
                file.write(bytes(MB // 2))
                file.flush()
        content = pdf(5 * MB)
        refused = self.send_paper(content)
        expect(refused.status == 422 and "فضای کافی" in refused.text, f"a full disk: {refused.status}")
        filler.unlink()
        expect(self.send_paper(content).status == 302 and self.is_stored(content), "nothing arrives after that")

    def database_away(self) -> None:
        """without the database: public pages from the copy, 503 for the rest, well again within 10 s"""
        time.sleep(max(0.0, self.kept_at + FRESH_FOR + 1 - time.monotonic()))
        self.machine.stop(self.machine.database, signal.SIGQUIT)
        try:
            for visitor in (self.anybody, self.staff):
                pages = [visitor.get(path) for path in KEPT]
                expect(
                    {(page.status, page.cache) for page in pages} == {(200, "STALE")}, str([p.status for p in pages])
                )
                expect(all(ADMINISTRATOR not in page.text for page in pages), "a copy names who was signed in")
            for page in (
                self.anybody.get("/accounts/login/"),
                self.staff.get("/accounts/"),
                self.anybody.post("/accounts/login/"),
            ):
                expect((page.status, page.headers["Retry-After"]) == (503, "5"), f"{page.status} {page.headers}")
                expect(all(words in page.text for words in BOTH_LANGUAGES), "the page lacks a language")
        finally:
            self.machine.start_database()
        self.within(10, lambda: self.anybody.get("/accounts/login/").status == 200, "not well again")

    def web_away(self) -> None:
        """while the portal is stopped: public pages from the copy, a page in both languages for the rest"""
        self.machine.stop(self.machine.web)
        try:
            self.anybody.get(f"{self.draft}/documents/")  # nginx must not log this secret URL
            pages = [visitor.get("/") for visitor in (self.anybody, self.staff)]
            expect({page.status for page in pages} == {200}, str([page.status for page in pages]))
            for page in (
                self.anybody.get("/accounts/login/"),
                self.staff.get("/accounts/"),
                self.anybody.post("/accounts/login/"),
            ):
                expect((page.status, page.headers["Retry-After"]) == (503, "5"), f"{page.status} {page.headers}")
                expect(all(words in page.text for words in BOTH_LANGUAGES), "the page lacks a language")
            (sheet,) = re.findall(r'rel="stylesheet" href="([^"]+)"', page.text)
            expect(self.anybody.get(sheet).status == 200, "the page has no style")
            program = self.anybody.get("/api/v1/none")
            expect((program.status, program.headers["Content-Type"]) == (503, "application/json"), str(program.headers))
        finally:
            self.machine.start_web()
        self.within(10, lambda: self.anybody.get("/accounts/login/").status == 200, "not well again")

    def late_letters(self) -> None:
        """what the silent mail server did not take arrives when it speaks again"""
        self.within(180, lambda: CUSTOMER in dict(self.letters), "no letter came")

    def secrets_in_the_log(self) -> None:
        """the logs of nginx hold no signed link"""
        log = "".join(path.read_text() for path in (self.machine.folder / "var/log/nginx").iterdir())
        expect("/members/register/..." in log, "the log lacks the registration")
        expect(self.draft.rsplit("/", 1)[1] not in log, "the link of a draft stands in the log")

    def alert_for_the_copy(self) -> None:
        """without its second folder the nightly job still runs every check, and the monitor sends an alert"""
        shutil.rmtree(self.machine.folder / "copy")
        expect(self.machine.unit("backup").wait(300) == 1, "the nightly job did not fail")
        expect("verify_editions: " in self.machine.log("backup"), "the checks did not run")
        self.within(120, lambda: self.is_alerted("BACKUP_COPY"), "no alert came")

    def alert_for_the_web_process(self) -> None:
        """when the web process is dead behind a living nginx, the monitor sends an alert"""
        # The alert names systemctl only where the units are in /etc, and here they are in a temporary folder.
        advice = "سرویس وب را دوباره راه‌اندازی و لاگ آن را بررسی کنید"
        expect(not self.is_alerted(advice), "the alert came while all was well")
        self.machine.stop(self.machine.web)
        try:
            self.within(180, lambda: self.is_alerted(advice), "no alert came")
        finally:
            self.machine.start_web()

    def is_alerted(self, words: str) -> bool:
        """Run the monitor once; whether the operator has had an email with these words."""
        self.machine.unit("watch").wait(120)
        texts = [text.encode() for to, text in self.letters if to == OPERATOR]
        mails = [email.message_from_bytes(text, policy=policy.default) for text in texts]
        return any(words in mail.get_content() for mail in mails)

    def within(self, seconds: float, done: Callable[[], object], otherwise: str) -> None:
        end = time.monotonic() + seconds
        while not done():
            expect(time.monotonic() < end, f"{otherwise} after {seconds:.0f} s")
            time.sleep(0.2)


def move_to_a_room_of_its_own() -> None:
    """Re-execute in a private mount namespace, so that mounts vanish however the process ends."""
    room = ["unshare", "--mount"]
    if os.geteuid() or "IN_A_ROOM" in os.environ or not shutil.which(room[0]):
        return
    if subprocess.run([*room, "true"], capture_output=True, check=False).returncode == 0:
        os.execvpe(room[0], [*room, sys.executable, *sys.argv], os.environ | {"IN_A_ROOM": "1"})  # noqa: S606


def main() -> int:
    move_to_a_room_of_its_own()
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, _frame: sys.exit(128 + number))
    failed = 0
    with tempfile.TemporaryDirectory(prefix="portal-kit-", ignore_cleanup_errors=True) as folder, ExitStack() as mail:
        print("The kit starts in a folder of its own; that takes a minute or two.", flush=True)
        with Machine(Path(folder)) as machine:
            for check in Checks(machine, mail).all():
                failed += not said(check)
    return 1 if failed else 0


def said(check: Callable[[], None]) -> bool:
    """Run a check, print its result and return whether it passed."""
    begun = time.monotonic()
    words = " ".join((check.__doc__ or "").split())
    try:
        check()
    except UntriedError as reason:
        print(f"untried  {words}: {reason}", flush=True)
    except (
        AssertionError,
        ValueError,
        OSError,
        http.client.HTTPException,
        subprocess.SubprocessError,
        MachineError,
    ) as fault:
        print(f"FAILED   {words}: {fault or type(fault).__name__}", flush=True)
        return False
    else:
        print(f"ok       {words} ({time.monotonic() - begun:.1f} s)", flush=True)
    return True


if __name__ == "__main__":
    try:
        sys.exit(main())
    except MachineError as error:
        sys.exit(f"The kit did not start: {error}")
    except KeyboardInterrupt:
        sys.exit(130)

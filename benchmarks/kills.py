"""Writers and their database killed in the middle of their work: what was acknowledged, and what of it is lost.

Run as ``python -m benchmarks.kills``: 200 times ``kill -9`` on SQLite, and as many on a PostgreSQL of its own, as
Debian ships it. Each transaction stores a file and writes an audit entry, and is acknowledged once it is committed,
as a page would be answered. On PostgreSQL the server's own process is killed too, so that it recovers each time.
Processes die here, not the machine: what a disk forgets without power is not measured. Promised: nothing acknowledged
is lost, and nothing is partly written. ``KILLS=20`` asks for fewer.
"""

import io
import logging
import os
import random
import signal
import subprocess
import sys
import time
from itertools import count

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"
KILLS = int(os.environ.get("KILLS", "200"))
LONGEST = 0.3  # seconds that a writer lives after its first acknowledgement


def main():
    if os.environ.get("DATABASE_URL"):
        sys.exit(measure())
    from tests.support.debian_postgres import DebianPostgres

    faults = measure()
    with DebianPostgres() as server:
        faults += subprocess.call([sys.executable, "-m", __spec__.name], env=os.environ | {"DATABASE_URL": server.url})
    sys.exit(bool(faults))


def measure():
    """Prints one line; gives whether anything was lost."""
    import django

    django.setup()
    logging.getLogger("psycopg.pool").setLevel(logging.ERROR)  # it says of each kill that the server is away
    from django.core.management import call_command
    from django.db import connection

    call_command("migrate", "filing", verbosity=0)
    acknowledged = []
    for _number in range(KILLS):
        connection.close()
        getattr(connection, "close_pool", connection.close)()
        acknowledged += killed_writer()
    wait_for_recovery(connection)
    lost, halves, rows = compare(acknowledged)
    print(
        f"{connection.vendor}: {KILLS} kills, {len(acknowledged)} transactions acknowledged, {lost} lost, "
        f"{rows} found, {halves} by half"
    )
    return int(bool(lost or halves or not acknowledged))


def killed_writer():
    """The keys that a writer acknowledged before it was killed at a random moment."""
    out, into = os.pipe()
    writer = os.fork()
    if not writer:
        write_for_ever(into)
    os.close(into)
    with os.fdopen(out) as said:
        server = int(said.readline())
        first = said.readline().strip()
        time.sleep(random.uniform(0, LONGEST))  # noqa: S311  (no secret)
        for process in filter(None, (server, writer)):
            os.kill(process, signal.SIGKILL)
        os.waitpid(writer, 0)
        return [first, *said.read().split()]


def write_for_ever(into):
    from django.db import connection, transaction

    from filing.made import keep_made
    from filing.services import record_change

    wait_for_recovery(connection)
    server = connection.connection.info.backend_pid if connection.vendor == "postgresql" else 0
    os.write(into, f"{server}\n".encode())
    for number in count():
        with transaction.atomic():
            text = f"{os.getpid()} {number} ".encode() * 500
            file = keep_made(io.BytesIO(text), name="kept.txt", content_type="text/plain")
            file.key = file.pk
            record_change(file, by=None, old="", new="kept")
        os.write(into, f"{file.pk}\n".encode())


def wait_for_recovery(connection):
    """A server that lost a process takes nobody in until it has read its log."""
    from django.db import OperationalError

    end = time.monotonic() + 60
    while True:
        try:
            connection.ensure_connection()
            connection.cursor().execute("SELECT 1")
            return
        except OperationalError:
            connection.close()
            if time.monotonic() > end:
                raise
            time.sleep(0.05)


def compare(acknowledged):
    """Count the files: acknowledged but lost, partly written, and stored in all."""
    from django.core.files.storage import default_storage

    from filing.content import sha256_of
    from filing.models import StateChange, StoredFile

    files = {str(row.pk): row for row in StoredFile.objects.all()}
    lines = set(StateChange.objects.filter(new="kept").values_list("object_key", flat=True))

    def is_whole(row):
        return default_storage.exists(row.path) and sha256_of(row.path) == row.sha256

    halves = set(files) ^ lines | {key for key, row in files.items() if not is_whole(row)}
    return len(set(acknowledged) - set(files)), len(halves), len(files)


if __name__ == "__main__":
    main()

"""The child process of a ``Portal``: one JSON line in for each call, and one out."""

import gc
import json
import os
import resource
import sys
import time
from collections.abc import Callable
from contextlib import redirect_stdout
from http import HTTPStatus
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

import django

django.setup()

from django.core.management import call_command
from django.db import connection, transaction
from django.test import Client

from accounts.models import User
from benchmarks.sweep import data
from benchmarks.sweep.commands import COMMANDS
from benchmarks.sweep.pages import Crawl
from benchmarks.sweep.tasks import Cost, Task
from benchmarks.sweep.writes import WRITES, filled_request
from core.cache.data_version import data_version
from council.models import Cluster
from tests.support.addresses import named_addresses

SAMPLE_ROLES = ["facilitator", "supervisor", "staff", "admin", "council", "firm", "buyer"]
ACCOUNTS = {"clerk": data.CLERK} | {role: f"{role}@sample.example" for role in SAMPLE_ROLES}
SENDERS = IPv4Network("198.18.0.0/15").hosts()  # one for each request, so that no rate limit is reached


class Worker:
    def __init__(self) -> None:
        self.clients = {"visitor": Client(SERVER_NAME="localhost")}

    def migrate(self) -> None:
        call_command("prepare_database", verbosity=0)
        call_command("apply_roles", verbosity=0)

    def build(self, name: str, times: int) -> None:
        self.migrate()
        {"demo": data.build_demo, "office": data.build_office, "large": lambda: data.enlarge_demo(times)}[name]()
        data.settle()

    def move(self, url: str) -> None:
        self.migrate()
        call_command("move_to_postgresql", url)

    def start(self) -> None:
        self.migrate()
        data.run_scheduled_jobs()
        for role, email in ACCOUNTS.items():
            if user := User.objects.filter(email=email).first():
                self.clients[role] = Client(SERVER_NAME="localhost")
                self.clients[role].force_login(user)

    def views(self) -> list[str]:
        return list(named_addresses())

    def crawl(self) -> dict[str, list[Any]]:
        crawl = Crawl()
        for role, client in self.clients.items():
            crawl.visit(role, client)
        return {"pages": crawl.pages, "missed": crawl.missed()}

    def tasks(self, pages: list[list[str]]) -> list[Task]:
        """The pages, then what changes the data."""
        reads = [Task(*page) for page in pages]
        writes = [page._replace(group="write") for page in reads if page.name in WRITES]
        return [*reads, *writes, *(Task("command", name) for name in COMMANDS)]

    def run(self, fields: list[str], is_cached: bool) -> Cost | None:
        """None if the role cannot open the page, or the write stores nothing."""
        task = Task(*fields)
        if not is_cached:
            Cluster.objects.update(name_en=f"Cluster {time.monotonic()}")  # any write empties the caches
        if task.group == "command":
            return measure(COMMANDS[task.name])[0]
        client = self.clients.get(task.role)
        if client is None:
            return None
        client.defaults["REMOTE_ADDR"] = str(next(SENDERS))
        if task.group == "write":
            return measure_write(client, task)
        cost, status = measure(lambda: download(client, task.url))
        return cost if status == HTTPStatus.OK else None


def download(client: Client, url: str) -> int:
    response = client.get(url)
    response.getvalue()  # a streamed file is only made while it is read
    return response.status_code


def measure_write(client: Client, task: Task) -> Cost | None:
    """It is rolled back, so that every round finds the same form."""
    with transaction.atomic():
        request = filled_request(client, task)
        before = data_version()
        cost, response = measure(lambda: request and client.post(*request))
        is_stored = data_version() != before and response.status_code < HTTPStatus.BAD_REQUEST
        transaction.set_rollback(True)
    client.cookies.pop("messages", None)
    return cost if is_stored else None


def measure(work: Callable[[], Any]) -> tuple[Cost, Any]:
    queries = []

    def count(execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        queries.append(sql)
        return execute(sql, *arguments)

    gc.collect()  # no run pays for the garbage of others
    gc.freeze()  # as the web server does after its warm-up
    with connection.execute_wrapper(count):
        started = processor_time()
        result = work()
        seconds = processor_time() - started
    return Cost(seconds * 1000, len(queries)), result


def processor_time() -> float:
    """Of this process, its children and its session on a local PostgreSQL."""
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    seconds = time.process_time() + children.ru_utime + children.ru_stime
    if connection.vendor == "postgresql":
        connection.ensure_connection()
        session = Path(f"/proc/{connection.connection.info.backend_pid}/schedstat")
        seconds += int(session.read_text().split()[0]) / 1e9
    return seconds


def serve() -> None:
    worker = Worker()
    answers = sys.stdout
    with Path(os.devnull).open("w") as nowhere, redirect_stdout(nowhere):  # commands and the demo's messages print
        for line in sys.stdin:
            function, arguments = json.loads(line)
            print(json.dumps(getattr(worker, function)(*arguments)), file=answers, flush=True)
    connection.close()


if __name__ == "__main__":
    serve()

"""Seventy people of one network send a form at the same moment, to a real ``cluster-portal start``.

Run as ``python -m benchmarks.crowd``, on a database of its own. It fails if a first attempt is refused, or if a rate
limit lets more or fewer through than it allows.
"""

import http.client
import os
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from urllib.parse import urlencode

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command
from django.db import connection
from django.urls import reverse

from benchmarks.served import HOST, Server
from benchmarks.started import started
from tests.support import build
from tests.trainings import build_trainings

PEOPLE = 70
FOR_ONE_ADDRESS = 3
TOKEN = "a" * 32
HEADERS = {"Cookie": f"csrftoken={TOKEN}", "Content-Type": "application/x-www-form-urlencoded"}


def main() -> None:
    call_command("prepare_database", verbosity=0)
    build.cluster()
    enrol = reverse("trainings:enrol", args=[build_trainings.course(seats=PEOPLE).slug])
    connection.close()
    addresses = [f"person{number}@bench.example" for number in range(PEOPLE)]
    enrolments = [{"full_name": "Learner", "contact": address} for address in addresses]
    repeated = [{"full_name": f"Learner {number}", "contact": "one@bench.example"} for number in range(PEOPLE)]
    cases = {
        "enrolling": (enrol, enrolments, PEOPLE),
        "a sign-in code": (reverse("account_request_login_code"), [{"login": one} for one in addresses], PEOPLE),
        "a new password": (reverse("account_reset_password"), [{"email": one} for one in addresses], PEOPLE),
        "enrolling with one address": (enrol, repeated, FOR_ONE_ADDRESS),
    }
    wrong = []
    with started("start", DEMO="1", LOG_LEVEL="ERROR") as portal:  # the demo needs no mail server
        for name, (url, forms, allowed) in cases.items():
            began = time.monotonic()
            accepted = post_at_once(portal, url, forms).count(HTTPStatus.FOUND)
            print(f"{name}: {accepted} of {PEOPLE} accepted in {time.monotonic() - began:.1f} s", flush=True)
            if accepted != allowed:
                wrong.append(name)
    if wrong:
        sys.exit(f"Wrong: {', '.join(wrong)}.")


def post_at_once(portal: Server, url: str, forms: list[dict[str, str]]) -> list[int]:
    """Return the statuses."""
    together = threading.Barrier(len(forms))

    def post(form: dict[str, str]) -> int:
        talk = http.client.HTTPConnection(HOST, portal.port, timeout=60)
        together.wait()
        try:
            talk.request("POST", url, urlencode(form | {"csrfmiddlewaretoken": TOKEN}), HEADERS)
            return talk.getresponse().status
        finally:
            talk.close()

    with ThreadPoolExecutor(len(forms)) as crowd:
        return list(crowd.map(post, forms))


if __name__ == "__main__":
    main()

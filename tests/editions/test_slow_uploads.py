"""A real web server goes on answering while strangers send slow workbooks."""

import time
from concurrent.futures import ThreadPoolExecutor, as_completed
from itertools import islice

import psutil
import pytest

from spreadsheets.reading.trial import CHILD
from tests.editions import build_editions
from tests.support.costly_files import slow_workbook
from tests.support.live import LivePortal
from tests.support.processes import is_alive

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]
UPLOADS = 10
WAITRESS = ("-c", "from cluster_portal.threaded_server import serve; serve()")


@pytest.fixture(params=["gunicorn", "waitress"])
def portal(request, tmp_path, media):
    """Each has fewer threads than there are uploads."""
    made = LivePortal(tmp_path, processes=3, MEDIA_ROOT=str(media))
    if request.param == "waitress":
        made.arguments = WAITRESS
        made.environment |= {"BIND": f"127.0.0.1:{made.port}", "WEB_THREADS": "8", "DATABASE_POOL": "8"}
    build_editions.publish(build_editions.frozen())
    yield made.start()
    made.stop()


def wait_for_trial(portal):
    while True:
        for child in psutil.Process(portal.process.pid).children(recursive=True):
            if CHILD in (child.as_dict(["cmdline"])["cmdline"] or []):
                return child
        time.sleep(0.01)  # polling another process: there is nothing to wait on


def test_health_is_answered_during_slow_uploads(portal):
    upload = ("/en/progress/check/", "a.xlsx", slow_workbook())

    with ThreadPoolExecutor(UPLOADS) as pool:
        sent = [pool.submit(portal.session().upload, *upload) for _ in range(UPLOADS)]
        trial = wait_for_trial(portal)
        trial.suspend()  # it now lasts as long as a trial may
        first_answers = [answer.result() for answer in islice(as_completed(sent), UPLOADS - 1)]
        health = portal.session().get("/healthz")
        assert is_alive(trial.pid)
        trial.kill()

    assert health.status == 200
    assert [answer.status for answer in first_answers] == [429] * (UPLOADS - 1)

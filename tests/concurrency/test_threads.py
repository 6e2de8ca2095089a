"""The portal without a proxy, as the demo serves it: threads instead of a process for each connection."""

import socket
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.live import LivePortal
from tests.test_demo import DEPLOY

pytestmark = [pytest.mark.race, pytest.mark.engines, pytest.mark.django_db(transaction=True)]
PAGES = ["/", "/en/", "/trainings/", "/en/trainings/", "/accounts/login/", "/en/accounts/login/"]


@pytest.fixture(scope="module")
def threaded(django_db_setup, tmp_path_factory):
    """One process with as many threads as each one of the demo has."""
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(DEPLOY)
        import demo  # noqa: PLC0415  (it is a script beside the rooms, not one of them)

        patch.setenv("WEB_THREADS", str(demo.THREADS))
        patch.setenv("DATABASE_POOL", str(demo.THREADS))
        portal = LivePortal(tmp_path_factory.mktemp("portal"), processes=1)
        yield portal.start()
    portal.stop()


def test_a_browser_that_keeps_idle_connections_open_gets_its_page(threaded):
    idle = [socket.create_connection(("127.0.0.1", threaded.port)) for _number in range(6)]

    assert threaded.session().get("/").status == 200
    for line in idle:
        line.close()


def test_pages_of_two_languages_at_once_do_not_mix(threaded):
    """What belongs to a request (language, connection, user) is its thread's own."""

    def language(path):
        answer = threaded.session().get(path)
        return answer.status, 'lang="en"' in answer.text.partition("<head>")[0]

    asked = PAGES * 8
    with ThreadPoolExecutor(8) as crowd:
        met = list(crowd.map(language, asked))

    assert met == [(200, path.startswith("/en/")) for path in asked]

"""A real web server goes on answering while strangers send slow workbooks."""

from concurrent.futures import ThreadPoolExecutor, as_completed

import pytest

from tests.editions import build_editions
from tests.support.costly_files import slow_workbook
from tests.support.live import LivePortal

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]
UPLOADS = 10
WAITRESS = ("-c", "from cluster_portal.threaded_server import serve; serve()")


@pytest.fixture(params=["gunicorn", "waitress"])
def portal(request, tmp_path, media):
    """Each has fewer threads than there are uploads."""
    made = LivePortal(tmp_path, processes=3, MEDIA_ROOT=str(media))
    if request.param == "waitress":
        made.arguments = WAITRESS
        made.environment |= {"BIND": f"127.0.0.1:{made.port}", "WEB_THREADS": "8"}
    build_editions.publish(build_editions.frozen())
    yield made.start()
    made.stop()


def test_health_is_answered_during_slow_uploads(portal):
    content = slow_workbook()

    with ThreadPoolExecutor(UPLOADS) as pool:
        uploads = [
            pool.submit(portal.session().upload, "/en/progress/check/", "a.xlsx", content) for _ in range(UPLOADS)
        ]
        answers = (upload.result() for upload in as_completed(uploads))
        turned_away = next(answer for answer in answers if answer.status == 429)
        health = portal.session().get("/healthz")
        is_trial_running = not all(upload.done() for upload in uploads)

    assert health.status == 200
    assert is_trial_running
    assert "Try again in a minute." in turned_away.text
    assert {upload.result().status for upload in uploads} <= {200, 429}

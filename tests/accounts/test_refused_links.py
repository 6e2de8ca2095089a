"""A download or a link that a rate limit refuses names the limit and the wait, and mentions no form."""

import pytest
from django.contrib.auth.models import AnonymousUser
from lxml import html

from accounts.domain.waits import note_wait
from accounts.views.guards.throttle import too_many
from editions.views import interim
from editions.views.public import checking
from ideas.views import throttle as ideas
from members.views.registration import throttle as members
from tests.support import build
from trainings.views import throttle as trainings

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("stopped_clock")]
CODES = "At most 2 incorrect codes can be entered from one network in 10 minutes."
REFUSED = {
    "/progress/summary.pdf": (
        interim.throttle,
        "make",
        "At most 2 reports can be downloaded from one network in 10 minutes.",
    ),
    "/progress/check/?sha256=x": (
        checking.may.__self__,
        "check",
        "At most 2 files or checksums can be checked from one network in 10 minutes.",
    ),
    "/certificates/AAAA/certificate.pdf": (trainings.may.__self__, "certificate", CODES),
    "/ideas/track/AAAA-AAAA-AAAA-AAAA/": (ideas.may.__self__, "guess", CODES),
    "/members/register/track/AAAA-AAAA-AAAA/": (members.may.__self__, "guess", CODES),
}


def main_text(response):
    return " ".join(html.fromstring(response.text).find(".//main").text_content().split())


@pytest.fixture(params=REFUSED)
def url(request, rf, monkeypatch):
    """An address whose limit is used up."""
    build.cluster()
    throttle, action, _text = REFUSED[request.param]
    monkeypatch.setitem(throttle.rates, action, "2/10m/ip")
    for _time in range(2):
        throttle.may(rf.get("/"), action)
    return request.param


def test_limit_and_wait_are_named(client, url):
    response = client.get(f"/en{url}")

    assert response.status_code == 429
    assert response.headers["Retry-After"] == "600"
    assert main_text(response) == f"Too many requests {REFUSED[url][2]} Try again in 10 minutes. Try again"


def test_persian_page(client, url):
    text = main_text(client.get(url))

    assert "در هر ۱۰ دقیقه حداکثر ۲ " in text
    assert "۱۰ دقیقه دیگر" in text
    assert "فرم" not in text


@pytest.mark.usefixtures("english")
@pytest.mark.parametrize(("method", "mentions_form"), [("get", False), ("head", False), ("post", True)])
def test_other_limits_mention_only_a_posted_form(rf, method, mentions_form):
    request = getattr(rf, method)("/")
    request.user = AnonymousUser()
    note_wait(request, 20)

    text = main_text(too_many(request))

    assert "Try again in 20 seconds." in text
    assert ("form" in text) == mentions_form

"""A form that is sent twice acts once, and the second response is the first one again."""

import pytest
from django.contrib import messages
from django.core.cache import cache
from django.http import HttpResponse, HttpResponseRedirect
from django.middleware.csrf import get_token
from django.test import Client
from django.urls import path

from cluster_portal import urls
from filing import resubmission

pytestmark = [pytest.mark.urls(__name__), pytest.mark.usefixtures("stopped_clock")]  # some replays last only seconds
answers = []


def answer(request):
    if request.method == "GET":
        return HttpResponse(get_token(request))
    text = request.POST["answer"]
    answers.append(text)
    if text == "invalid":
        return HttpResponse(status=422)
    if text == "refused":
        messages.error(request, "Not now.")
    if text == "session":
        request.session["started"] = True
    return HttpResponseRedirect(f"/saved/{len(answers)}/")


urlpatterns = [path("answer/", answer), *urls.urlpatterns]


@pytest.fixture(autouse=True)
def no_answers(db):
    answers.clear()


def open_form(client=None, **headers):
    """Render the form once; the result sends it."""
    client = client or Client(enforce_csrf_checks=True)
    token = client.get("/answer/").text
    return lambda text: client.post("/answer/", {"csrfmiddlewaretoken": token, "answer": text}, headers=headers)


def test_a_repeat_gets_the_first_redirect():
    send = open_form()

    assert [send("yes")["Location"] for _click in range(3)] == ["/saved/1/"] * 3
    assert answers == ["yes"]


def test_a_repeat_gets_the_session_that_the_first_response_started():
    send = open_form()

    first, second = send("session"), send("session")

    assert second.cookies["sessionid"].value == first.cookies["sessionid"].value
    assert answers == ["session"]


def test_the_same_values_from_a_new_page_or_another_browser_are_a_new_submission(client):
    open_form(client)("yes")
    open_form(client)("yes")
    open_form()("yes")

    assert answers == ["yes"] * 3


def test_an_answer_can_be_changed_and_changed_back():
    send = open_form()

    for text in ("yes", "no", "yes", "invalid", "yes"):
        send(text)

    assert answers == ["yes", "no", "yes", "invalid", "yes"]


def test_a_form_that_came_back_is_checked_again():
    send = open_form()

    assert [send("invalid").status_code for _click in range(2)] == [422, 422]
    assert answers == ["invalid"] * 2


def test_refusals_and_sessions_are_replayed_only_briefly(monkeypatch):
    monkeypatch.setattr(resubmission, "SHORT_REPLAY_SECONDS", 0)
    send = open_form()

    for text in ("yes", "yes", "session", "session", "refused", "refused"):
        send(text)

    assert answers == ["yes", "session", "session", "refused", "refused"]


def test_posts_of_scripts_are_left_alone():
    send = open_form(**{"Sec-Fetch-Mode": "cors"})

    send("yes")
    send("yes")

    assert answers == ["yes"] * 2


def test_a_cache_that_takes_no_writes_holds_up_no_form(monkeypatch):
    monkeypatch.setattr(cache, "add", lambda *_args: False)

    assert open_form()("yes").status_code == 302


def test_a_repeat_waits_for_the_first_request_and_gets_its_response(client, rf, monkeypatch):
    data = {"csrfmiddlewaretoken": client.get("/answer/").text, "answer": "yes"}
    rf.cookies = client.cookies
    request = rf.post("/answer/", data)
    first = resubmission.submission_of(request)
    first.lock()

    def finish_the_first(_seconds):
        first.remember(request, HttpResponseRedirect("/saved/first/"))
        cache.delete(first.lock_key)

    monkeypatch.setattr(resubmission.time, "sleep", finish_the_first)

    assert client.post("/answer/", data)["Location"] == "/saved/first/"
    assert answers == []

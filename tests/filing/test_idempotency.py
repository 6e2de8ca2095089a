"""The transactional guard against repeated forms, and its released names."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict

from filing.idempotency import claim_post
from market.services import once


def test_only_the_same_person_form_address_and_content_make_a_repeat(rf, staff, facilitator):
    def is_first(path="/a/", user=staff, upload=b"one", **data):
        request = rf.post(path, {"csrfmiddlewaretoken": "1", "file": SimpleUploadedFile("f", upload)} | data)
        request.user = user
        return claim_post(request, "test").is_first

    posts = [{}, {"path": "/b/"}, {"user": facilitator}, {"upload": b"two"}, {"csrfmiddlewaretoken": "2"}, {"x": "1"}]

    assert [is_first(**post) for post in posts * 2] == [True] * 6 + [False] * 6
    assert [is_first(sent_once="key", csrfmiddlewaretoken=token) for token in "12"] == [True, False]


def test_the_released_names_tell_a_repeat_from_other_content(staff):
    def send(query):
        return once.claim_page(action="test", by=staff, key=["page"], data=QueryDict(query), files={})

    once.set_result(send("text=a")[0], "1404/7")

    assert [send(query)[1:] for query in ("text=a", "text=b")] == [(False, True), (False, False)]
    assert once.result_of(send("text=a")[0]) == "1404/7"

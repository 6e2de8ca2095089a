"""Stored English texts keep their released wording, and pages show them in the current one."""

import pytest
from django.contrib.auth.models import Permission
from django.utils import translation

from accounts.forms import permission_words
from post.gateways.responses import EMPTY, SENTENCES, in_words_of_the_reader
from post.models import SetAside
from post.stored_texts import ERROR_LABELS, JOB_LABELS
from post.tasks import clock, leases
from tests.support import build


@pytest.mark.django_db
def test_a_failed_job_is_listed_under_its_label(client):
    SetAside.objects.create(job="seal the book of changes", problem="The worker ended while it did this.")
    client.force_login(build.user(is_staff=True, is_superuser=True))

    page = client.get("/en/admin/post/setaside/").content.decode()

    assert ">compute audit checksums<" in page
    assert ">The background worker stopped during this job.<" in page


def test_labels_belong_to_texts_that_are_still_stored():
    assert JOB_LABELS.keys() <= {*clock.jobs(), leases.JOB}
    of_sms = {text for text in ERROR_LABELS if "SMS" in text}
    assert of_sms
    assert of_sms <= set(SENTENCES)


def test_a_stored_gateway_error_is_shown_with_its_label():
    with translation.override("en"):
        assert (
            in_words_of_the_reader(f"AccountClosed: {EMPTY} (418)") == "The SMS account has no credit. Top it up. (418)"
        )


@pytest.mark.django_db
def test_a_permission_stored_under_an_earlier_name_is_still_translated():
    permission = Permission.objects.get(codename="score_idea")
    expected = permission_words(permission)
    permission.name = "an earlier name"

    assert permission_words(permission) == expected
    assert not expected.isascii()

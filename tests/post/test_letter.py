"""The shared message builder."""

from types import SimpleNamespace

import pytest
from django.utils import translation
from django.utils.translation import gettext_lazy

from core import cluster_settings
from council.domain.addresses import absolute_lazy
from post.services import letter

READER = SimpleNamespace(address="reader@example.org", language="en", name="Reader", user=None)


@pytest.fixture(autouse=True)
def persian_request():
    with translation.override("fa"), cluster_settings.read_from(lambda: SimpleNamespace(signature="The office")):
        yield


def write(context, **options):
    return letter(READER, "market/email/buyer_declined", context, key="key", **options)


def test_uses_the_recipients_language():
    url = absolute_lazy("council:contact")
    made = write(
        {"url": url, "need": translation.get_language}, subject=gettext_lazy("New tender: %(need)s"), stop_url=url
    )
    assert made.language == "en"
    assert made.subject == "New tender: en"
    assert "/en/" in made.stop_url
    assert made.stop_url in made.body


def test_given_language_wins():
    assert write({}, subject="", language="fa").language == "fa"


def test_typed_subject_stays_text():
    assert write({}, subject="50% for %(person)s").subject == "50% for %(person)s"


def test_cluster_signs():
    assert write({}, subject="").body.endswith("The office")

"""Rows hold these digests, so they must not follow Django's default algorithm. The values are those of 0.14.0."""

import pytest

from post.health import failed_recipients
from post.models import ChannelState, Message
from post.tasks.failed_jobs import name_of_message


@pytest.fixture
def message(settings):
    settings.SECRET_KEY = "an-earlier-key-of-this-portal"
    return Message(channel="mail", to="a@example.org", key="code/1", attempts=1, kind_name="")


def test_failed_recipient_keeps_its_digest(message):
    assert failed_recipients(ChannelState(), message) == ["5b2efd002bd0"]


def test_private_message_keeps_its_name(message):
    assert name_of_message(message) == "message/7b2c39762dee"

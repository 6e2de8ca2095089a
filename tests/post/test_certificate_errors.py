"""A TLS certificate that cannot be verified is named as the cause, and Windows gets further roots."""

import os
import ssl

import certifi
import pytest

from core import system
from ops.monitoring.webhooks import call
from post.gateways.responses import UNTRUSTED, Busy, own_sentence
from post.gateways.transport import ask
from tests.post.provider import Provider
from tests.support import tls


@pytest.fixture
def untrusted_url(tmp_path):
    pair = tls.issue()
    tls.write_pair(tmp_path, pair.pem(), pair.key())
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "fullchain.pem", tmp_path / "privkey.pem")
    provider = Provider((200, {}))
    provider.socket = context.wrap_socket(provider.socket, server_side=True)
    with provider:
        yield provider.url.replace("http:", "https:")


def test_provider_is_not_blamed(untrusted_url):
    with pytest.raises(Busy) as failure:
        ask(untrusted_url, {})

    assert own_sentence(f"Busy: {failure.value}") == UNTRUSTED


def test_webhook_names_the_cause(untrusted_url, caplog):
    assert not call(untrusted_url, "Text")
    assert caplog.messages == ["a webhook's TLS certificate could not be verified"]


@pytest.fixture
def environment(monkeypatch):
    variables = {}
    monkeypatch.setattr(os, "environ", variables)
    return variables


def test_windows_adds_public_roots(windows, environment):
    system.trust_public_roots()

    assert environment["SSL_CERT_FILE"] == certifi.where()


def test_own_roots_are_kept(windows, environment):
    environment["SSL_CERT_FILE"] = "office.pem"

    system.trust_public_roots()

    assert environment["SSL_CERT_FILE"] == "office.pem"


def test_linux_keeps_its_roots(environment):
    system.trust_public_roots()

    assert "SSL_CERT_FILE" not in environment

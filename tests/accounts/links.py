"""The code step that a link of release 0.2.0 asks for when it names nobody."""

import re

from persian.digits import to_latin
from post.models import Message


def ask_for_code(client, url, address):
    return client.post(url, {"identify_step": "address", "identify-contact": address}, follow=True)


def enter_code(client, url, code):
    return client.post(url, {"identify_step": "code", "identify-code": code}, follow=True)


def code_sent_to(address):
    return re.search(r"\b\d{6}\b", to_latin(Message.objects.codes().filter(to=address).latest("pk").body))[0]


def confirm_by_code(client, url, address):
    """Returns the page behind the link."""
    ask_for_code(client, url, address)
    return enter_code(client, url, code_sent_to(address))

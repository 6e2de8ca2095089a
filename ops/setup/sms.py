"""Setup: test the SMS gateway with a one-time code and a message with a link."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from uuid import uuid4

from django.conf import settings
from django.utils.translation import gettext as _

from ops.setup import Problem
from post.channels import hand_over, sms_gateway, takes_kind, within
from post.gateways.responses import in_words_of_the_reader

CODE = "123456"


def send_test_sms(values: dict[str, str], *, to: str, site: str = "") -> str:
    """Says what left. ``values`` are the settings of the gateway. Raises Problem if the code is refused.

    A refused link is reported but does not stop the setup: people can sign in while the provider approves the line.
    """
    code = _("Test message from the cluster portal. Code: %(code)s") % {"code": CODE}
    link = _("Test message from the cluster portal, with a link: %(url)s") % {"url": f"{site or settings.SITE_URL}/"}
    with settings_for_now(values):
        send(to, code, kind="code", variables={"code": CODE})
        try:
            send(to, link, kind="", variables={})
        except Problem as problem:
            taken = _("The provider accepted an SMS for %(number)s. Check that it arrives.") % {"number": to}
            refused = _(
                "The provider rejected a message containing a link, so invitations and reminders will stay queued: "
                "%(reason)s"
            )
            return f"{taken}\n  ✗ {refused % {'reason': problem}}"
    return _("The provider accepted a code and a message with a link for %(number)s. Check that both arrive.") % {
        "number": to
    }


def send(to: str, body: str, *, kind: str, variables: dict[str, str]) -> None:
    try:
        gateway = sms_gateway()
        fields: dict[str, Any] = {"to": to, "body": body, "message_id": f"{uuid4().hex}@setup"}
        if takes_kind(gateway):
            fields |= {"kind": kind, "variables": variables}
        within(settings.SEND_TIMEOUT, hand_over, gateway=gateway, fields=fields)
    except Exception as error:  # noqa: BLE001  (a class of one's own raises what it likes)
        raise Problem(in_words_of_the_reader(str(error)) or type(error).__name__) from None


@contextmanager
def settings_for_now(values: dict[str, str]) -> Iterator[None]:
    """Gateways read the settings, which are not written yet."""
    before = {name: getattr(settings, name) for name in values}
    level = logging.root.manager.disable
    logging.disable()  # setup reports the errors itself
    for name, value in values.items():
        setattr(settings, name, value)
    try:
        yield
    finally:
        logging.disable(level)
        for name, value in before.items():
            setattr(settings, name, value)

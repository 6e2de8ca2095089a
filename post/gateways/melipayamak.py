"""Melipayamak: https://docs.melipayamak.com/webservice-rest."""

from collections.abc import Mapping
from typing import Any

from django.conf import settings

from post.channels import Refused
from post.gateways import responses as say
from post.gateways.responses import AccountClosed, Busy, Later, NeedsStaff, refusal
from post.gateways.transport import ask, number_in, number_in_iran

TAKEN = 1  # a ``RetStatus``
REFUSED = 35  # another; with either, a small ``Value`` is the cause of a refusal
LAST_REFUSAL = 1000  # ids of messages have fifteen digits and more
REFUSALS: dict[int, say.Meaning] = {
    0: (AccountClosed, say.KEY),
    2: (AccountClosed, say.EMPTY),
    3: (Busy, say.TOO_MANY),
    4: (Busy, say.TOO_MANY),
    5: (NeedsStaff, say.SENDER),
    6: (Busy, say.BUSY),
    7: (Refused, say.FILTERED),
    9: (NeedsStaff, say.SENDER),
    10: (AccountClosed, say.ACCOUNT),
    11: (Later, say.NOT_SENT),
    12: (AccountClosed, say.ACCOUNT),
    14: (NeedsStaff, say.LINKS),
    15: (NeedsStaff, say.OPT_OUT),  # an advertising line wants «لغو۱۱» at the end
    16: (Refused, say.NUMBER),
    17: (Refused, say.TEXT),
    18: (Refused, say.NUMBER),
    19: (Busy, say.TOO_MANY),
    -1: (NeedsStaff, say.ACCOUNT),  # the service for templates is off
    -2: (Later, say.NOT_SENT),  # too many numbers in one call, though we name one
    -3: (NeedsStaff, say.SENDER),
    -4: (NeedsStaff, say.TEMPLATE),
    -5: (NeedsStaff, say.TEMPLATE),
    -6: (Later, say.NOT_SENT),
    -7: (NeedsStaff, say.SENDER),
    -10: (NeedsStaff, say.TEMPLATE),
    -100: (Later, say.NOT_SENT),
    -108: (AccountClosed, say.PLACE),
    -109: (AccountClosed, say.PLACE),
    -110: (AccountClosed, say.KEY),  # it wants the key of the web service, not the password
    -111: (AccountClosed, say.PLACE),
    -112: (AccountClosed, say.ACCOUNT),
}
ARRIVED = 1
LOST = {
    2: say.AWAY,
    3: say.NOT_SENT,
    16: say.NOT_SENT,
    35: say.BLOCKED,
    300: say.FILTERED,
    500: say.STOPPED,
}


class Melipayamak:
    """One-time codes go by the approved text whose number (bodyId) is ``SMS_CODE_TEMPLATE``, with one variable.

    There is no idempotency key, so a message may arrive twice after a timeout.

    Addresses, parameters and numbers are those of the public documentation and client libraries; nothing here was tried
    with an account. That a refusal has ``RetStatus`` 35 and its cause in ``Value`` is known from other clients' records
    only, so an answer that fits no known cause is tried again later. How many reports one call may ask for is unknown.
    """

    address = "https://rest.payamak-panel.com/api/SendSMS"
    needs = ("SMS_USER", "SMS_KEY", "SMS_SENDER", "SMS_CODE_TEMPLATE")
    reports_at_once = 20

    def send(self, *, to: str, body: str, message_id: str, kind: str, variables: Mapping[str, str]) -> str:
        to = number_in_iran(to)
        if kind == "code":
            fields = {"to": to, "bodyId": settings.SMS_CODE_TEMPLATE, "text": variables["code"]}
            return self.call("BaseServiceNumber", fields)
        return self.call("SendSMS", {"to": to, "from": settings.SMS_SENDER, "text": body, "isFlash": "false"})

    def call(self, method: str, fields: dict[str, Any]) -> str:
        """The id of the message. A refusal comes as HTTP 200, its number in either field."""
        answer = self.ask(method, fields)
        status = number_in(answer.get("RetStatus"))
        value = number_in(answer.get("Value"))
        if status is None:
            raise Busy(say.UNREADABLE)
        if status == TAKEN and value is not None and value > LAST_REFUSAL:
            return str(value)
        if status == TAKEN and value in (None, TAKEN):
            return ""  # accepted without an id
        is_told_by_value = value is not None and value < LAST_REFUSAL and (status in (TAKEN, REFUSED) or value < -1)
        raise refusal(REFUSALS, value if is_told_by_value and value is not None else status)

    def reports(self, ids: list[str]) -> dict[str, str]:
        """One number for each id, in the same order, with commas between them."""
        statuses = [
            number_in(text) for text in str(self.ask("GetNewDeliveries", {"recID": ids}).get("Value")).split(",")
        ]
        if len(statuses) != len(ids):
            raise Later(say.UNREADABLE)
        known = [(one, status) for one, status in zip(ids, statuses, strict=True) if status in {ARRIVED, *LOST}]
        return {one: LOST.get(status or 0, "") for one, status in known}

    def ask(self, method: str, fields: dict[str, Any]) -> dict[str, Any]:
        who = {"username": settings.SMS_USER, "password": settings.SMS_KEY}
        return ask(f"{self.address}/{method}", who | fields)

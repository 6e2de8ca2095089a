"""Kavenegar: https://kavenegar.com/rest.html."""

import hashlib
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote

from django.conf import settings

from post.channels import Refused
from post.gateways import responses as say
from post.gateways.responses import AccountClosed, Busy, Later, NeedsStaff, refusal
from post.gateways.transport import ask, number_in, number_in_iran

TAKEN = 200
REFUSALS: dict[int, say.Meaning] = {
    401: (AccountClosed, say.ACCOUNT),
    402: (Later, say.NOT_SENT),
    403: (AccountClosed, say.KEY),
    407: (AccountClosed, say.PLACE),
    409: (Busy, say.BUSY),
    411: (Refused, say.NUMBER),
    412: (NeedsStaff, say.SENDER),
    413: (Refused, say.TEXT),
    416: (AccountClosed, say.PLACE),
    418: (AccountClosed, say.EMPTY),
    420: (NeedsStaff, say.LINKS),
    422: (Refused, say.TEXT),
    424: (NeedsStaff, say.TEMPLATE),
    426: (NeedsStaff, say.ACCOUNT),  # templates need the «advanced service»
    427: (NeedsStaff, say.SENDER),
    429: (AccountClosed, say.PLACE),  # known from other clients only
    431: (NeedsStaff, say.TEMPLATE),
    432: (NeedsStaff, say.TEMPLATE),
    451: (Busy, say.TOO_MANY),
    501: (AccountClosed, say.ACCOUNT),  # a test account writes to its owner only
}
ARRIVED = 10
LOST = {6: say.NOT_SENT, 11: say.AWAY, 13: say.STOPPED, 14: say.BLOCKED}


class Kavenegar:
    """One-time codes go by the template in ``SMS_CODE_TEMPLATE``, whose text has ``%token`` where the code belongs.

    A text carries an idempotency key (``localid``): a retry returns the first message without sending another.
    Templates have no such key, so a code whose first try was not answered may come twice.

    Addresses, parameters and numbers are those of the public documentation and client libraries; nothing here was tried
    with an account. Undocumented: whether a message that «did not arrive» (11) may still do so later.
    """

    address = "https://api.kavenegar.com/v1"
    needs = ("SMS_KEY", "SMS_CODE_TEMPLATE")  # without SMS_SENDER the account's own line is taken
    reports_at_once = 200  # 500 may be asked for

    def send(self, *, to: str, body: str, message_id: str, kind: str, variables: Mapping[str, str]) -> str:
        receptor = number_in_iran(to)
        if kind == "code":
            fields = {"receptor": receptor, "template": settings.SMS_CODE_TEMPLATE, "token": variables["code"]}
            entries = self.call("verify/lookup", fields)
        else:
            fields = {"receptor": receptor, "message": body, "localid": local_id(message_id)}
            entries = self.call("sms/send", fields | ({"sender": settings.SMS_SENDER} if settings.SMS_SENDER else {}))
        return str(number_in(entries[0].get("messageid")) or "") if entries else ""

    def reports(self, ids: list[str]) -> dict[str, str]:
        """Delivery reports, which Kavenegar retains for 48 hours."""
        found = {}
        for entry in self.call("sms/status", {"messageid": ",".join(ids)}):
            status = number_in(entry.get("status"))
            if status == ARRIVED or status in LOST:
                found[str(entry.get("messageid"))] = LOST.get(status, "")
        return found

    def call(self, method: str, fields: dict[str, Any]) -> list[dict[str, Any]]:
        """Return the response's entries. The status is in the body, and usually also the HTTP status."""
        answer = ask(f"{self.address}/{quote(settings.SMS_KEY, safe='')}/{method}.json", fields)
        head = answer.get("return")
        status = number_in(head.get("status")) if isinstance(head, dict) else None
        if status is None:
            raise Busy(say.UNREADABLE)
        if status != TAKEN:
            raise refusal(REFUSALS, status)
        entries = answer.get("entries")
        return [entry for entry in entries if isinstance(entry, dict)] if isinstance(entries, list) else []


def local_id(message_id: str) -> int:
    """A number of at most 60 bits: Kavenegar takes a «long»."""
    return int(hashlib.sha256(message_id.encode()).hexdigest()[:15], 16)

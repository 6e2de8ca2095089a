"""What all messages about a request have in common."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from core import cluster_settings
from council.domain.addresses import absolute_lazy
from market.models import Need
from members.domain.recipients import Recipient
from members.models import Firm
from persian.cities import city_name
from persian.jalali import format_moment
from post.kinds import Kind
from post.models import Message
from post.services import letter


@dataclass(frozen=True)
class Composer:
    """Writes messages about one request. Creating it is at most one query."""

    need: Need
    cluster: Any = field(default_factory=cluster_settings.cluster)

    def write(
        self,
        kind: Kind,
        template: str,
        subject: Any,
        to: Recipient,
        *,
        key: str,
        firm: Firm | None = None,
        context: dict[str, Any] | None = None,
        facts: dict[str, int] | None = None,
        **options: Any,
    ) -> Message:
        """A message in the recipient's language, not queued yet. Without ``firm`` it leads to the buyer's page.

        ``subject`` is a lazy text that may hold ``%(need)s``.
        """
        need = self.need
        page = ("market:firm_need", firm.tracking_code) if firm else ("market:need_desk",)
        common = {
            "need": need,
            "firm": firm,
            "town": lambda: city_name(need.city) if need.city else "",
            "deadline": lambda: format_moment(need.deadline),
            "url": absolute_lazy(*page, need.number),
            "cluster": self.cluster,
        }
        options |= {"key": key, "about": need, "facts": (facts or {}) | ({"firm": firm.pk} if firm else {})}
        return letter(to, f"market/email/{template}", common | (context or {}), subject=subject, kind=kind, **options)


def keyed(key: str, recipients: list[Recipient]) -> Iterator[tuple[str, Recipient]]:
    """A firm's first recipient gets the plain key, so that key alone says whether the firm has been written to."""
    for place, recipient in enumerate(recipients):
        yield (f"{key}/{recipient.key}" if place else key), recipient

"""What all messages about a request have in common."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from django.utils import translation

from council.documents.addresses import absolute
from council.models import Cluster
from market.models import Need
from members.models import Firm
from members.recipients import Recipient
from persian.cities import city_name
from persian.jalali import format_moment
from post.kinds import Kind
from post.models import Message
from post.services import letter


@dataclass(frozen=True)
class Composer:
    """Writes messages about one request. Creating it is one query."""

    need: Need
    cluster: Any = field(default_factory=Cluster.objects.first)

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

        ``subject`` is a lazy text that may hold ``%(need)s``. Context values that are callables run in that language.
        """
        need = self.need
        page = ("market:firm_need", firm.tracking_code) if firm else ("market:need_desk",)
        with translation.override(to.language):
            common = {
                "person": to.name,
                "need": need,
                "firm": firm,
                "town": city_name(need.city) if need.city else "",
                "deadline": format_moment(need.deadline),
                "url": absolute(*page, need.number),
                "cluster": self.cluster,
            }
            made: Message = letter(
                to.address,
                f"market/email/{template}",
                common | {name: value() if callable(value) else value for name, value in (context or {}).items()},
                subject=str(subject) % {"need": need},
                key=key,
                kind=kind,
                about=need,
                facts=(facts or {}) | ({"firm": firm.pk} if firm else {}),
                owner=to.user,
                **options,
            )
            return made


def keyed(key: str, recipients: list[Recipient]) -> Iterator[tuple[str, Recipient]]:
    """A firm's first recipient gets the plain key, so that key alone says whether the firm has been written to."""
    for place, recipient in enumerate(recipients):
        yield (f"{key}/{recipient.key}" if place else key), recipient

"""Whether the dashboard shows the steps that end the programme. The audit log stores the choice."""

from django.db import transaction

from accounts.models import User
from council.models import Cluster
from filing.models import StateChange
from filing.services import record_change

HIDDEN = "ending hidden"
SHOWN = "ending shown"


def is_ending_hidden(cluster: Cluster) -> bool:
    """The choice is about one last year, so the steps return at the end of an extension."""
    entries = StateChange.objects.filter(model=Cluster._meta.label_lower, new__in=[HIDDEN, SHOWN])
    newest = entries.filter(why=str(cluster.last_year)).order_by("pk").last()
    return newest is not None and newest.new == HIDDEN


@transaction.atomic
def set_ending_hidden(*, is_hidden: bool, by: User) -> None:
    """Hide or show the steps for all staff. Idempotent."""
    cluster = Cluster.objects.select_for_update().get()
    if is_ending_hidden(cluster) != is_hidden:
        record_change(cluster, by=by, old="", new=HIDDEN if is_hidden else SHOWN, why=str(cluster.last_year))

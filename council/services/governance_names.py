"""The dated names of the governing body and the verifier."""

import datetime as dt

from django.db import transaction

from accounts.models import User
from council.models import Cluster
from filing.services import record_change


@transaction.atomic
def set_names(*, since: dt.date, names: dict[str, str] | None, by: User) -> None:
    """Add or replace the names that apply from a day; None removes them. Idempotent."""
    cluster = Cluster.objects.select_for_update().get()
    periods = dict(cluster.governance_names or {})
    key = since.isoformat()
    if periods.pop(key, None) == names:
        return
    cluster.governance_names = periods | ({key: names} if names else {})
    cluster.save(update_fields=["governance_names"])
    why = " · ".join([key, *(names or {}).values()])
    record_change(cluster, by=by, old="", new="names set" if names else "names removed", why=why)

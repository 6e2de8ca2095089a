"""When and to whom the cluster was handed over, as annual and closing reports store it."""

import datetime as dt
from typing import Any

from council.models import Cluster, ProgramYear
from editions.domain.document.values import day, texts
from handover.models import Criterion, Duty, HandoverClosing
from members.models import Network


def sign_off(until: dt.date = dt.date.max) -> dict[str, Any] | None:
    """None before the sign-off. The receiver is whoever took over the tasks, or else the inclusive network."""
    closing = HandoverClosing.objects.filter(closed_on__lte=until).select_related("decision").first()
    if closing is None:
        return None
    networks = Network.objects.order_by("key")
    networks = networks if closing.decision.is_sample else networks.filter(is_sample=False)
    receivers = networks.filter(pk__in=Duty.objects.values("receiver")) or networks.filter(kind=Network.Kind.INCLUSIVE)
    names = "، ".join(row.name for row in receivers), ", ".join(row.name_en or row.name for row in receivers)
    return {
        "day": day(closing.closed_on),
        "decision": closing.decision.number,
        "receiver": texts(*names) if receivers else None,
        "is_sample": closing.decision.is_sample,
        "paper": closing.decision.paper,
    }


def exception_counts() -> dict[str, int] | None:
    """The required criteria at a sign-off that needed an exception, whose own words may be confidential."""
    closing = HandoverClosing.objects.filter(state=HandoverClosing.State.CLOSED).first()
    if closing is None or not closing.snapshot.get("missing"):
        return None
    required = [row for row in closing.snapshot["criteria"] if row["must_have"]]
    met = sum(Criterion(threshold=row["threshold"]).is_met_by(row["score"]) for row in required)
    return {"met": met, "required": len(required)}


def sign_off_for(year: ProgramYear, as_of: dt.date, cluster: Cluster | None) -> dict[str, Any] | None:
    """The report on the programme's whole last year also states a sign-off that came after its end."""
    if cluster is None or cluster.handed_over_on is None:
        return None
    return sign_off() if year.ordinal == cluster.years and as_of >= year.end else sign_off(as_of)

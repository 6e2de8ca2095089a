"""Store the whole text of each open motion on plans or budget lines as one drafted phrase.

Earlier releases worded their drafts differently, so such a text cannot be told from one that somebody wrote.
"""

import hashlib
import json
from typing import Any

from django.db import migrations

UNKNOWN_ITEMS = ""


def items_digest(decision: Any) -> str:
    """A copy of the function in ``actionplans.domain.amendments.drafted_motion``."""
    proposals = list(decision.plan_proposals.order_by("plan_id").values_list("plan", "act", "payload", "reason"))
    amended = {plan for plan, act, _payload, _reason in proposals if act == "amend"}
    lines = decision.fundings.order_by("pk").values("pk", "plan", "institution", "kind", "pledged")
    items = [*proposals, *(line if line["plan"] in amended else line["pk"] for line in lines)]
    return hashlib.sha256(json.dumps(items, sort_keys=True).encode()).hexdigest()[:16]


def has_changed(apps: Any, decision: Any) -> bool:
    """Whether a plan was revised or withdrawn, here or on a motion that this one was carried over from.

    An amendment that lost a budget line, or whose line has another amount, counts as revised.
    """
    keys = [decision.pk]
    if thread := decision.agenda_item.thread:
        earlier = type(decision).objects.filter(agenda_item__thread=thread, agenda_item__lt=decision.agenda_item_id)
        keys += [row.pk for row in earlier if row.text in decision.text or row.agenda_item.decisions.count() == 1]
    history = apps.get_model("actionplans", "HistoricalPlanProposal").objects
    if history.filter(decision_id__in=keys).exclude(history_type="+").exists():
        return True
    amounts = dict(decision.fundings.values_list("pk", "pledged"))
    lines = [line for row in decision.plan_proposals.all() for line in row.payload.get("budget", [])]
    return any(amounts.get(line.get("id")) != line.get("pledged") for line in lines)


def has_mixed_acts(decision: Any) -> bool:
    """Whether, say, a new plan joined an amendment. Earlier releases named only the kind that came first."""
    rows = decision.plan_proposals.all()
    acts = {row.act for row in rows if row.act != "amend" or row.reason or set(row.payload) != {"weight"}}
    return len(acts) > 1


def store_open_texts(apps: Any, schema_editor: Any) -> None:
    decisions = apps.get_model("council", "Decision").objects.exclude(state="adopted")
    for decision in decisions.exclude(state="proposed", ballot__isnull=False).select_related("agenda_item"):
        if has_changed(apps, decision) or has_mixed_acts(decision):
            digest = UNKNOWN_ITEMS
        elif decision.plan_proposals.exists() or decision.fundings.exists():
            digest = items_digest(decision)
        else:
            continue
        decision.drafted = {"phrases": {text: digest for text in (decision.text, decision.text_en) if text}}
        decision.save(update_fields=["drafted"])


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0030_revoked_paper_entry"),
        ("council", "0040_drafted_wording"),
    ]

    operations = [
        migrations.RunPython(store_open_texts, migrations.RunPython.noop),
    ]

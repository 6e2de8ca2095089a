"""Editing the cluster's lists of choices."""

from collections.abc import Sequence
from dataclasses import asdict, replace

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from core.choice_lists import ChoiceList, Entry
from council.models import Cluster
from filing.services import record_change


@transaction.atomic
def save_list(
    *, choice_list: ChoiceList, entries: Sequence[Entry], by: User | None = None, is_whole: bool = False
) -> bool:
    """Store these entries, in this order. Returns whether anything changed.

    Other entries stay, since records may use them; with ``is_whole`` they are no longer offered.
    """
    cluster = Cluster.objects.select_for_update().get()
    before = choice_list.entries_of(cluster)
    keys = {entry.key for entry in entries}
    others = [replace(entry, is_offered=False) if is_whole else entry for entry in before if entry.key not in keys]
    after = [*entries, *others]
    if len(keys) < len(entries):
        raise ValidationError(_("This key appears twice."))
    labels = [choice_list.label(entry).casefold() for entry in after if entry.is_offered]
    if not labels:
        raise ValidationError(_("Keep at least one entry in use."))
    if len(set(labels)) < len(labels):
        raise ValidationError(_("Two entries have the same name."))
    if after == before:
        return False
    cluster.lists = (cluster.lists or {}) | {choice_list.key: [asdict(entry) for entry in after]}
    cluster.save(update_fields=["lists"])
    record_change(cluster, by=by, old="", new="list changed", why=choice_list.key)
    return True

"""Undoing an import of firms."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Max
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from simple_history.utils import bulk_update_with_history

from accounts.models import User
from filing.models import ImportBatch
from filing.services import record_changes
from members.importing.columns import LISTS
from members.importing.rows import Row
from members.importing.standing import is_undone, is_untouched
from members.models import Firm, FirmReview
from members.services.directory import publish_firms
from members.services.duplicates import STANDING
from spreadsheets.importing.undo import Undo, dependents, in_chunks, lock_rows


def former_values(rows: list[Row]) -> list[tuple[Firm, Any]]:
    """What restores firms that are about to change. It points into their history, so it holds no contact itself."""
    firms = [(row, row.there, row.fills or row.given) for row in rows if row.there]
    versions: dict[int, int] = {}
    for chunk in in_chunks([firm.pk for _row, firm, _names in firms]):
        versions |= dict(Firm.history.filter(id__in=chunk).order_by().values_list("id").annotate(Max("history_id")))
    return [
        (
            firm,
            {
                "version": versions.get(firm.pk),
                "fields": [name for name in names if name not in LISTS],
                "lists": {name: [one.pk for one in getattr(firm, name).all()] for name in names if name in LISTS},
                "is_member": bool(row.fills),
            },
        )
        for row, firm, names in firms
    ]


class UndoFirms(Undo[User]):
    """Reviews are append-only, so a new firm's application is closed by a review of its own and not deleted."""

    kind = "firms"
    effect = gettext_lazy(
        "Applications from new firms will be closed without a message, and updated firms will revert to their "
        "previous values."
    )

    def lock(self, batch: ImportBatch) -> None:
        lock_rows(Firm, batch.row_ids)

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        for chunk in in_chunks(batch.row_ids):
            for firm in Firm.objects.filter(pk__in=chunk).prefetch_related("reviews"):
                if (former := batch.changed.get(str(firm.pk), {})).get("is_member"):
                    if not is_as_filled(firm, former):
                        yield _("“%(row)s” has been changed since the import.") % {"row": firm}
                elif not (is_untouched(firm) or is_undone(firm)):
                    yield _("“%(row)s” has been reviewed since the import.") % {"row": firm}
        yield from dependents(Firm, batch.created, own=[FirmReview])

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        for chunk in in_chunks(batch.created):
            close_applications(list(Firm.objects.filter(pk__in=chunk, state=Firm.State.APPLIED)), by, reason)
            # A closed application does not keep a sector in use that came with it.
            added = [pk for _label, pk in batch.added]
            Firm.sections.through.objects.filter(firm__in=chunk, section__in=added).delete()
        for chunk in in_chunks(list(map(int, batch.changed))):
            restore(list(Firm.objects.filter(pk__in=chunk)), batch.changed, by)
        publish_firms(Firm(pk=pk) for pk in map(int, batch.changed))


def is_as_filled(firm: Firm, former: dict[str, Any]) -> bool:
    """Whether it is still a member or an applicant, with the values that the import gave it."""
    filled = firm.history.filter(history_id__gt=former["version"] or 0).earliest("history_id")
    is_same = all(getattr(firm, name) == getattr(filled, name) for name in (*former["fields"], "guild"))
    return is_same and firm.state in STANDING


def close_applications(firms: list[Firm], by: User, reason: str) -> None:
    now = timezone.now()
    note = _("The import was undone: %(reason)s") % {"reason": reason}
    for firm in firms:
        firm.state = Firm.State.REJECTED
        firm.row_version = firm.row_version + 1
    bulk_update_with_history(firms, Firm, ["state", "row_version"], default_user=by)
    FirmReview.objects.bulk_create(
        FirmReview(firm=firm, round=firm.round, act=FirmReview.Act.REJECTED, note=note, by=by, at=now) for firm in firms
    )
    record_changes(firms, by=by, old=Firm.State.APPLIED, new=Firm.State.REJECTED, at=now, why_of=lambda _firm: note)


def restore(firms: list[Firm], changed: dict[str, Any], by: User) -> None:
    versions = Firm.history.in_bulk([changed[str(firm.pk)]["version"] for firm in firms])
    names = {"match_key", "match_key_en", "row_version", "sort_text"}
    for firm in firms:
        former = changed[str(firm.pk)]
        for name in former["fields"] if former["version"] in versions else ():
            setattr(firm, name, getattr(versions[former["version"]], name))
            names.add(name)
        for name, ids in former["lists"].items():
            links = getattr(firm, name)
            links.set(links.model.objects.filter(pk__in=ids))
        firm.set_match_keys()
        firm.row_version += 1
        Firm._meta.get_field("sort_text").pre_save(firm, add=False)
    bulk_update_with_history(firms, Firm, sorted(names), default_user=by)

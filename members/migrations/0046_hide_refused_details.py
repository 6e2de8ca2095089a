"""Earlier releases took a firm that showed no detail for one that was never asked, and listed it with all of them."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby, pairwise
from typing import Any

from django.db import migrations
from django.db.models import F, Min, Q
from django.utils import timezone

DETAILS = ("shows_sections", "shows_capabilities", "shows_city", "shows_size", "shows_about", "shows_website")
CONSENTS = ("is_listed", *DETAILS, "shows_phone")
VERSION = ("id", "history_id", "history_date", "state", "row_version", "merged_into", *CONSENTS)
ONE_STEP = dt.timedelta(minutes=1)  # within which a step writes its version, its audit entry and its review
RENEWALS = ("consent", "merged", "applied_again")  # steps in which a firm may have agreed again


@dataclass
class Record:
    """``versions``: the oldest first. ``switched_at``: when the firm's own switch listed it with everything."""

    firm: Any
    versions: list[Any]
    steps: list[tuple[str, dt.datetime]]
    switched_at: list[dt.datetime]
    is_list_lost: bool

    @property
    def acts(self) -> set[str]:
        return {act for act, _at in self.steps}

    def is_listing(self, old: Any, new: Any) -> bool:
        """Whether listing wrote this version, and not a form in which somebody ticked the details."""
        if not new.is_listed:
            return False
        # “Approve all” is the only step that changes an application without counting a version.
        is_bulk = "imported" in self.acts and old.state == new.state == "applied" and old.row_version == new.row_version
        is_switch = any(dt.timedelta(0) <= at - new.history_date < ONE_STEP for at in self.switched_at)
        return is_bulk or (is_switch and all(getattr(new, name) for name in DETAILS))

    def find_listing(self, name: str) -> Any:
        """Return the version since which the detail has been shown, if listing switched it on."""
        changes = [(old, new) for old, new in pairwise(self.versions) if getattr(new, name) != getattr(old, name)]
        if changes and getattr(self.firm, name) and self.is_listing(*changes[-1]):
            return changes[-1][1]
        return None

    def was_refused(self, name: str, listing: Any) -> bool:
        """Its list said no, it withdrew the consent, or it was listed without this detail."""
        earlier = [version for version in self.versions if version.history_id < listing.history_id]
        has_answered = any(version.is_listed or getattr(version, name) for version in earlier)
        return has_answered or name in (self.firm.declined_consents or ())

    def may_have_refused(self, listing: Any) -> bool:
        """It refused to be listed at all, or the answer may be in a lost list or in another record."""
        has_registered = self.acts.isdisjoint({"added", "imported"})
        was_merged = any(act == "merged" and at < listing.history_date for act, at in self.steps)
        declined_listing = "is_listed" in (self.firm.declined_consents or ())
        return has_registered or was_merged or declined_listing or self.is_list_lost

    def may_have_agreed_since(self, listing: Any) -> bool:
        return any(act in RENEWALS and at > listing.history_date + ONE_STEP for act, at in self.steps)


def store_imported_refusals(apps: Any) -> set[int]:
    """Fill in ``declined_consents``. Return the firms whose list's columns are no longer stored.

    A blank cell cannot be told from a “no” any more, so it counts as one.
    """
    firms = apps.get_model("members", "Firm").objects
    history = apps.get_model("members", "HistoricalFirm").objects
    imported = apps.get_model("members", "FirmReview").objects.filter(act="imported")
    jobs = apps.get_model("members", "ImportJob").objects.values_list("pk", "findings")
    stored = {str(pk): set(findings["given"]) for pk, findings in jobs if "given" in (findings or {})}
    lost: set[int] = set()
    for job in set(imported.values_list("note", flat=True)):
        brought = imported.filter(note=job).values("firm")
        first = history.filter(id__in=brought).order_by().values("id").annotate(first=Min("history_id")).values("first")
        rows = list(history.filter(history_id__in=first).values("id", *CONSENTS))
        # A “yes” in any row proves that the file had that column.
        columns = [name for name in CONSENTS if name in stored.get(job, ()) or any(row[name] for row in rows)]
        if job in stored:
            firms.filter(pk__in=brought, declined_consents__isnull=True).update(declined_consents=[])
        else:
            lost |= {row["id"] for row in rows}
        for row in rows:
            if declined := [name for name in columns if not row[name]]:
                firms.filter(pk=row["id"]).update(declined_consents=declined)
                history.filter(id=row["id"]).update(declined_consents=declined)
    return lost


def read_records(apps: Any, lost: set[int]) -> Iterator[Record]:
    """Yield the firms that listing may have given details."""
    reviews = apps.get_model("members", "FirmReview").objects
    audit_log = apps.get_model("filing", "StateChange").objects
    switches = audit_log.filter(model="members.firm", why="listed with everything")
    switched_at = defaultdict(list)
    for code, at in switches.values_list("object_key", "at"):
        switched_at[code].append(at)
    was_imported = Q(pk__in=reviews.filter(act="imported").values("firm"))
    was_switched = Q(tracking_code__in=switches.values("object_key"))
    candidates = apps.get_model("members", "Firm").objects.filter(was_imported | was_switched)
    firms = candidates.only("tracking_code", "merged_into", "declined_consents", *CONSENTS).in_bulk()
    steps = defaultdict(list)
    for pk, act, at in reviews.filter(firm__in=candidates).values_list("firm", "act", "at"):
        steps[pk].append((act, at))
    history = apps.get_model("members", "HistoricalFirm").objects.filter(id__in=candidates.values("pk"))
    versions = history.order_by("id", "history_id").values_list(*VERSION, named=True)
    for pk, own in groupby(versions, key=lambda version: version.id):
        yield Record(firms[pk], list(own), steps[pk], switched_at[firms[pk].tracking_code], pk in lost)


def find_inherited(apps: Any, record: Record, names: set[str]) -> set[str]:
    """Return the details that a former member has shown ever since it was readmitted with this record's consents."""
    retired = next(version for version in record.versions if version.merged_into)
    history = apps.get_model("members", "HistoricalFirm").objects.filter(id=record.firm.merged_into_id)
    before = history.filter(history_id__lt=retired.history_id).order_by("history_id").last()
    since = history.filter(history_id__gt=retired.history_id)
    if before is None or before.state != "left":
        return set()
    return {name for name in names if not since.filter(**{name: False}).exists()}


def hide(apps: Any, pk: int, names: set[str]) -> None:
    """Switch the details off, with a version that shows it in the member's history."""
    firms = apps.get_model("members", "Firm").objects.filter(pk=pk)
    firms.update(**dict.fromkeys(names, False), row_version=F("row_version") + 1)
    history = apps.get_model("members", "HistoricalFirm").objects
    version = history.create(**firms.values().get(), history_date=timezone.now(), history_type="~")
    for part in ("sections", "capabilities"):
        links = getattr(firms.model, part).through.objects.filter(firm=pk).values()
        model = apps.get_model("members", f"HistoricalFirm_{part}")
        model.objects.bulk_create(model(history_id=version.history_id, **link) for link in links)
    # The upgrade rebuilds the directory. Without it, the scheduler rewrites an entry that has no sort key.
    apps.get_model("members", "DirectoryEntry").objects.filter(pk=pk).update(sort_text_en="")


def hide_refused_details(apps: Any, schema_editor: Any) -> None:
    hidden: dict[int, set[str]] = defaultdict(set)
    doubted: dict[int, set[str]] = defaultdict(set)
    for record in read_records(apps, store_imported_refusals(apps)):
        certain = set()
        uncertain = set()
        for name in DETAILS:
            listing = record.find_listing(name)
            if listing is None:
                continue
            was_refused = record.was_refused(name, listing)
            if was_refused and not record.may_have_agreed_since(listing):
                certain.add(name)
            elif was_refused or record.may_have_refused(listing):
                uncertain.add(name)
        if record.firm.merged_into_id and certain:
            inherited = find_inherited(apps, record, certain)
            uncertain |= certain - inherited
            certain = inherited
        pk = record.firm.merged_into_id or record.firm.pk
        hidden[pk] |= certain
        doubted[pk] |= uncertain
    firms = apps.get_model("members", "Firm").objects
    for pk, names in hidden.items():
        if doubts := [name for name in DETAILS if name in doubted[pk] - names]:
            firms.filter(pk=pk).update(doubted_consents=doubts)
        if names:
            hide(apps, pk, names)


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0001_initial"),
        ("members", "0045_declined_consents"),
    ]

    operations = [migrations.RunPython(hide_refused_details, migrations.RunPython.noop)]

"""Builders of firms and what belongs to them; each makes one valid row with as few words as possible."""

import datetime as dt
from collections import Counter
from copy import copy

from django.urls import reverse
from django.utils import timezone

from council.models import Cluster, Section
from members.domain.codes import new_code
from members.models import Capability, DirectoryEntry, Firm, FirmReturn, Representative, ReturnRound
from members.services.counts import add_to_counts
from members.services.directory import cells_of, entry_of, is_overdue, may_be_listed, publish_firm, save_entries
from members.services.returns import file_return
from members.services.snapshots import publish_opening_snapshot
from tests.support import build
from tests.support.serials import next_serial

ENTITY_IDS = ("10380284790", "10861677542", "10100302746")
SHOWN = dict.fromkeys(("is_listed", *Firm.CONSENTS), True)
LONG_AGO = dt.date(2020, 4, 1)  # a member in every year of the tests


def entity_id(number):
    """A valid national ID of a company that differs for each number; the check digit is worked out as by hand."""
    first = f"1{number:09d}"
    added = int(first[9]) + 2
    total = sum((int(digit) + added) * weight for digit, weight in zip(first, (29, 27, 23, 19, 17) * 2, strict=True))
    return first + str(total % 11 % 10)


def section(order=1, name="نرم‌افزار", **fields):
    return build.there(Section, order=order) or Section.objects.create(order=order, name=name, **fields)


def capability(key="web", name="طراحی وب", parent=None, **fields):
    return build.there(Capability, key=key) or Capability.objects.create(key=key, name=name, parent=parent, **fields)


def firm(name=None, state=Firm.State.ACTIVE, sections=(), capabilities=(), **fields):
    """An active company of Ahvaz that shows everything it may, in the directory too."""
    serial = next_serial()
    code = new_code()
    values = {
        "name": name or f"شرکت آزمایشی {serial}",
        "slug": code.lower(),
        "tracking_code": code,
        "legal_kind": Firm.LegalKind.COMPANY,
        "city": "اهواز",
        "size": Firm.Size.SMALL,
        "state": state,
        "applied_at": timezone.now(),
    } | SHOWN
    if fields.get("legal_kind", Firm.LegalKind.COMPANY) == Firm.LegalKind.COMPANY:
        values["national_id"] = entity_id(serial)
    if state in (Firm.State.ACTIVE, Firm.State.SUSPENDED):
        values |= {"active_since": dt.date(2024, 4, 1), "confirmed_until": dt.date(2099, 1, 1)}
    made = Firm(**values | fields)
    made.set_match_keys()
    made.clean_fields()  # the database refuses the rest
    made.clean()
    made.save()
    parts = {"sections": list(sections), "capabilities": list(capabilities)}
    for part, rows in parts.items():
        link = getattr(Firm, part).through
        link.objects.bulk_create(link(firm=made, **{row._meta.model_name: row}) for row in rows)
    publish_new(made, parts)
    return made


def producer(name=None, **fields):
    """An active individual producer who has agreed to nothing, with a mobile number and no account."""
    serial = next_serial()
    values = {"legal_kind": Firm.LegalKind.PRODUCER, "size": Firm.Size.MICRO, "contact_phone": f"0913{serial:07}"}
    return firm(name or f"بافنده آزمایشی {serial}", **values | dict.fromkeys(SHOWN, False) | fields)


def allow_producers():
    Cluster.objects.filter(pk=build.cluster().pk).update(allows_producers=True)


def publish_new(made, parts):
    """What ``publish_firm()`` does for a firm that has no entry yet, without looking up what is known."""
    if not may_be_listed(made):
        return
    if is_overdue(made):
        publish_firm(made)
        return
    seen = copy(made)  # the firm itself is to remember neither an entry nor its parts
    seen._prefetched_objects_cache = parts
    entry = entry_of(seen, Capability.objects.in_bulk() if parts["capabilities"] else {})
    if any(parts.values()):
        save_entries([entry])
    else:
        DirectoryEntry.objects.bulk_create([entry])
    add_to_counts(Counter(cells_of(entry)))


def representative(of=None, user=None, **fields):
    """A person who acts for a firm, also in a test that travels back in time."""
    fields.setdefault("joined_at", dt.datetime(2020, 1, 1, tzinfo=dt.UTC))
    return Representative.objects.create(firm=of or firm(), user=user or build.user(), **fields)


def figures(staff=10, women=4, graduates=6, **fields):
    """The figures of a return as ``file_return`` takes them."""
    values = {"sales_band": FirmReturn.SalesBand.OVER_200, "exports": 0, "local_sales": 0}
    return values | {"staff": staff, "women": women, "graduates": graduates} | fields


def return_round(year=None, **fields):
    year = year or build.year()
    days = {"opened_on": year.end, "due_on": year.end + dt.timedelta(days=60)}
    return ReturnRound.objects.get_or_create(year=year, defaults=days | fields)[0]


def firm_return(of=None, year=None, is_published=True, **fields):
    """A return filed in its year's open round. ``is_published``: the public sums hold it at once, like loaded data."""
    filed, _is_new = file_return(
        firm=of or firm(active_since=LONG_AGO),
        return_round=return_round(year),
        figures=figures(**fields),
        by=build.user(),
    )
    if is_published:
        publish_opening_snapshot(return_round(year), day=filed.year.end)
    return filed


def account_url(firm, name="desk_firm", *args):
    return reverse(f"members:{name}", args=[firm.tracking_code, *args])

"""The names and numbers by which merged firms were once known, so that an older list still finds them."""

from collections import defaultdict

from django.db.models import Q

from members.domain.similar_names import name_keys
from members.models import Firm

FACTS = ("id", "legal_kind", "name", "name_en", "national_id", "licence_number", "contact_phone", "city", "size")


def bare(number: str | None) -> str:
    """A number as a spreadsheet leaves it: without its first zeros."""
    return (number or "").lstrip("0")


def list_numbers(firm: Firm) -> set[str]:
    """Return the numbers that identify a record. A producer's is the mobile number."""
    if firm.is_producer:
        return {firm.contact_mobile} - {""}
    return {bare(firm.national_id), bare(firm.licence_number)} - {""}


class MergedRecords:
    """Every version of every record that took part in a merge, by the ID of the firm that was kept.

    Two queries, or one if nothing was merged. A merge repoints earlier merges, so there are no chains to follow.
    """

    def __init__(self) -> None:
        self.versions: dict[int, list[Firm]] = defaultdict(list)
        self.by_name: dict[str, set[int]] = defaultdict(set)
        self.by_number: dict[str, set[int]] = defaultdict(set)
        self.by_mobile: dict[str, set[int]] = defaultdict(set)
        self.by_name_alone: dict[str, set[int]] = defaultdict(set)  # of versions that had no number
        dropped = Firm.objects.filter(merged_into__isnull=False).order_by()
        kept = dict(dropped.values_list("pk", "merged_into"))
        if not kept:
            return
        history = Firm.history.filter(Q(id__in=dropped.values("pk")) | Q(id__in=dropped.values("merged_into")))
        for facts in history.order_by().values(*FACTS).distinct():
            self.add(Firm(**facts), kept.get(facts["id"], facts["id"]))

    def add(self, version: Firm, pk: int) -> None:
        version.set_match_keys()
        self.versions[pk].append(version)
        numbers = list_numbers(version)
        for number in numbers:
            self.by_number[number].add(pk)
        for key in name_keys(version):
            self.by_name[key].add(pk)
        if version.contact_mobile:
            self.by_mobile[version.contact_mobile].add(pk)
        if not numbers:
            self.by_name_alone[version.match_key].add(pk)

    def find_same(self, typed: Firm) -> int | None:
        """Return the one firm that had both this name and this number, or this name while it had no number.

        A number alone is not enough: one that a merge dropped may have been mistyped, and be another firm's.
        """
        if list_numbers(typed):
            found = self.find_by_name(typed) & self.find_by_number(typed)
        else:
            found = self.by_name_alone.get(typed.match_key, set())
        return next(iter(found)) if len(found) == 1 else None

    def find_similar(self, typed: Firm) -> list[int]:
        """Return the firms that had this name, number or mobile number."""
        same_mobile = self.by_mobile.get(typed.contact_mobile, set())
        return sorted(self.find_by_name(typed) | self.find_by_number(typed) | same_mobile)

    def find_by_name(self, typed: Firm) -> set[int]:
        return {pk for key in name_keys(typed) for pk in self.by_name.get(key, ())}

    def find_by_number(self, typed: Firm) -> set[int]:
        return {pk for number in list_numbers(typed) for pk in self.by_number.get(number, ())}

    def list_values(self, firm: Firm, name: str) -> set[str]:
        """Return every value that the firm's records have had in this field."""
        return {getattr(version, name) for version in self.versions.get(firm.pk, ())}

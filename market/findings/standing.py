"""How many gaps of a year are remedied: what the yearly page counts."""

from django.db.models import Q

from market.findings.coverage import last_addressed_since
from market.models import Finding, FindingPlan


def gaps_closed_in(year, *, day=None):
    """Gaps that were closed on a report of a plan of this programme year, up to a day if one is asked; as a queryset.

    A gap whose proof was returned since does not count. Each is public.
    """
    of_year = Q(closing_entry__activity__plan__year=year) | Q(closing_reading__indicator__plan__year=year)
    closed = Finding.objects.gaps().closed().filter(of_year)
    return closed if day is None else closed.filter(closed_on__lte=day)


def gaps_addressed_in(year, *, day=None):
    """Public gaps that approved plans of this year remedy or remedied, up to a day; as a queryset.

    Those that are closed are among them, and a closed year keeps those that its plans left open.
    """
    links = FindingPlan.objects.filter(plan__year=year, plan__approved_by__isnull=False)
    ended, is_addressed = links.ran_to_year_end(), Q(addressed_on__isnull=False)
    if day is not None:
        ended = ended.filter(linked_on__lte=day, finding__accepted_on__lte=day, plan__approved_by__adopted_on__lte=day)
        is_addressed = Q(addressed_on__lte=day)
    counts = Q(is_addressed, pk__in=links.values("finding")) | Q(pk__in=ended.values("finding"))
    return Finding.objects.gaps().public().filter(counts)


def addressed_as_of(finding, day):
    """Since when one of ``gaps_addressed_in`` was addressed on a day, even if its plans have ended since."""
    if finding.addressed_on and finding.addressed_on <= day:
        return finding.addressed_on
    return last_addressed_since(list(finding.links.all()), accepted_on=finding.accepted_on, day=day)

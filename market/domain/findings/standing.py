"""How many gaps of a year are remedied: what the yearly page counts."""

from django.db.models import F, Q

from market.domain.findings.coverage import last_addressed_since
from market.models import Finding, FindingPlan


def gaps_closed_in(year, *, day=None):
    """Gaps that were closed on a report of a plan of this programme year, up to a day if one is asked; as a queryset.

    A gap whose proof was returned since does not count. Each is public.
    """
    of_year = Q(closing_entry__activity__plan__year=year) | Q(closing_reading__indicator__plan__year=year)
    closed = Finding.objects.gaps().closed().filter(of_year)
    return closed if day is None else closed.filter(closed_on__lte=day)


def gaps_addressed_in(year, *, day=None):
    """Public gaps that approved plans of this year addressed up to a day, or else to the year's end; as a queryset.

    Those closed on its reports are always among them, and a closed year keeps those that its plans left open.
    A stopped plan does not count a gap that another plan took up later.
    """
    links = FindingPlan.objects.filter(plan__year=year, plan__approved_by__isnull=False)
    last = day or F("plan__year__end")
    ended = links.ran_to_year_end().filter(
        linked_on__lte=last, finding__accepted_on__lte=last, plan__approved_by__adopted_on__lte=last
    )
    in_force = Q(plan__stopped_on=None) | Q(plan__stopped_on__gte=F("finding__addressed_on"))
    proves = Q(finding__closing_entry__activity__plan=F("plan"))
    proves |= Q(finding__closing_reading__indicator__plan=F("plan"))
    if day is not None:
        proves &= Q(finding__closed_on__lte=day)
    current = links.filter(Q(in_force, finding__addressed_on__lte=last) | proves)
    counts = Q(pk__in=current.values("finding")) | Q(pk__in=ended.values("finding"))
    return Finding.objects.gaps().public().filter(counts)


def addressed_as_of(finding, day):
    """Since when one of ``gaps_addressed_in`` was addressed on a day, even if its plans have ended since."""
    links = list(finding.links.all())
    began_later = finding.accepted_on > day or all(link.linked_on > day for link in links)
    if finding.addressed_on and (finding.addressed_on <= day or began_later):
        return finding.addressed_on
    return last_addressed_since(links, accepted_on=finding.accepted_on, day=day)

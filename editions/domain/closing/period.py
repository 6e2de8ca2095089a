"""The years that the closing report covers."""

from editions.domain.closing.document import programme_reports
from editions.models import ClosingVersion, YearEdition


def covered_years(version: ClosingVersion | None) -> list[int]:
    """Oldest first. Without a version, those that it would cover now. One query."""
    if version is None:
        reports = programme_reports()
    else:
        reports = YearEdition.objects.filter(sha256__in=[row["sha256"] for row in version.document["reports"]])
    return sorted(reports.values_list("year__year", flat=True))

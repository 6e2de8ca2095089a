"""A published closing report that should be published again (see ``filing.data_checks``)."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council.domain.minutes.canonical import digest
from editions.domain.closing.document import programme_reports
from editions.domain.document.handover import sign_off
from editions.models import ClosingReport, ClosingVersion
from filing.data_checks import DataCheck, Finding


def outdated_report() -> Iterator[Finding]:
    report = ClosingReport.objects.filter(is_published=True).first()
    if report is None:
        return
    url = reverse("admin:editions_closingreport_change", args=[report.pk])
    action = _("Check it and publish it again")
    version = ClosingVersion.objects.first()
    hashes = [edition.sha256 for edition in programme_reports()]
    if version is None:
        problem = _("The closing report was published without a date, and its figures can still change.")
        yield Finding("undated", problem, url, action)
    elif hashes != [row["sha256"] for row in version.document["reports"]]:
        problem = _("An annual report was published, corrected or withdrawn after the closing report.")
        yield Finding(f"{version.number}/{digest(hashes)}", problem, url, action)
    elif (handed_over := sign_off()) != version.document.get("handed_over"):
        problem = _("The closing report does not state the handover as it is now recorded.")
        yield Finding(f"{version.number}/{digest([handed_over])}", problem, url, action)


OUTDATED = DataCheck("closing-report", gettext_lazy("Closing report"), "editions.change_closingreport", outdated_report)

"""Publishing the closing report."""

from django.db import transaction

from accounts.models import User
from council.domain.minutes.canonical import digest
from editions.domain.closing.document import closing_document
from editions.models import ClosingReport, ClosingVersion
from filing.services import record_change
from persian import clock


@transaction.atomic
def publish_closing_report(*, by: User | None) -> ClosingVersion:
    """Fix today's years, price index and text as a dated version. If nothing changed, the latest one is returned.

    Raises ValidationError if a judgement or an annual report is missing.
    """
    report = ClosingReport.objects.select_for_update().get()
    report.is_published = True
    report.clean()
    report.save(update_fields=["is_published"])
    document = closing_document(report) or {}
    latest = ClosingVersion.objects.first()
    if latest and latest.document == document:
        return latest
    version = ClosingVersion.objects.create(
        number=latest.number + 1 if latest else 1,
        document=document,
        published_at=clock.now(),
        published_by=by,
        is_sample=document["is_sample"],
    )
    record_change(version, by=by, old="", new="published", why=digest(document))
    return version

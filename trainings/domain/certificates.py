"""Who is still owed a certificate."""

from django.db.models import Exists, OuterRef, QuerySet

from trainings.models import Certificate, Enrolment
from trainings.models.learner import REMOVED


def awaiting_certificate() -> QuerySet[Enrolment]:
    """Those who completed a course and have no certificate, unless staff revoked it or their data was erased."""
    valid = Certificate.objects.valid().filter(enrolment=OuterRef("pk"))
    revoked = Certificate.objects.revoked_by_staff().filter(
        enrolment__course=OuterRef("course"), enrolment__learner=OuterRef("learner")
    )
    completed = Enrolment.objects.filter(state=Enrolment.State.COMPLETED, course__ended_without_attendance=False)
    return completed.filter(~Exists(valid), ~Exists(revoked)).exclude(learner__email__endswith=REMOVED)

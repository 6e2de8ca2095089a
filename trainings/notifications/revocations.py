"""Telling a learner that staff revoked their certificate, or reinstated it."""

from django.utils.translation import gettext_lazy

from council.models import Cluster
from post.services import send_letter
from trainings.domain.recipients import told_of_place
from trainings.models import Certificate
from trainings.notifications import message_kinds as kinds

REVOKED = gettext_lazy("Your certificate was revoked: %(course)s")
REINSTATED = gettext_lazy("Your certificate is valid again: %(course)s")


def tell_of_validity(certificate: Certificate) -> None:
    """Say whether it is valid now. The message is dropped if that changes again before it is sent."""
    enrolment = certificate.enrolment
    people = told_of_place(enrolment)
    if not people:
        return
    is_revoked = certificate.revoked_at is not None
    step = "revoked" if is_revoked else "reinstated"
    context = {
        "person": enrolment.learner.full_name,
        "course": enrolment.course,
        "certificate": certificate,
        "cluster": Cluster.objects.first(),
    }
    send_letter(
        people[0],
        "trainings/email/revocation",
        context,
        subject=REVOKED if is_revoked else REINSTATED,
        language=enrolment.learner.language,
        key=f"certificate/{certificate.code}/{step}/{certificate.times_reinstated}",
        kind=kinds.REVOCATION if is_revoked else kinds.CERTIFICATE,
        about=enrolment,
        facts={"certificate": certificate.pk},
    )

"""How enrolments and jobs are merged when two records of a firm become one. Certificates are not touched."""

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from members.registries.merging import Move, OnePer, register


def register_rules() -> None:
    register("trainings.Vacancy.firm", Move())
    register("trainings.Enrolment.firm", Move())
    register("trainings.EnrolmentRequest.firm", Move(is_confidential=True))
    register(
        "trainings.Learner.added_by_firm",
        OnePer(
            fields=("full_name",),
            among=Q(email=None, mobile=None, user=None),
            subject=lambda learner, _other: _("Both have sent a learner named %(name)s") % {"name": learner},
            outcome=gettext_lazy("They remain two learners, each with their own courses and certificates."),
        ),
    )

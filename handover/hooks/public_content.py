"""The handover's public files that can be withheld."""

from django.db.models import Q

from filing.withholding import Content, register
from handover.models import Assessment, AssessmentEvidence

register(
    Content(
        "assessment-evidence",
        AssessmentEvidence,
        ["handover.change_assessmentevidence", "handover.assess_criterion"],
        file="file",
        condition=Q(is_public=True),
        parents={Assessment: "assessment"},
        record=lambda row: row.assessment,
    )
)

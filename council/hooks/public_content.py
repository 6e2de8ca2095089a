"""The council's public files that can be withheld."""

from django.db.models import Q
from django.urls import reverse

from council.models import Agreement, BrandVersion, Cluster, Institution, Meeting, MeetingFile, PaperMinutes
from filing.withholding import Content, register

register(
    Content(
        "meeting-file",
        MeetingFile,
        ["council.change_meeting"],
        file="file",
        parents={Meeting: "meeting"},
        record=lambda row: row.meeting,
        page=lambda meeting: reverse("admin:council_meeting_files", args=[meeting.pk]),
    )
)
register(
    Content(
        "paper-minutes",
        PaperMinutes,
        ["council.change_paperminutes"],
        file="scan",
        condition=Q(is_public=True),
        record=lambda row: row.decision,
        page=lambda decision: reverse("admin:earlier_decision"),
    )
)
register(
    Content(
        "agreement",
        Agreement,
        ["council.change_agreement"],
        file="file",
        condition=Q(is_file_public=True),
        parents={Institution: "institution"},
        record=lambda row: row.institution,
    )
)
register(Content("institution-logo", Institution, ["council.change_institution"], file="logo"))
register(Content("home-picture", Cluster, ["council.change_cluster"], file="picture"))
register(
    Content(  # earlier logos stay public too, for the emails that show them
        "cluster-logo",
        BrandVersion,
        ["council.change_cluster"],
        file="logo",
        parents={Cluster: ""},
        record=lambda row: Cluster.objects.get(),
    )
)

"""The handover as an optional module."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register

register(
    Module(
        key="handover",
        title=_("Handover"),
        description=_("Tasks and criteria for handing the cluster over to its members’ network."),
        order=50,
        urls=("handover:*", "admin:handover_*"),
        except_urls=("admin:handover_networkofficer_*",),
        published=("handover:scorecard",),
        code=("handover.*",),
        help_pages=("handover",),
        fields=("handover_due_year",),
    )
)

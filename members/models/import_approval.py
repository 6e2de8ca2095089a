"""“Approve all” for an import with too many firms for one request."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from core.db.constraints import once
from members.models.imports import ImportJob
from members.models.membership import Channel
from persian.fields import part_of
from post.models import OrderedWork


class ApprovalJob(OrderedWork):
    """What the approver chose, and how far the worker is: ``done`` of ``total`` firms have become members."""

    source = part_of(ImportJob, _("import job"), related_name="approvals")
    channel = models.CharField(max_length=16, choices=Channel.choices, blank=True, editable=False)
    joined_on = models.DateField(null=True, editable=False)
    invites = models.BooleanField(default=False, editable=False)
    invited = models.PositiveIntegerField(default=0, editable=False)

    class Meta(OrderedWork.Meta):
        verbose_name = _("approval of imported firms")
        verbose_name_plural = _("approvals of imported firms")
        constraints = [once(["source"], "approvaljob_one_at_a_time", condition=Q(state__in=["waiting", "running"]))]

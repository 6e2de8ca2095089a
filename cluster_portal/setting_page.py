"""The page of a setting that is stored in the cluster's row, and so needs one."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from cluster_portal.context import cluster_of
from core.admin.confirmation import confirm_step
from core.refusals import BlockedError
from council.models import Cluster


def setting_page(request: HttpRequest, **step: Any) -> HttpResponse:
    def check() -> None:
        if cluster_of(request) is None:
            url = reverse("admin:council_cluster_add") if request.user.has_perm("council.add_cluster") else ""
            raise BlockedError(_("You can change this setting once the cluster has a name."), url=url, code="cluster")

    return confirm_step(request, model=Cluster, button=_("Save"), check=check, back=reverse("admin:index"), **step)

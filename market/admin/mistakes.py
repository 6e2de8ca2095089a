"""“Delete: entered by mistake” for requests and findings."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import confirm_deletion
from core.admin.pages import for_who_may
from market.hooks.findings.queues import JUDGE
from market.models import Finding, Need
from market.models.need import POST
from market.services.need_deletion import delete_need, require_deletable


@for_who_may(POST)
def need_mistake(request: HttpRequest, pk: int) -> HttpResponse:
    need = get_object_or_404(Need, pk=pk)
    return confirm_deletion(
        request,
        need,
        back=reverse("market:need_desk", args=[need.number]),
        success_url=reverse("admin:market_need_changelist"),
        check=partial(require_deletable, need),
        perform=partial(delete_need, need=need, by=signed_in_user(request)),
    )


@for_who_may(JUDGE)
def finding_mistake(request: HttpRequest, pk: int) -> HttpResponse:
    return confirm_deletion(
        request,
        get_object_or_404(Finding, pk=pk),
        back=reverse("admin:market_finding_change", args=[pk]),
        success_url=reverse("admin:market_finding_changelist"),
    )

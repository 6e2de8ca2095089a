"""The page that returns a reported purchase to review."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from market.models import ProcurementCase
from market.notifications.letters import notification_text
from market.services.case_reopening import reopen_case, reopening_permission, require_reopenable
from market.services.cases import CHECK


def is_reopenable(case: ProcurementCase, user: User) -> bool:
    return case.state != case.State.SUBMITTED and case.batch is None and user.has_perm(reopening_permission(case))


@for_who_may(CHECK)
def case_reopen(request: HttpRequest, pk: int) -> HttpResponse:
    case = get_object_or_404(ProcurementCase.objects.visible_to(request.user), pk=pk)
    consequences = [_("The case can be corrected, and does not count until it is reviewed and counted again.")]
    if case.is_released:
        consequences.append(_("Its names are no longer public."))
    if not case.is_open:
        consequences.append(notification_text(case))
    return confirm_step(
        request,
        model=ProcurementCase,
        title=_("Reopen the case"),
        subject=case,
        consequences=consequences,
        check=partial(require_reopenable, case, signed_in_user(request)),
        perform=partial(reopen_case, case=case, by=signed_in_user(request)),
        back=reverse("admin:market_procurementcase_change", args=[case.pk]),
        done=_("The case was reopened."),
    )

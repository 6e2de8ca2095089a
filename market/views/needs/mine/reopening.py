"""The pages on which staff and buyers undo a step of a request."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from core.admin.confirmation import PORTAL_PAGE, ReasonForm, confirm_step
from core.admin.pages import read_or_write
from market.models import Need
from market.services import need_reopening as services
from market.services.need_cases import has_case
from market.views.needs.explaining import is_too_often
from market.views.needs.mine.forms import DeadlineForm
from market.views.needs.mine.reading import works_in_admin
from market.views.needs.mine.views import for_buyers, own_need
from post.outcome import NOT_SENT, if_sent


class DeadlineReasonForm(ReasonForm, DeadlineForm):
    pass


@read_or_write
@for_buyers
def need_reopen(request: HttpRequest, number: int) -> HttpResponse:
    need = own_need(request, number)
    consequences = [_("The outcome will be recorded again. Bids stay as they are and cannot be changed.")]
    if not need.is_state_purchase:
        consequences.append(if_sent(_("The firms that bid are notified, and read your reason."), NOT_SENT))
    elif need.outcome == Need.Outcome.CANCELLED:
        consequences.append(if_sent(_("The firms that were told of the cancellation are notified."), NOT_SENT))
    if has_case(need):
        consequences.append(_("Case %(case)s is rejected, so the purchase is not counted twice.") % {"case": need.case})
    return _confirm(
        request,
        need,
        services.reopen_need,
        title=_("Undo the outcome"),
        consequences=consequences,
        check=partial(services.require_outcome_undoable, need, signed_in_user(request)),
        done=_("The outcome was undone. Record the right one."),
    )


@read_or_write
@for_buyers
def need_restore(request: HttpRequest, number: int) -> HttpResponse:
    need = own_need(request, number)
    consequences = [_("The request becomes a draft again.")]
    if need.opened_at:
        consequences = [if_sent(_("The firms that were told of the cancellation are notified."), NOT_SENT)]
        if not need.is_state_purchase:
            consequences.append(_("Earlier bids are valid again, and can be changed or withdrawn until the deadline."))
    return _confirm(
        request,
        need,
        services.restore_need,
        title=_("Restore the request"),
        consequences=consequences,
        form_class=DeadlineReasonForm if services.needs_new_deadline(need) else ReasonForm,
        check=partial(services.require_restorable, need),
        done=_("The request was restored."),
    )


@read_or_write
@for_buyers
def need_deadline(request: HttpRequest, number: int) -> HttpResponse:
    need = own_need(request, number)
    return _confirm(
        request,
        need,
        services.correct_deadline,
        title=_("Correct the deadline"),
        consequences=[
            if_sent(
                _("The new deadline and your reason are published as an addendum, and the firms are notified."),
                _("The new deadline and your reason are published as an addendum."),
            ),
            _("An earlier deadline must leave the firms at least three days."),
        ],
        form_class=DeadlineReasonForm,
        check=partial(services.require_open, need),
        done=_("The addendum was published."),
    )


def _confirm(
    request: HttpRequest,
    need: Need,
    service: Callable[..., Need],
    form_class: type[forms.Form] = ReasonForm,
    **page: Any,
) -> HttpResponse:
    def throttled_form(**data: Any) -> forms.Form:
        form = form_class(**data)
        is_too_often(request, form, "add", f"need-{need.pk}")
        return form

    if not works_in_admin(request.user):
        page |= {"template": PORTAL_PAGE, "context": {"room": "market"}}
    return confirm_step(
        request,
        model=Need,
        subject=need,
        form_class=throttled_form,
        perform=partial(service, need=need, by=request.user),
        back=reverse("market:need_desk", args=[need.number]),
        **page,
    )

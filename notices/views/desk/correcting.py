"""The pages on which a notice, a gathering or a joint purchase is corrected or reopened after it was sent."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from core.admin.confirmation import PORTAL_PAGE, confirm_step
from core.admin.pages import read_or_write
from filing.versions import VersionedModelForm
from notices.domain.states import is_current, may_postpone, may_record_past
from notices.models import Notice
from notices.services import has_amounts
from notices.services.buying import correct_call
from notices.services.reopening import reopen_notice
from notices.views.buying.forms import AmountField, CallForm
from notices.views.desk.forms import NoticeForm
from notices.views.desk.reporting import report
from post.outcome import NOT_SENT, if_sent


class NoticeCorrectionForm(VersionedModelForm):
    """Sender and audience stay as they are."""

    use_required_attribute = False

    held_on, starts_at, ends_at, last_day = (
        NoticeForm.base_fields[name] for name in ("held_on", "starts_at", "ends_at", "last_day")
    )
    field_order = ["title", "text", "website", "last_day", "held_on", "starts_at", "ends_at", "place"]

    class Meta(NoticeForm.Meta):
        fields = [*NoticeForm.Meta.fields, "held_on", "starts_at", "ends_at", "last_day"]


class CallCorrectionForm(VersionedModelForm):
    use_required_attribute = False

    amount = AmountField(label=gettext_lazy("Quantity your firm needs"))
    unit, last_day = (CallForm.base_fields[name] for name in ("unit", "last_day"))
    field_order = CallForm.field_order

    class Meta(CallForm.Meta):
        pass

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if own := self.instance.replies.filter(firm=self.instance.from_firm_id).first():
            self.initial["amount"] = own.amount
        else:
            del self.fields["amount"]
        if has_amounts(self.instance):
            self.fields["unit"].disabled = True
            self.fields["unit"].help_text = _(
                "Other firms have already replied using this unit, so it cannot be changed."
            )


@never_cache
@login_required
@read_or_write
def notice_correct(request: HttpRequest, pk: int) -> HttpResponse:
    notice = get_object_or_404(Notice.objects.visible_to(request.user).select_related("from_firm"), pk=pk)
    back = reverse("notices:buying" if notice.unit else "notices:notice", args=[pk])
    form_class = partial(CallCorrectionForm if notice.unit else NoticeCorrectionForm, instance=notice)
    is_past = may_record_past(notice, request.user)
    if not (is_past or is_current(notice)):
        reason = _("This notice has expired or been cancelled, so it can no longer be corrected.")
        if request.method == "POST":
            return closed_form(request, reason, back=back, form=form_class(request.POST))
        messages.info(request, reason)
        return redirect(back)

    def correct(**values: Any) -> None:
        outcome = correct_call(notice=notice, values=values, amount=values.get("amount"), by=signed_in_user(request))
        messages.success(request, _("Saved."))
        if outcome is not None:
            report(request, notice, outcome)

    told = _("Every firm that was notified will get one message with the new details. Existing replies are kept.")
    untold = _("The gathering is over, so nobody is notified.")
    if may_postpone(notice):
        untold = if_sent(_("The gathering is over. Firms are notified only if you move it to a later time."), untold)
    return confirm_step(
        request,
        title=_("Make a correction"),
        subject=str(notice),  # before the form changes its title
        consequences=[untold if is_past else if_sent(told, NOT_SENT)],
        form_class=form_class,
        button=_("Save") if is_past else if_sent(_("Save and notify the firms"), _("Save")),
        perform=correct,
        back=back,
        template=PORTAL_PAGE,
        context={"room": "members"},
    )


@never_cache
@login_required
@read_or_write
def notice_reopen(request: HttpRequest, pk: int) -> HttpResponse:
    notice = get_object_or_404(Notice.objects.visible_to(request.user), pk=pk)
    if notice.bought_on:
        told = _("The recorded outcome is removed and the participants are told. You can then record it again.")
        untold = _("The recorded outcome is removed. You can then record it again.")
    else:
        told = _("Replies remain valid. Unless its date has passed, the firms are told that it goes ahead.")
        untold = _("Replies remain valid.")
    return confirm_step(
        request,
        model=Notice,
        title=_("Reopen"),
        subject=notice,
        consequences=[if_sent(told, untold)],
        perform=lambda why: report(request, notice, reopen_notice(notice=notice, why=why, by=signed_in_user(request))),
        back=reverse("notices:buying" if notice.unit else "notices:notice", args=[pk]),
        done=_("Saved."),
        template=PORTAL_PAGE,
        context={"room": "members"},
    )

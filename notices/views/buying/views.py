"""Views for joint purchases."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.db.models import Sum
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache

from accounts.domain.current_user import signed_in_user
from accounts.registries.start import Ask
from accounts.views.guards.closed_forms import closed_form
from core.admin.confirmation import PORTAL_PAGE, confirm_step
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from members.models import Firm
from notices import services
from notices.domain.senders import buyers_of
from notices.domain.states import closed_because, is_current
from notices.models import SEND, Notice
from notices.services.buying import ask_to_buy, is_over, note_and_tell
from notices.views.buying.forms import BoughtForm, CallForm
from notices.views.desk.delivery import delivery_context
from notices.views.desk.forms import CancelForm
from notices.views.desk.reporting import report, report_new
from notices.views.desk.views import send_once
from post.outcome import Outcome


@never_cache
@login_required
@read_or_write
def buying_new(request: HttpRequest) -> HttpResponse:
    """Start a joint purchase; the worker notifies the members."""
    buyers = buyers_of(signed_in_user(request))
    if not buyers:
        raise PermissionDenied(
            _("Joint purchases are for members of a network. Ask the secretariat which network suits your firm.")
        )
    asked = request.GET.get("firm", "")
    initial = next((buyer.key for buyer in buyers if buyer.from_firm and buyer.from_firm.tracking_code == asked), None)

    def send(form: CallForm) -> HttpResponse:
        notice = send_once(request, partial(ask_to_buy, notice=form.instance, amount=form.cleaned_data.get("amount")))
        report_new(request, notice)
        return redirect("notices:buying", notice.pk)

    explanation = _(
        "Members of your network say how much they need with one click. After the deadline, you can see who they are "
        "and buy for everyone."
    )
    return confirm_step(
        request,
        title=_("Who else needs this?"),
        subject=buyers[0].name if len(buyers) == 1 else _("My account"),
        consequences=[explanation],
        form_class=partial(CallForm, buyers=buyers, initial={"asker": initial} if initial else None),
        button=_("Ask the members"),
        save=send,
        back=reverse("accounts:home"),
        template=PORTAL_PAGE,
        context={"room": "members"},
    )


@never_cache
@login_required
@read_or_write
def buying(request: HttpRequest, pk: int) -> HttpResponse:
    """Show only a count until the deadline; then the participants, the total and the outcome form."""
    rows = Notice.objects.visible_to(request.user).exclude(unit="")
    notice = get_object_or_404(rows.select_related("from_firm", "from_network", "to_network"), pk=pk)
    bought, cancel = build_forms(request, notice)
    if request.method != "POST":
        return show_purchase(request, notice, bought, cancel)
    if not any(form and form.is_bound for form in (bought, cancel)):
        # The form is not on offer now: for example, the purchase was cancelled while this page was open.
        typed = CancelForm() if "why" in request.POST else BoughtForm()
        return closed_form(request, why_not_saved(notice), back=request.path, form=typed)
    if bought and save_form(request, notice, bought, note_and_tell, _("The purchase was recorded.")):
        return redirect("notices:buying", pk)
    if cancel and save_form(request, notice, cancel, services.cancel_and_tell, _("This has been cancelled.")):
        return redirect("notices:buying", pk)
    return show_purchase(request, notice, bought, cancel)


def is_open(notice: Notice) -> bool:
    return not notice.bought_on and not notice.is_cancelled


def is_paused(notice: Notice) -> bool:
    return is_open(notice) and notice.is_asker_inactive


def may_see_participants(request: HttpRequest, notice: Notice) -> bool:
    if not is_over(notice):
        return False
    # If the organising firm has left or is suspended, only the secretariat sees who replied.
    return not is_paused(notice) or request.user.has_perm(SEND)


def build_forms(request: HttpRequest, notice: Notice) -> tuple[BoughtForm | None, BaseForm | None]:
    """Return the forms to record and to cancel the purchase, each bound if it was submitted and None if not offered."""
    if not is_open(notice):
        return None, None
    bought = None
    if may_see_participants(request, notice):
        bought = BoughtForm(request.POST if "bought" in request.POST else None)
    cancel = CancelForm(request.POST if "why" in request.POST else None)
    return bought, cancel


def save_form(
    request: HttpRequest, notice: Notice, form: BaseForm, service: Callable[..., tuple[Notice, Outcome]], success: str
) -> bool:
    """Pass a valid form to the service, and return whether it saved. A refusal is added to the form's errors."""
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            _notice, outcome = service(notice=notice, by=signed_in_user(request), **form.cleaned_data)
            messages.success(request, success)
            report(request, notice, outcome)
            return True
    return False


def show_purchase(
    request: HttpRequest, notice: Notice, bought: BoughtForm | None, cancel: BaseForm | None
) -> HttpResponse:
    replies = services.coming(notice).select_related("firm")
    context = {
        "room": "members",
        "notice": notice,
        "delivery": delivery_context(signed_in_user(request), notice),
        "count": replies.count(),
        "bought": bought,
        "cancel": cancel,
        "may_correct": is_current(notice),
        "paused": closed_because(notice) if is_paused(notice) else "",
    }
    if may_see_participants(request, notice):
        context |= {"replies": replies, "sum": replies.aggregate(sum=Sum("amount"))["sum"]}
    is_refused = any(form and form.errors for form in (bought, cancel))
    return render(request, "notices/buying/call.html", context, status=REFUSED if is_refused else 200)


def why_not_saved(notice: Notice) -> str:
    if notice.bought_on:
        return _("The outcome has already been recorded. Reload the page to see it.")
    return closed_because(notice) or _("Members can still reply. Record the purchase after the deadline.")


def purchases_to_note(firms: list[Firm], _user: Any) -> list[Ask]:
    """Start page tasks: joint purchases past their deadline without an outcome. One query."""
    rows = Notice.objects.filter(from_firm__in=firms, bought_on=None, state=Notice.State.SENT).exclude(unit="")
    return [
        Ask(
            title=str(notice),
            url=reverse("notices:buying", args=[notice.pk]),
            button=_("See who is buying with you"),
            facts=[_("The members of your network have replied.")],
            since=notice.last_day,
            place=notice.from_firm.tracking_code if notice.from_firm else "",
            is_sample=notice.is_sample,
        )
        for notice in rows.select_related("from_firm")
        if is_over(notice) and is_current(notice)
    ]

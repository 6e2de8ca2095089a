"""Joint bid views: the leader invites or removes partners, who accept or decline."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from accounts.domain.current_user import signed_in_user
from accounts.domain.links import OpenedLink
from accounts.models import User
from accounts.views.guards.link_pages import link_view
from core.admin.pages import read_or_write
from core.forms.errors import refusal_in, refusal_told
from market.domain.needs.links import JOINT_BID
from market.domain.needs.people import buyer_contact
from market.models import AnswerPartner, NeedAnswer
from market.services import joint as services
from market.views.closed import closed_page
from market.views.needs.firm.partners import PartnerForm, readable
from market.views.needs.firm.views import need_page, public_needs
from members.models import Firm
from members.views.desk.views import own_firm
from persian.digits import sent_number


@require_POST
@own_firm
def firm_need_partners(request: HttpRequest, firm: Firm, number: int) -> HttpResponse:
    """Invite or remove a partner."""
    answers = NeedAnswer.objects.select_related("need")
    answer = get_object_or_404(answers, firm=firm, need__in=public_needs(), need__number=number)
    if "out" in request.POST:
        partner = answer.partners.filter(pk=sent_number(request.POST["out"], 0)).first()
        with refusal_told(request):
            if partner:
                services.drop_partner(partner=partner, by=signed_in_user(request))
            messages.success(request, _("The bid continues without this partner."))
        return back(firm, number)
    form = PartnerForm(request.POST, leader=firm)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            asked = services.ask_partner(answer=answer, by=signed_in_user(request), **form.cleaned_data)
            messages.success(
                request, _("The firm has been invited. Once it confirms, the buyer will see it as your partner.")
            )
            if asked.delivery and asked.delivery.unreachable:
                messages.warning(request, asked.delivery.unreachable_text)
            return back(firm, number)
    answer = answers.select_related("firm").get(pk=answer.pk)
    if not (answer.need.is_open and answer.state == answer.State.SUBMITTED and answer.firm.state == Firm.State.ACTIVE):
        return closed_page(request, form, reverse("market:firm_need", args=[firm.tracking_code, number]))
    return need_page(request, firm, number, partner=form)


def back(firm: Firm, number: int) -> HttpResponse:
    return redirect("market:firm_need", firm.tracking_code, number)


@require_POST
@own_firm
def firm_need_join(request: HttpRequest, firm: Firm, number: int) -> HttpResponse:
    """Accept or decline a joint bid from the firm's account."""
    rows = AnswerPartner.objects.select_related("answer__need")
    partner = rows.filter(firm=firm, answer__need__number=number, pk=sent_number(request.POST.get("partner", ""), 0))
    answer_leader(request, partner.first(), by=signed_in_user(request))
    return back(firm, number)


def answer_leader(request: HttpRequest, partner: AnswerPartner | None, *, by: User | None = None) -> None:
    """Apply the partner's reply; errors are shown on the next page."""
    with refusal_told(request):
        if "no" in request.POST:
            outcome = services.leave_answer(partner=partner, by=by) if partner else None
            messages.success(request, _("Your firm is not part of this bid."))
            if outcome and (outcome.queued or outcome.unreachable):
                outcome.report(request)
        elif partner:
            services.confirm_partner(partner=partner, seen=request.POST.get("seen", ""), by=by)
            messages.success(request, _("Your firm has joined this bid. You can withdraw until the deadline."))


@read_or_write
@link_view(JOINT_BID)
def need_together(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """Reply through a personal link. Only POST records it, because mail clients prefetch links."""
    partner = link.subject
    need = link.subject.answer.need
    if request.method == "POST":
        answer_leader(request, partner, by=link.user)
        if AnswerPartner.objects.filter(pk=partner.pk).exists():
            return redirect("market:need_together", link.token)
        return redirect("market:need_detail", need.number)
    context = {"room": "market", "partner": readable([partner], need, link.user)[0], "need": need, "token": link.token}
    if partner.answer.state == NeedAnswer.State.CHOSEN:
        context["buyer_contact"] = buyer_contact(need)
    return render(request, "market/needs/firm/together.html", context)

"""A firm's needs: which it can supply, its answers, and one need with the form of its answer."""

import uuid

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import OuterRef, Q, Subquery
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from accounts.registries.start import Offer
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import add_refusal, refusal_in, refusal_told
from filing.file_types import ACCEPTED
from filing.idempotency import claim_post
from market.domain.needs.links import SUBSCRIBE, find_firm
from market.domain.needs.matching import matching_needs
from market.domain.needs.people import buyer_contact
from market.models import Need, NeedAnswer
from market.services import answers as services
from market.services.explaining import ask_question
from market.views.closed import closed_page
from market.views.needs.explaining import QuestionForm, is_too_often, said_of
from market.views.needs.firm.partners import asked_in, may_join, partners_of, readable
from market.views.uploads import as_upload, retain_bid_file, retained_file
from members.domain.superseded import without_superseded
from members.models import Firm
from members.views.desk.views import own_firm
from persian.digits import localised
from persian.forms import NormalisedCharField, RialField


class AnswerForm(forms.Form):
    """``seen``: the version that the page showed, so that a colleague's change is not overwritten unseen."""

    text = NormalisedCharField(label=gettext_lazy("your bid"), max_length=4000, widget=forms.Textarea({"rows": 7}))
    price = RialField(
        label=gettext_lazy("price in rials"),
        help_text=gettext_lazy("Include everything the buyer will pay. Leave empty if the price is not yet known."),
        required=False,
    )
    keeps_upload = True
    upload = forms.FileField(
        label=gettext_lazy("file"),
        help_text=gettext_lazy("The file is renamed, so that its name cannot identify your firm."),
        required=False,
        widget=forms.FileInput({"accept": ACCEPTED}),
    )
    drop_file = forms.BooleanField(label=gettext_lazy("remove the file"), required=False)
    seen = forms.IntegerField(required=False, min_value=0, widget=forms.HiddenInput)

    def __init__(self, *args, answer=None, by=None, **kwargs):
        self.by, self.retained = by, None
        if answer:
            kwargs["initial"] = {"text": answer.text, "price": answer.price, "seen": answer.row_version}
        super().__init__(*args, **kwargs)
        if not (answer and answer.file_id):
            del self.fields["drop_file"]

    def clean_upload(self):
        if self.cleaned_data["upload"]:
            return self.cleaned_data["upload"]
        self.retained = retained_file(self.data, self.by)
        return as_upload(self.retained) if self.retained else None

    def retain_upload(self):
        """Before the form is shown again: a browser does not resend the chosen file."""
        if self.files.get("upload") and "upload" not in self.errors:
            try:
                self.retained = retain_bid_file(self.files["upload"], self.by)
            except ValidationError as refusal:
                if not set(refusal.messages) & set(self.non_field_errors()):
                    self.add_error("upload", refusal)


ON_THE_DESK = 50


def open_needs(firm):
    """Needs that the firm can supply now, the soonest deadline first, each with ``answered``: its own answer's state.

    None for a firm that is no active member. A query and the one that is returned.
    """
    if firm.state != Firm.State.ACTIVE:
        return Need.objects.none()
    own = NeedAnswer.objects.filter(need=OuterRef("pk"), firm=firm).values("state")[:1]
    return matching_needs(firm).select_related("institution").annotate(answered=Subquery(own))


def answers_of(firm):
    """Everything that the firm answered, alone or as a partner, the newest need first."""
    own = NeedAnswer.objects.filter(pk__in=NeedAnswer.objects.behind([firm.pk]).values("pk"))
    return own.select_related("need__institution").order_by("-need__number")


def wants_letters(firm):
    """Whether it is written to: its last word, else what it said when it registered. One query."""
    row = getattr(firm, "need_letters", None)
    return row.is_on if row else bool(firm.wants_requests)


ON_A_PAGE = 20


@require_safe
@own_firm
def firm_needs(request, firm):
    """Needs to answer, those that end soonest, and everything that the firm answered. Four queries at any size."""
    page = Paginator(answers_of(firm), ON_A_PAGE).get_page(request.GET.get("page"))
    needs = list(open_needs(firm)[:ON_THE_DESK])
    return show(request, firm, "needs", needs=needs, page=page)


@read_or_write
@own_firm
def firm_letters(request, firm):
    """Letters about needs that match, on or off."""
    if request.method != "POST":
        return show(request, firm, "letters", wants_letters=wants_letters(firm))
    is_on = request.POST.get("letters") == "on"
    services.set_letters(firm=firm, is_on=is_on, by=request.user)
    words = _("Your firm will be notified of matching requests.") if is_on else _("Request alerts are turned off.")
    messages.success(request, words)
    return redirect("market:firm_need_letters", firm.tracking_code)


@read_or_write
@own_firm
def firm_need(request, firm, number):
    """One need with the firm's own answer; POST writes it. What was refused comes back as it was typed."""
    if request.method != "POST":
        return need_page(request, firm, number)
    need = get_object_or_404(public_needs(), number=number)
    form = AnswerForm(request.POST, request.FILES, answer=own_answer(need, firm), by=request.user)
    if form.is_valid() and file_once(request, firm, need, form):
        return redirect("market:firm_need", firm.tracking_code, need.number)
    firm.refresh_from_db(fields=["state"])
    return need_page(request, firm, number, form=form)


@require_POST
@own_firm
def firm_need_ask(request, firm, number):
    """A question to the buyer."""
    need = get_object_or_404(public_needs(), number=number)
    form = QuestionForm(request.POST, auto_id="id_question_%s")
    page = reverse("market:firm_need", args=[firm.tracking_code, number])
    if form.is_valid() and not is_too_often(request, form, "ask", f"firm-{firm.pk}"):
        with refusal_in(form):
            asked = ask_question(need=need, firm=firm, by=request.user, text=form.cleaned_data["text"])
            if asked.delivery is None or asked.delivery.reached:
                messages.success(
                    request,
                    _("Your question was sent to the buyer. The answer will appear here, and you will be notified."),
                )
            else:
                messages.warning(
                    request, _("Your question was saved, but none of the buyer’s representatives could be notified.")
                )
            return redirect(page + "#questions")
    if not (public_needs().get(pk=need.pk).takes_questions and firm.state == Firm.State.ACTIVE):
        return closed_page(request, form, page)
    return need_page(request, firm, number, question=form)


def need_page(request, firm, number, *, form=None, question=None, partner=None):
    """``form``, ``question``, ``partner``: what was refused, as it was typed."""
    need = get_object_or_404(public_needs(), number=number)
    answer = own_answer(need, firm)
    is_active = firm.state == Firm.State.ACTIVE
    context = {
        "need": need,
        "answer": answer,
        "form": form or AnswerForm(answer=answer),
        "key": uuid.uuid4().hex,
        "may_answer": is_active and need.is_open,
        "question": question
        or (QuestionForm(auto_id="id_question_%s") if is_active and need.takes_questions else None),
    }
    if form and context["may_answer"]:
        form.retain_upload()
    context |= said_of(need, need.questions.filter(Q(answered_at__isnull=False) | Q(firm=firm)))
    context["joined"] = readable(asked_in(need, firm), need, request.user)
    if any(bid.state == bid.State.CHOSEN for bid in filter(None, [answer, *(row.answer for row in context["joined"])])):
        context["buyer_contact"] = buyer_contact(need)
    context["may_join"] = may_join(firm, answer, is_open=context["may_answer"])
    if answer:
        context |= partners_of(answer, firm, partner)
    return show(request, firm, "need", status=REFUSED if form or question or partner else 200, **context)


@require_safe
@never_cache
@login_required
def need_own(request, number):
    """From the public page of a need to the same need at one's own firm; who acts for several chooses."""
    need = get_object_or_404(public_needs(), number=number)
    firms = without_superseded(list(Firm.objects.of(request.user).order_by("sort_text", "pk")))
    if len(firms) == 1:
        return redirect("market:firm_need", firms[0].tracking_code, number)
    return render(request, "market/needs/firm/choose.html", {"room": "market", "need": need, "firms": firms})


def public_needs():
    return Need.objects.filter(opened_at__isnull=False).select_related("institution", "file", "posted_by")


def own_answer(need, firm):
    return NeedAnswer.objects.filter(need=need, firm=firm).select_related("file", "need").first()


def file_once(request, firm, need, form):
    """Whether it is written; the same page with the same content writes nothing again. A refusal stands in the form.

    Of an answer that changed meanwhile the form shown again carries the new version: sending once more is knowingly.
    """
    try:
        with transaction.atomic():
            if claim_post(request, "answer need").is_first:
                services.file_answer(need=need, firm=firm, by=request.user, **form.cleaned_data)
            else:
                services.require_seen(own_answer(need, firm), (form.cleaned_data["seen"] or 0) + 1)
    except ValidationError as refusal:
        add_refusal(form, refusal)
        if getattr(refusal, "code", None) == "changed":
            show_version(form, own_answer(need, firm))
        return False
    messages.success(request, _("Your bid was saved. It is sealed until the deadline."))
    return True


def show_version(form, answer):
    form.data = form.data.copy()
    form.data["seen"] = str(answer.row_version) if answer else ""


@require_POST
@own_firm
def firm_need_withdraw(request, firm, number):
    answer = get_object_or_404(NeedAnswer.objects.select_related("need"), firm=firm, need__number=number)
    with refusal_told(request):
        services.withdraw_answer(answer=answer, by=request.user)
        messages.success(request, _("Your bid was withdrawn. You can resubmit it until the deadline."))
    return redirect("market:firm_need", firm.tracking_code, number)


def show(request, firm, name, *, status=200, **context):
    context |= {"room": "members", "firm": firm, "here": "needs"}
    return render(request, f"market/needs/firm/{name}.html", context, status=status)


@csrf_exempt  # mail programs stop letters by themselves, and the link is the right to do it (RFC 8058)
@never_cache
@read_or_write
def need_letters_stop(request, token):
    """One button that stops the letters of a firm. Looking changes nothing: mail programs open links by themselves."""
    return choose_letters(request, find_firm(token), is_on=False)


@read_or_write
@link_view(SUBSCRIBE)
def need_letters_start(request, link):
    """The answer to the question of the first letter."""
    return choose_letters(request, link.subject, is_on=True, by=link.user)


def choose_letters(request, firm, *, is_on, by=None):
    if firm and request.method == "POST":
        services.set_letters(firm=firm, is_on=is_on, by=by)
        return redirect(request.path)
    context = {"firm": firm, "wants_letters": bool(firm) and wants_letters(firm), "is_on": is_on}
    return render(request, "market/needs/firm/stop.html", context | {"room": "market"}, status=200 if firm else 404)


def firm_panel(firm, user):
    """The row under “Activity”; None while the firm is no active member."""
    if firm.state != Firm.State.ACTIVE:
        return None
    count, url = open_needs(firm).count(), reverse("market:firm_needs", args=[firm.tracking_code])
    note = ngettext("%(count)s matching request", "%(count)s matching requests", count) % {"count": localised(count)}
    row = Offer(title=_("Buyer requests and your bids"), url=url, facts=[note], icon="bag")
    return {"row": row, "is_business": True}

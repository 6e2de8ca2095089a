"""Cases as their filers work at them: a firm at its desk, an agent or union on pages of their own."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.db import transaction
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.registries.start import Offer
from accounts.registries.waiting import Desk
from accounts.views.guards.closed_forms import closed_form
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in, refusal_told
from council.models import Institution, InstitutionAgent
from filing.idempotency import claim, content_digest, new_key
from filing.uploads import store_file
from market.domain.cases import reading
from market.models import ProcurementCase
from market.services.case_corrections import correct_case, require_unseen
from market.services.cases import add_evidence, file_case
from market.views.cases.forms import CaseForm, CorrectionForm, PaperForm
from market.views.closed import closed_page
from members.models import Firm
from members.views.desk.views import own_firm, posted
from persian.digits import localised


def send(request, form, **filer):
    """File what a valid form holds; gives the case. Raises ValidationError.

    ``filer``: ``firm`` or ``institution``, or neither.
    """
    case, is_first = file_once(request, form, filer)
    if is_first:
        messages.success(request, _("Thank you. Your case code is %(code)s. Staff will review it.") % {"code": case})
        twins = earlier(case)
        if twins:
            messages.warning(
                request,
                _("You have already reported a case with this request number: %(codes)s.")
                % {"codes": ", ".join(twins)},
            )
    return case


@transaction.atomic
def file_once(request, form, filer):
    """(the case, whether it is new): the same page sent again leads to the case that it made.

    Raises ValidationError for the same page with other words; the form then has a new key, for who means a second case.
    """
    key = [*(row.pk for row in filer.values()), form.cleaned_data["key"] or new_key()]
    page = claim("file case", *key, user=request.user, content=content_digest(request.POST, request.FILES))
    if page.is_first:
        case = file_case(by=request.user, **filer, **form.facts())
        page.save_result(case.code)
        return case, True
    if not page.is_same:
        form.data = form.data.copy()
        form.data["key"] = new_key()
        text = _(
            "This form was already submitted with different details and saved as case %(code)s. To correct that case, "
            "open it. Submitting again will create a second case."
        )
        raise ValidationError(text % {"code": page.result}, code="sent_before")
    return ProcurementCase.objects.get(code=page.result), False


def earlier(case):
    """The codes of the filer's own cases with the same need number: of others nobody is told here."""
    if not case.need_number:
        return []
    own = ProcurementCase.objects.filter(filer_key=case.filer_key, need_number=case.need_number)
    return list(own.exclude(pk=case.pk).order_by("filed_at").values_list("code", flat=True))


def paper(request, case):
    """The form of one more paper; None when it was added. Only of an open case."""
    form = PaperForm(posted(request), request.FILES or None)
    if request.method != "POST" or not form.is_valid():
        return form
    try:
        with transaction.atomic():
            file = store_file(form.cleaned_data["upload"], by=request.user)
            add_evidence(case=case, file=file, by=request.user)
    except ValidationError as refusal:
        form.add_error("upload", refusal.messages)
        return form
    messages.success(request, _("The document was added."))
    return None


def correction(request, case):
    """The form of a correction; None when it was made, or when it is too late and nothing was typed yet."""
    if request.method != "POST":
        with refusal_told(request):
            require_unseen(case)
            return CorrectionForm(by=request.user, case=case)
        return None
    form = CorrectionForm(request.POST, request.FILES, by=request.user, case=case)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            correct_case(case=case, by=request.user, seen=form.cleaned_data["seen"], **form.facts())
            messages.success(request, _("The report was corrected."))
            return None
    return form


def is_too_late(form, case):
    """Whether staff checked the case while its correction was being typed."""
    return form.is_bound and not ProcurementCase.objects.in_state(case.State.SUBMITTED).filter(pk=case.pk).exists()


ON_A_PAGE = 20


def firm_panel(firm, user):
    """The row under “Activity”; None while the firm is no active member."""
    if firm.state != Firm.State.ACTIVE:
        return None
    count, url = firm.cases.count(), reverse("market:firm_cases", args=[firm.tracking_code])
    note = _("%(count)s reported") % {"count": localised(count)} if count else _("Report a purchase")
    return {"row": Offer(title=_("Outside purchases"), url=url, facts=[note], icon="external")}


def show(request, firm, name, *, status=200, **context):
    context |= {"room": "members", "firm": firm, "here": "cases", "sample": firm.is_sample}
    context["list_url"] = reverse("market:firm_cases", args=[firm.tracking_code])
    return render(request, f"market/cases/{name}.html", context, status=status)


@require_safe
@own_firm
def firm_cases(request, firm):
    """All that the firm has filed. Three queries of its own."""
    page = Paginator(reading.listed(firm.cases), ON_A_PAGE).get_page(request.GET.get("page"))
    may_file = firm.state == Firm.State.ACTIVE
    return show(request, firm, "firm_list", page=page, cases=page.object_list, may_file=may_file)


@read_or_write
@own_firm
def firm_case_new(request, firm):
    """404 while the firm is no active member."""
    if firm.state != Firm.State.ACTIVE:
        if request.method != "POST":
            raise Http404
        back, form = reverse("market:firm_cases", args=[firm.tracking_code]), CaseForm(by=request.user, is_firm=True)
        return closed_form(request, _("Only active firms can report purchases."), back=back, form=form, status=404)
    form = CaseForm(posted(request), request.FILES or None, by=request.user, is_firm=True, initial={"key": new_key()})
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            case = send(request, form, firm=firm)
            return redirect("market:firm_case", firm.tracking_code, case.code)
    return show(request, firm, "firm_new", status=REFUSED if form.errors else 200, form=form)


@read_or_write
@own_firm
def firm_case(request, firm, code):
    """One case of the firm; POST adds a paper."""
    own = ProcurementCase.objects.visible_to(request.user).filter(firm=firm)
    case = get_object_or_404(reading.whole(own), code=code)
    form = paper(request, case)
    if form is None:
        return redirect("market:firm_case", firm.tracking_code, case.code)
    status = REFUSED if form.errors else 200
    return show(request, firm, "firm_case", status=status, form=form, **case_context(case))


@read_or_write
@own_firm
def firm_case_edit(request, firm, code):
    """What was sent, to be corrected."""
    own = ProcurementCase.objects.visible_to(request.user).filter(firm=firm)
    case = get_object_or_404(reading.whole(own), code=code)
    form = correction(request, case)
    if form is None:
        return redirect("market:firm_case", firm.tracking_code, case.code)
    if is_too_late(form, case):
        return closed_page(request, form, reverse("market:firm_case", args=[firm.tracking_code, case.code]))
    return show(request, firm, "firm_new", status=REFUSED if form.errors else 200, form=form, case=case)


def case_context(case):
    """What a filer sees of one case. Three queries."""
    place = [case.firm.tracking_code, case.code] if case.firm_id else [case.code]
    return {
        "case": case,
        "edit_url": reverse(f"market:{'firm' if case.firm_id else 'own'}_case_edit", args=place),
        "steps": reading.steps_for_filer(case),
        "reasons": list(case.reasons.all()),
        "papers": list(case.evidence.select_related("file")),
    }


def own_pages(user):
    """The page of who acts for an institution, offered on the page of the account. One query."""
    if not InstitutionAgent.objects.institutions_of(user).exists():
        return []
    return [Desk(_("Outside purchases"), reverse("market:own_cases"))]


def institutions_of(user):
    """Those that a person acts for. Raises Http404 for who acts for none. One query."""
    agencies = InstitutionAgent.objects.institutions_of(user)
    found = list(Institution.objects.filter(pk__in=agencies).order_by("sort_text", "pk"))
    if not found:
        raise Http404
    return found


def own_only(request, institutions):
    """Cases that these institutions filed, as far as this person sees them."""
    return ProcurementCase.objects.visible_to(request.user).filter(institution__in=[row.pk for row in institutions])


def show_own(request, name, institutions, *, status=200, **context):
    context |= {"institutions": institutions, "room": "market", "list_url": reverse("market:own_cases")}
    context["sample"] = any(row.is_sample for row in institutions)
    return render(request, f"market/cases/{name}.html", context, status=status)


def reporting_elsewhere(request):
    """Public pages link here: a member reports for its firm, and anybody else can apply to represent a buyer."""
    if firm := Firm.objects.of(request.user).active().first():
        return redirect("market:firm_cases", firm.tracking_code)
    messages.info(request, _("Purchases are reported by member firms and by representatives of buyers and unions."))
    return redirect("market:buyer_account")


@require_safe
@never_cache
@login_required
def own_cases(request):
    """All that the institutions of this person have filed. Four queries of its own."""
    try:
        institutions = institutions_of(request.user)
    except Http404:
        return reporting_elsewhere(request)
    cases = reading.listed(own_only(request, institutions))
    page = Paginator(cases, ON_A_PAGE).get_page(request.GET.get("page"))
    return show_own(request, "own_list", institutions, page=page, cases=page.object_list, may_file=True)


@read_or_write
@never_cache
@login_required
def own_case_new(request):
    try:
        institutions = institutions_of(request.user)
    except Http404:
        if request.method == "POST":
            raise
        return reporting_elsewhere(request)
    form = CaseForm(
        posted(request), request.FILES or None, by=request.user, institutions=institutions,
        initial={"key": new_key()},
    )  # fmt: skip
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            case = send(request, form, institution=form.cleaned_data.get("institution") or institutions[0])
            return redirect("market:own_case", case.code)
    return show_own(request, "own_new", institutions, status=REFUSED if form.errors else 200, form=form)


@read_or_write
@never_cache
@login_required
def own_case(request, code):
    """One case; POST adds a paper."""
    institutions = institutions_of(request.user)
    case = get_object_or_404(reading.whole(own_only(request, institutions)), code=code)
    form = paper(request, case)
    if form is None:
        return redirect("market:own_case", case.code)
    status = REFUSED if form.errors else 200
    return show_own(request, "own_case", institutions, status=status, form=form, **case_context(case))


@read_or_write
@never_cache
@login_required
def own_case_edit(request, code):
    """What was sent, to be corrected."""
    institutions = institutions_of(request.user)
    case = get_object_or_404(reading.whole(own_only(request, institutions)), code=code)
    form = correction(request, case)
    if form is None:
        return redirect("market:own_case", case.code)
    if is_too_late(form, case):
        return closed_page(request, form, reverse("market:own_case", args=[case.code]))
    return show_own(request, "own_new", institutions, status=REFUSED if form.errors else 200, form=form, case=case)

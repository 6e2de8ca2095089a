"""Send an enquiry from a firm's public page, and read enquiries in its account."""

import uuid
from collections.abc import Sequence
from typing import Any

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from accounts.domain.current_user import signed_in_user
from accounts.forms.sign_in_fields import ContactField
from accounts.views.guards import door
from accounts.views.guards.closed_forms import closed_form
from accounts.views.guards.throttle import STRANGERS, Throttle
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from core.forms.layouts import Group, laid_out
from council.models.cluster import in_language
from filing.idempotency import claim, form_key
from members.models import DirectoryEntry, Enquiry, Firm
from members.services.enquiries import may_reply, note_answered, reply_to_enquiry, ways_to, write_to_firm
from members.views.desk.views import own_firm
from persian.forms import NormalisedCharField

ON_A_PAGE = 20
throttle = Throttle("enquiries", {"begin": STRANGERS["begin"], "firm": "30/d/key"})


class EnquiryForm(forms.Form):
    use_required_attribute = False
    keeps_all = True

    name = NormalisedCharField(
        label=gettext_lazy("Your name"), max_length=120, widget=forms.TextInput({"autocomplete": "name"})
    )
    contact = ContactField(
        label=gettext_lazy("Your contact details for a reply"),
        help_text=gettext_lazy("An email address or mobile number. Only this firm will see it."),
        mail_help=gettext_lazy("An email address. Only this firm will see it."),
    )
    text = NormalisedCharField(label=gettext_lazy("Your message"), max_length=3000, widget=forms.Textarea({"rows": 6}))
    helper = laid_out(Group("name", "contact", "text", title=gettext_lazy("Your message")))


class ReplyForm(forms.Form):
    use_required_attribute = False

    text = NormalisedCharField(label=gettext_lazy("Your reply"), max_length=3000, widget=forms.Textarea({"rows": 3}))


@never_cache
@read_or_write
def firm_write(request: HttpRequest, slug: str) -> HttpResponse:
    """Only for listed firms, so that unlisted ones are not revealed."""
    if request.method == "POST" and not DirectoryEntry.objects.filter(slug=slug).exists():
        reason = _("This firm is not listed in the directory, so your message was not sent.")
        return closed_form(request, reason, back=reverse("members:firm_list"), form=EnquiryForm(), status=404)
    entry = get_object_or_404(DirectoryEntry, slug=slug)
    name = in_language(entry.name, entry.name_en)
    trail = [_("Members"), reverse("members:firm_list"), name, reverse("members:firm_detail", args=[slug])]
    return writing_page(request, Firm.objects.get(pk=entry.pk), name=name, trail=trail, room="members")


def writing_page(request: HttpRequest, firm: Firm, *, name: str, trail: Sequence[str], room: str) -> HttpResponse:
    """The enquiry form for a firm that the user may see. ``trail``: labels and URLs of two breadcrumbs."""
    form = EnquiryForm(request.POST or None, initial=door.known(request))
    if request.method == "POST" and form.is_valid():
        facts = form.cleaned_data
        if throttle.may(request, "begin", key=facts["contact"]) and throttle.may(request, "firm", key=str(firm.pk)):
            with refusal_in(form):
                pass_on_once(request, firm, facts)
                if ways_to(firm):
                    messages.success(request, _("Your message was sent. The firm will reply to you directly."))
                else:
                    messages.info(
                        request, _("This is a sample firm. Your message was saved, but no one will receive it.")
                    )
                return redirect(request.path)
        else:
            form.add_error(None, _("You have sent several messages in a short time. Wait a few minutes and try again."))
    context = {"firm": firm, "name": name, "trail": trail, "room": room, "form": form, "key": uuid.uuid4().hex}
    context["is_reachable"] = firm.is_sample or bool(ways_to(firm))
    return render(request, "members/firm_write.html", context, status=REFUSED if form.is_bound else 200)


@transaction.atomic
def pass_on_once(request: HttpRequest, firm: Firm, facts: dict[str, Any]) -> None:
    """Send the enquiry idempotently. Raises ValidationError."""
    if claim("write to firm", firm.pk, form_key(request), user=None).is_first:
        write_to_firm(firm=firm, **facts)


@read_or_write
@own_firm
def desk_enquiries(request: HttpRequest, firm: Firm) -> HttpResponse:
    """What was written to the firm, the newest first. POST sends a reply, or marks an enquiry as answered."""
    rows = Enquiry.objects.visible_to(request.user).filter(firm=firm)
    form = None
    chosen = None
    if request.method == "POST":
        try:
            chosen = forms.ModelChoiceField(rows).clean(request.POST.get("reply") or request.POST.get("answered"))
        except forms.ValidationError:
            return closed_form(request, _("This message no longer exists."), back=request.path, status=404)
        if "reply" not in request.POST:
            note_answered(chosen)
            return redirect(request.get_full_path())
        form = ReplyForm(request.POST, auto_id=f"id_{chosen.pk}_%s")
        if form.is_valid():
            with refusal_in(form, at_fields=True):
                reply_to_enquiry(enquiry=chosen, by=signed_in_user(request), **form.cleaned_data)
                messages.success(request, _("Your reply to %(name)s is queued for sending.") % {"name": chosen.name})
                return redirect(request.get_full_path())
        rows = rows.filter(pk=chosen.pk)  # newer enquiries may have pushed it to another page
    page = Paginator(rows.prefetch_related("replies__by"), ON_A_PAGE).get_page(request.GET.get("page"))
    items = [(one, (form or ReplyForm(auto_id=f"id_{one.pk}_%s")) if may_reply(one) else None) for one in page]
    context = {"room": "members", "firm": firm, "here": "enquiries", "page": page, "items": items, "form": form}
    context["is_closed"] = chosen is not None and not may_reply(chosen)
    return render(request, "members/desk/enquiries.html", context, status=REFUSED if form else 200)

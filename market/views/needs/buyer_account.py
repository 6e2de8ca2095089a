"""Applying for a buyer account."""

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from accounts.models import User
from accounts.views.guards import door
from core.admin.pages import REFUSED, read_or_write
from core.forms.layouts import Group, laid_out
from council.views.office.forms import WriteForm
from council.views.office.views import throttle
from market.services.buyer_applications import apply_as_buyer
from market.views.needs.mine.views import buyers_of
from persian.forms import NormalisedCharField
from post.outcome import if_sent


class BuyerAccountForm(WriteForm):
    organisation = NormalisedCharField(
        label=gettext_lazy("Your organisation"),
        max_length=200,
        widget=forms.TextInput({"autocomplete": "organization"}),
    )
    position = NormalisedCharField(label=gettext_lazy("Your position"), max_length=80, required=False)
    text = NormalisedCharField(
        label=gettext_lazy("What do you plan to buy?"),
        max_length=2000,
        required=False,
        widget=forms.Textarea({"rows": 3}),
    )
    helper = laid_out(Group("organisation", "name", "position", "contact", "text", title=gettext_lazy("Your details")))


@never_cache
@read_or_write
def buyer_account(request: HttpRequest) -> HttpResponse:
    """Open to everybody. It grants nothing: staff check the applicant and appoint them."""
    if request.method == "GET" and buyers_of(request.user).exists():
        return redirect("market:need_desk_list")
    form = BuyerAccountForm(request.POST or None, initial=door.known(request))
    if form.is_valid():
        if throttle.may(request, "begin", key=form.cleaned_data["contact"]):
            apply_as_buyer(**form.cleaned_data, author=request.user if isinstance(request.user, User) else None)
            messages.success(
                request,
                if_sent(
                    _("Your application was sent. You will get a message with the decision."),
                    _("Your application was saved. Ask the secretariat for the decision."),
                ),
            )
            return redirect("market:buyer_account")
        form.add_error(None, _("You have sent several messages in a short time. Wait a few minutes and try again."))
    context = {"room": "market", "form": form}
    return render(request, "market/needs/buyer_account.html", context, status=REFUSED if form.is_bound else 200)

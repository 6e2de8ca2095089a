"""Views for resubmitting a saved form and for CSRF failures."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.middleware.csrf import REASON_NO_CSRF_COOKIE
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from accounts.views.kept import forms
from accounts.views.kept.middleware import ask_to_sign_in
from core.admin.pages import read_or_write


@read_or_write
@login_required
def kept_form(request: HttpRequest, key: str) -> HttpResponse:
    """Offer the saved input for resubmission; POST discards it."""
    person = request.user.pk or 0
    form = forms.find(person, key)
    if request.method == "POST":
        forms.drop(person, key)
        messages.success(request, _("What you entered has been deleted."))
        return redirect("accounts:home")
    if form is None:
        messages.info(
            request,
            _("What you entered is no longer available. It was submitted or deleted, or is more than a day old."),
        )
        return redirect("accounts:home")
    return render(request, "accounts/kept_form.html", {"kept": form})


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Offer a same-origin form again after a CSRF failure. Cross-origin input is not read.

    Tokens go stale after a sign-in in another tab, or when cookies are cleared.
    """
    context: dict[str, object] = {"here": request.get_full_path()}
    if reason == REASON_NO_CSRF_COOKIE or reason.startswith("CSRF token"):
        sender = forms.sender_of(request.POST)
        form = forms.read_form(request)
        if not request.user.is_authenticated and (answer := ask_to_sign_in(request)):
            return answer
        if sender and form and sender != request.user.pk:
            forms.keep(form, sender)
            context["is_of_another"] = True
        else:
            context["kept"] = form
    return render(request, "403_csrf.html", context, status=403)

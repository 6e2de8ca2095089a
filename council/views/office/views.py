"""The office's own pages: its address with a form, and its texts."""

import uuid

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.models import User
from accounts.views.guards import door
from accounts.views.guards.closed_forms import closed_form
from accounts.views.guards.throttle import STRANGERS, Throttle
from core import cluster_settings
from core.admin.pages import REFUSED, read_or_write
from core.cache.caching import public_page
from council.domain.office_texts import as_html, given_text
from council.models import Cluster, SitePage
from council.notifications.letters import readers, tell_office
from council.registries.panels import fee_panels
from council.views.office.forms import WriteForm

throttle = Throttle("office", {"begin": STRANGERS["begin"]})


@require_safe
@public_page
def site_page(request: HttpRequest, name: str) -> HttpResponse:
    """Two queries, including the base template's."""
    written = SitePage.objects.filter(name=name).first()
    text = (written and written.shown_text) or given_text(name, request.LANGUAGE_CODE, cluster_settings.cluster())
    fees = fee_panels.of("", request.user) if name == SitePage.Key.JOINING else []
    context = {"title": SitePage.Key(name).label, "text": as_html(text), "written": written, "fees": fees}
    return render(request, "council/office/page.html", context)


@never_cache
@read_or_write
def contact(request: HttpRequest) -> HttpResponse:
    """The contact form, which writes to the office or else to the facilitators."""
    form = WriteForm(request.POST or None, initial=door.known(request))
    can_write = bool(readers())
    if request.method == "POST" and not can_write:
        return closed_form(request, _("You cannot contact the secretariat from this page at the moment."), form=form)
    if form.is_valid():
        if throttle.may(request, "begin", key=form.cleaned_data["contact"]):
            author = request.user if isinstance(request.user, User) else None
            tell_office(**form.cleaned_data, key=request.POST.get("key") or uuid.uuid4().hex, author=author)
            messages.success(request, _("Thank you. Your message was sent to the secretariat."))
            return redirect("council:contact")
        form.add_error(None, _("You have sent several messages in a short time. Wait a few minutes and try again."))
    is_sample = Cluster.objects.filter(has_sample_office=True).exists()
    context = {"form": form, "can_write": can_write, "key": uuid.uuid4().hex, "sample": is_sample}
    return render(request, "council/office/contact.html", context, status=REFUSED if form.is_bound else 200)

"""Views for reading, answering and unsubscribing from notices."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_safe

from accounts.domain.links import OpenedLink
from accounts.models import User
from accounts.registries.start import Offer
from accounts.views.guards.closed_forms import closed_form
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from members.domain.neighbours import neighbours_of
from members.models import Firm
from members.registries.panels import panel_url
from notices import services
from notices.domain.audience import notices_for
from notices.domain.entries import calendar_file
from notices.domain.links import READ, find_stopping, read_token, stop_token
from notices.domain.states import closed_because
from notices.models import Notice, NoticeReply, NoticeStop
from notices.views.buying.forms import AmountForm
from notices.views.firm.forms import ReplyForm


@read_or_write
@link_view(READ)
def read(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """Show a notice. Only POST records a reply, because mail clients prefetch links."""
    notice, firm = link.subject
    reply = notice.replies.filter(firm=firm).first()
    form = reply_form(request, notice, reply)
    closed = closed_because(notice)
    if request.method == "POST":
        if closed:
            return closed_form(request, closed, back=request.path, form=form)
        if save_reply(request, link, form, reply):
            messages.success(request, _("Thank you. Your reply has been recorded."))
            return redirect("notices:read", link.token)
    context = {"notice": notice, "firm": firm, "reply": reply, "form": None if closed else form, "token": link.token}
    context |= {"room": "members", "seen": version_of(reply), "closed": closed}
    context["stop_token"] = stop_token(firm, notice, link.user)
    return render(request, "notices/read.html", context, status=REFUSED if request.method == "POST" else 200)


def save_reply(request: HttpRequest, link: OpenedLink, form: ReplyForm | AmountForm, reply: NoticeReply | None) -> bool:
    """Whether it was saved. An answer that a colleague gave since the page was opened is not replaced unseen."""
    notice, firm = link.subject
    declines = "none" in request.POST
    if not declines and not form.is_valid():
        return False
    if reply and reply.by != link.user and request.POST.get("seen") != version_of(reply):
        text = _("A colleague has since replied for your firm. Send your reply again to replace theirs.")
        form.add_error(None, text)
        return False
    with refusal_in(form):
        values = {"is_coming": False} if declines else form.cleaned_data
        services.answer_notice(notice=notice, firm=firm, by=link.user, **values)
        return True
    return False


def version_of(reply: NoticeReply | None) -> str:
    return reply.answered_at.isoformat() if reply else ""


def reply_form(request: HttpRequest, notice: Notice, reply: Any) -> ReplyForm | AmountForm:
    """The attendance form for a gathering, or the quantity form for a joint purchase."""
    data = request.POST if request.method == "POST" else None
    if not notice.unit:
        return ReplyForm(data, initial=first_values(reply))
    form = AmountForm(data, unit=notice.unit, initial={"amount": reply.amount if reply else None})
    form.fields["amount"].required = "none" not in request.POST
    return form


def first_values(reply: Any) -> dict[str, Any]:
    if reply is None:
        return {}
    return {"is_coming": "yes" if reply.is_coming else "no", "people": reply.people or None, "names": reply.names}


@link_view(READ)
@require_safe
def notice_calendar(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """The gathering for the reader's own calendar."""
    notice, _firm = link.subject
    if notice.held_on is None:
        raise Http404
    file = calendar_file(notice)
    response = HttpResponse(file.content, content_type="text/calendar; charset=utf-8")
    response.headers["Content-Disposition"] = f'attachment; filename="{file.name}"'
    return response


@csrf_exempt  # one-click unsubscribe by mail clients (RFC 8058); the token authorises it
@never_cache
@read_or_write
def stop(request: HttpRequest, token: str) -> HttpResponse:
    """Unsubscribe the firms that a message stood for, or subscribe them again."""
    firms = find_stopping(token)
    if firms and request.method == "POST":
        for firm in firms:
            services.set_messages(firm=firm, is_on="start" in request.POST)
        return redirect(request.path)
    stopped = set(NoticeStop.objects.filter(firm__in=firms).values_list("firm", flat=True))
    context = {"firms": firms, "subscribed": [firm for firm in firms if firm.pk not in stopped], "room": "members"}
    return render(request, "notices/stop.html", context, status=200 if firms else 404)


def firm_panel(firm: Firm, user: User) -> dict[str, Any] | None:
    """The firm's current notices and, for network members, the link to start a joint purchase.

    Two queries if there is nothing to show.
    """
    if firm.state != Firm.State.ACTIVE:
        return None
    found = notices_for(firm)
    may_ask = neighbours_of(firm).exists()
    if not found and not may_ask:
        return None
    replies = dict(NoticeReply.objects.filter(firm=firm, notice__in=found).values_list("notice", "is_coming"))
    rows = [(notice, read_token(notice, firm, user), replies.get(notice.pk)) for notice in found]
    note = _("Gatherings and joint purchases")
    row = Offer(title=_("News and invitations"), url=panel_url(firm, "news"), facts=[note], icon="calendar")
    context = {"rows": rows, "firm": firm, "may_ask": may_ask}
    return {"template": "notices/panel.html", "context": context, "key": "news", "row": row}

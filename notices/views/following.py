"""Views to subscribe, verify an address, manage subscriptions and unsubscribe."""

import uuid
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt

from accounts.domain.links import LinkRefusedError, Refusal
from accounts.forms.sign_in_fields import ContactField
from accounts.services import confirmed_addresses
from accounts.views.guards import door
from accounts.views.guards.link_pages import refusal_page
from accounts.views.guards.throttle import STRANGERS, Throttle, too_many
from core import modules
from core.admin.pages import REFUSED, read_or_write
from notices.domain.following_links import MINE, code_token, find_coded, find_stopping, mine_token
from notices.models import Follow, Follower
from notices.registries.subjects import Fresh, Named, News, kind_of, names_of, news_of, offered_topics
from notices.services import following as services
from notices.services.telling import WEEK
from persian.direction import contact
from post.channels import can_send_sms

may = Throttle("notices", STRANGERS).may
PROVED = "notices.follower"  # session key of the verified address, for one-click subscribing


class FollowForm(forms.Form):
    use_required_attribute = False

    contact = ContactField(
        help_text=gettext_lazy("For example, 09123456789. We will send a six-digit code to it first."),
        mail_help=gettext_lazy("We will send a six-digit code to it first."),
    )


class AddForm(forms.Form):
    """What else there is to follow."""

    use_required_attribute = False

    def __init__(self, offered: dict[str, Named]) -> None:
        super().__init__()
        choices = [(topic, one.title) for topic, one in offered.items()]
        self.fields["add"] = forms.ChoiceField(label=_("Follow something else"), choices=choices)


def named(topic: str) -> Named:
    """The name of a public topic. Raises Http404 for any other."""
    modules.require("topics", kind_of(topic))
    found = names_of([topic]).get(topic)
    if found is None:
        raise Http404
    return found


def own_addresses(request: HttpRequest) -> list[str]:
    """The account's verified addresses, or else the one verified in this session."""
    if found := [one for one in confirmed_addresses(request.user) if "@" in one or can_send_sms()]:
        return sorted(found, key=lambda address: ("@" not in address, address))
    known = Follower.objects.filter(contact=request.session.get(PROVED, ""), confirmed_at__isnull=False)
    return list(known.values_list("contact", flat=True))


def go_on(request: HttpRequest, address: str, topic: str) -> HttpResponse:
    """Subscribe a verified address and redirect to its subscriptions."""
    follower = services.follow(contact=address, topic=topic)
    request.session[PROVED] = follower.contact
    messages.success(request, _("You are now following this."))
    return redirect("notices:follow_mine", mine_token(follower))


@never_cache
@read_or_write
def follow(request: HttpRequest, topic: str) -> HttpResponse:
    """The subscription form; a verified address needs only one click."""
    subject = named(topic)
    own = own_addresses(request)
    if request.POST.get("own") in own:
        return go_on(request, request.POST["own"], topic)
    form = FollowForm(request.POST if request.method == "POST" else None)
    if request.method == "POST" and form.is_valid():
        address = form.cleaned_data["contact"]
        if address in own:
            return go_on(request, address, topic)
        if not may(request, "begin", key=address):
            return too_many(request)
        follower, is_sent = services.begin_following(contact=address, topic=topic)
        page = redirect("notices:follow_code", topic, code_token(follower))
        return page if is_sent else redirect(f"{page.url}?sent=0")
    context = {"subject": subject, "form": form, "own": [(one, contact(one)) for one in own]}
    return show(request, "follow", context, status=REFUSED if form.errors else 200)


@never_cache
@read_or_write
def follow_code(request: HttpRequest, topic: str, token: str) -> HttpResponse:
    """The code proves the address."""
    subject = named(topic)
    follower = find_coded(token)
    if follower is None:
        return redirect("notices:follow", topic)
    form = door.CodeForm(request.POST if request.method == "POST" else None)
    if request.POST.get("go") == "resend":
        send = lambda: services.send_code(follower=follower, topic=topic)  # noqa: E731
        return door.send_again(request, follower, may, send, request.path)
    if request.method == "POST" and door.prove(request, follower, form, may):
        return go_on(request, follower.contact, topic)
    context = {"subject": subject, "form": form, "topic": topic, "sent": request.GET.get("sent", "")}
    context["contact"] = contact(follower.contact)
    return show(request, "follow_code", context, status=REFUSED if form.errors else 200)


@never_cache
@read_or_write
def follow_mine(request: HttpRequest, token: str) -> HttpResponse:
    """Manage an address's subscriptions and show the past week's news."""
    try:
        follower = MINE.open(token, request).subject
    except LinkRefusedError as refused:
        if refused.reason == Refusal.GONE:
            return show(request, "follow_ended", {"is_all": True})
        return refusal_page(request, refused)
    if request.method == "POST":
        return change(request, follower)
    request.session[PROVED] = follower.contact
    rows = list(follower.follows.all())
    known = {row.topic for row in rows}
    offered = {topic: one for topic, one in offered_topics().items() if topic not in known}
    context = {"rows": with_news(rows), "form": AddForm(offered) if offered else None}
    return show(request, "follow_mine", context | {"contact": contact(follower.contact)})


def with_news(rows: list[Follow]) -> list[dict[str, Any]]:
    """Each follow with its name and the news of a week; what is no longer public has neither."""
    topics = [row.topic for row in rows]
    now = timezone.now()
    names = names_of(topics)
    news = news_of(topics, now - WEEK, now)
    return [{"topic": row.topic, "named": names.get(row.topic), "news": shown_news(row, news)} for row in rows]


def shown_news(row: Follow, news: dict[str, Fresh]) -> list[News]:
    found = news[row.topic].news if row.topic in news else []
    return [one for one in found if one.revises is None or one.revises >= row.since]


def change(request: HttpRequest, follower: Follower) -> HttpResponse:
    """Add a subscription, end one or end all."""
    if topic := request.POST.get("add"):
        named(topic)
        services.follow(contact=follower.contact, topic=topic)
        messages.success(request, _("You are now following this."))
    elif topic := request.POST.get("end"):
        services.unfollow(pk=follower.pk, topic=topic)
        messages.success(request, _("You will no longer get updates about this."))
    elif "end_all" in request.POST:
        services.unfollow(pk=follower.pk)
    return redirect(request.path)


@csrf_exempt  # one-click unsubscribe by mail clients (RFC 8058); the token authorises it
@never_cache
@read_or_write
def follow_stop(request: HttpRequest, token: str) -> HttpResponse:
    """End one subscription or all. Only on POST, because mail clients prefetch links."""
    found = find_stopping(token)
    if found is None:
        return show(request, "follow_refused", {}, status=404)
    pk, topic = found
    if request.method == "POST":
        services.unfollow(pk=pk, topic=topic)
        return redirect(request.path)
    context = {"is_all": not topic, "subject": names_of([topic]).get(topic) if topic else None}
    return show(request, "follow_stop" if follows(pk, topic) else "follow_ended", context)


def follows(pk: uuid.UUID, topic: str) -> bool:
    rows = Follow.objects.filter(follower=pk)
    return (rows.filter(topic=topic) if topic else rows).exists()


def show(request: HttpRequest, name: str, context: dict[str, Any], *, status: int = 200) -> HttpResponse:
    return render(request, f"notices/{name}.html", context, status=status)

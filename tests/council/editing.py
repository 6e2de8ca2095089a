"""Typing into the editor of a meeting as a browser does: the page is asked for, some boxes are sent back."""

import re

from django.contrib.auth import get_user
from django.contrib.auth.models import Permission
from django.urls import reverse

from council.admin.editor.cells import base_of
from council.admin.editor.reading import Reader
from council.admin.editor.views import find_meeting
from council.models import Seat
from tests.support import build


def board(meeting):
    return reverse("admin:council_meeting_board", args=[meeting.pk])


def shown(client, meeting, query=""):
    """The page's boxes by name, and the fingerprints that it carries. Only with a query the page itself is drawn."""
    if query:
        context = client.get(board(meeting) + query).context
        return stands(context), context["base"]
    user = get_user(client)
    found = Reader(find_meeting(meeting.pk, user), user).read()
    return stands({"board": found}), base_of(found.cells)


def send(client, meeting, act="save", base=None, follow=True, **fields):
    """Post some boxes as the page that was shown last would; names may use ``_`` for ``-``."""
    base = base or shown(client, meeting)[1]
    data = {name.replace("__", "-"): value for name, value in fields.items()}
    return client.post(board(meeting), data | {"act": act, "base": base}, follow=follow)


def post(client, meeting, act="save", **fields):
    """As ``send``, where nobody reads the page to which it leads."""
    send(client, meeting, act, follow=False, **fields)
    client.cookies.pop("messages", None)


def decide(client, decision, verb="adopt", **fields):
    """Press a proposal's button. Fields are named without the proposal's prefix."""
    typed = {f"dec-{decision.pk}-{name}": value for name, value in fields.items()}
    return send(client, decision.agenda_item.meeting, f"{verb}-{decision.pk}", follow=False, **typed)


def stands(page):
    """What stands in the boxes of a page, or of an answer that drew one."""
    return {cell.name: cell.shown for cell in getattr(page, "context", page)["board"].cells}


def keep(client, meeting, base, **fields):
    return client.post(reverse("admin:council_meeting_draft", args=[meeting.pk]), fields | {"base": base})


def errors(response):
    return {cell.name: cell.errors for cell in response.context["board"].cells if cell.errors}


def text_of(response):
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", response.content.decode()))


def table_meeting():
    """A held meeting with one item, and seats of three institutions."""
    for key, name in [
        ("imt", "اداره کل صنعت، معدن و تجارت"),
        ("gov", "استانداری خوزستان"),
        ("tvto", "اداره کل فنی و حرفه‌ای"),
    ]:
        build.seat(f"نماینده {key}", Seat.Role.SUPPORT, institution=build.institution(key, name))
    build.seat("محمود نایل", Seat.Role.ACTOR)
    meeting = build.meeting()
    build.agenda_item(meeting, title="بند یک")
    return meeting


def type_line(client, meeting, text, kind="auto", follow=True):
    line = {"c-text": text, "c-kind": kind, "c-item": meeting.agenda.first().pk}
    return send(client, meeting, act="capture", follow=follow, **line)


def clerk(*permissions):
    person = build.user(is_staff=True)
    person.user_permissions.set(Permission.objects.filter(codename__in=permissions))
    return person

"""Council records that an earlier release or a late entry may have damaged, and that only staff can put right."""

from collections.abc import Iterator
from typing import Any

from django.core.paginator import Paginator
from django.db.models import Exists, F, OuterRef, Subquery
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy

from core.governance import gettext as _
from council.domain.minutes.contradictions import find_in_final
from council.models import AgendaItem, Attendance, Correction, Decision, Meeting, Minutes, Seat
from council.services.moving import left_behind
from filing.data_checks import DataCheck, Finding
from persian.direction import isolate
from persian.jalali import format_day, today

MINUTES_AT_ONCE = 20


def links_left_behind() -> Iterator[Finding]:
    """The item was carried to another meeting, but the plans, money or people of its proposal were not."""
    items = AgendaItem.objects.filter(pk__in=left_behind().values("agenda_item")).select_related("meeting__year")
    problem = _(
        "“%(item)s” (%(meeting)s) was moved to another meeting without its linked items. They are not approved, even "
        "if the proposal was adopted there."
    )
    for item in items.order_by("pk"):
        url = reverse("admin:council_agendaitem_move", args=[item.pk])
        text = problem % {"item": item, "meeting": item.meeting}
        yield Finding(str(item.pk), text, url, _("Move to another meeting"))


def proposals_without_a_meeting() -> Iterator[Finding]:
    """Proposals that wait in a cancelled meeting."""
    items = AgendaItem.objects.unfinished().filter(has_undecided=True, meeting__state=Meeting.State.CANCELLED)
    problem = _("The proposal under “%(item)s” is not on any agenda because its meeting was cancelled (%(meeting)s).")
    for item in items.select_related("meeting__year").order_by("pk"):
        url = reverse("admin:council_agendaitem_move", args=[item.pk])
        text = problem % {"item": item, "meeting": item.meeting}
        yield Finding(str(item.pk), text, url, _("Move to another meeting"))


def published_while_confidential() -> Iterator[Finding]:
    """Minutes of the first format showed an item as soon as its confidential proposal had gone to a second call."""
    own = Decision.objects.filter(agenda_item=OuterRef("pk"), confidential_until__gte=today())
    items = AgendaItem.objects.confidential().filter(
        ~Exists(own),
        meeting__state=Meeting.State.PUBLISHED,
        meeting__minutes__document__format=1,
        carried_to__thread=F("thread"),
    )
    problem = _(
        "The discussion and files for the confidential item “%(item)s” (%(meeting)s) may have been public before the "
        "upgrade. They are now restricted again. Decide whether the council needs to be informed."
    )
    for item in items.select_related("meeting__year").order_by("pk").distinct():
        url = reverse("admin:council_meeting_board", args=[item.meeting_id])
        yield Finding(str(item.pk), problem % {"item": item, "meeting": item.meeting}, url, _("Open the meeting"))


def contradicted_decisions() -> Iterator[Finding]:
    """Up to 0.9.0, minutes could be finalised although a decision had lost a voter, its quorum or its rule."""
    for page in Paginator(Minutes.objects.select_related("meeting").order_by("pk"), MINUTES_AT_ONCE):
        for one in find_in_final(list(page)):
            url = reverse("admin:council_meeting_correct", args=[one.decision.agenda_item.meeting_id])
            query = urlencode({"decision": one.decision.pk})
            yield Finding(
                str(one.decision.pk), str(one), f"{url}?{query}", _("Add a correction that names the decision")
            )


def former_members_counted() -> Iterator[Finding]:
    """An appointment that is entered late can end a seat before a meeting whose final minutes count its holder."""
    ended = Seat.history.filter(id=OuterRef("seat"), valid_to=OuterRef("seat__valid_to")).order_by("history_date")
    corrected = Correction.objects.filter(meeting=OuterRef("meeting"), at__gte=OuterRef("end_entered_at"))
    rows = Attendance.objects.annotate(end_entered_at=Subquery(ended.values("history_date")[:1])).filter(
        ~Exists(corrected),
        status=Attendance.Status.PRESENT,
        seat__valid_to__lt=F("meeting__held_on"),
        meeting__minutes__confirmed_at__lt=F("end_entered_at"),
    )
    problem = _("The final minutes of %(meeting)s count %(person)s, whose seat had ended on %(day)s.")
    for row in rows.select_related("meeting__year", "seat").order_by("pk"):
        seat: Any = row.seat
        words = {"meeting": row.meeting, "person": isolate(seat.shown_person), "day": format_day(seat.valid_to)}
        url = reverse("admin:council_meeting_correct", args=[row.meeting_id])
        yield Finding(str(row.pk), problem % words, url, _("Add a correction"))


CHECKS = [
    DataCheck(
        "council.former_members_counted",
        gettext_lazy("Minutes that count a former member"),
        "council.add_correction",
        former_members_counted,
    ),
    DataCheck(
        "council.contradicted_decisions",
        gettext_lazy("Minutes that contradict a decision"),
        "council.add_correction",
        contradicted_decisions,
    ),
    DataCheck(
        "council.links_left_behind",
        gettext_lazy("Proposals that lost their linked items"),
        "council.add_agendaitem",
        links_left_behind,
    ),
    DataCheck(
        "council.without_a_meeting",
        gettext_lazy("Proposals from cancelled meetings"),
        "council.add_agendaitem",
        proposals_without_a_meeting,
    ),
    DataCheck(
        "council.published_while_confidential",
        gettext_lazy("Confidential items that were public"),
        "council.publish_meeting",
        published_while_confidential,
    ),
]

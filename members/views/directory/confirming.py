"""How a firm confirms its profile once a year: what the clock asks and marks, and the page behind its link."""

import datetime as dt
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.views.guards.link_pages import link_view
from core.admin.pages import read_or_write
from members.domain.confirmation_links import CONFIRMATION_LINK
from members.domain.recipients import Recipient, Topic, audience_of
from members.models import Capability, Firm
from members.notifications.representatives import ask_to_confirm, confirmation_key
from members.services.confirmation import confirm_firm
from members.services.directory import HIDDEN_AFTER_DAYS, entry_of, is_stale, publish_firms
from members.views.directory.asking import read_labels
from members.views.directory.pages import detail_context
from persian.jalali import today
from post.models import Message
from post.tasks.failed_jobs import do_each, do_together


@read_or_write
@link_view(CONFIRMATION_LINK)
def confirm(request, link):
    """Looking never confirms: mail programs open links by themselves. Used links say until when it is confirmed."""
    firm, is_used = link.subject.firm, link.subject.is_used
    error = "" if firm.state == Firm.State.ACTIVE else _("Only an active firm’s profile can be confirmed.")
    if request.method == "POST" and not is_used:
        try:
            confirm_firm(firm=firm, by=link.user)
            return redirect("members:confirm", link.token)
        except ValidationError as refusal:
            error = refusal.messages[0]
    context = confirm_context(firm, is_used, error) | {"has_account": link.user is not None}
    return render(request, "members/confirm.html", context)


def confirm_context(firm, is_used, error):
    """The profile as it stands in the directory once it is confirmed, made from the firm itself: it may be hidden."""
    entry = entry_of(firm, Capability.objects.in_bulk())
    return detail_context(entry, read_labels(), []) | {
        "firm": firm,
        "logo": firm.logo_id if firm.logo_id and hasattr(firm, "entry") else None,  # served only while listed
        "is_used": is_used and not is_stale(firm),
        "error": error,
    }


AHEAD = dt.timedelta(days=30)
HIDDEN_AFTER = dt.timedelta(days=HIDDEN_AFTER_DAYS)
EVERY = 30  # days: a link lives as long, so that a firm never waits for a link that works
LETTERS = 3  # to one person; whoever has not answered them is rung up
RUNG_AFTER = dt.timedelta(days=EVERY * LETTERS) - AHEAD  # since the end of the term
AT_A_TIME = 300  # letters that one run writes; the next run writes the next ones


def ask_for_confirmations():
    """Write to whoever acts for firms whose year ends within thirty days, and every thirty days: three times in all.

    After an outage only the newest due reminder is sent, not all the missed ones. Three queries where all are
    written, one more for each that is not.
    """
    day = today()
    firms = Firm.objects.active().filter(confirmed_until__gt=day - RUNG_AFTER, confirmed_until__lte=day + AHEAD)
    audience = audience_of(firms.order_by("confirmed_until", "pk"), Topic.SURVEY)
    due = [Asking(firm, person, day) for firm, person in audience]
    lately = timezone.now() - dt.timedelta(days=EVERY + 1)  # a letter that is due today was written since then
    known = Message.objects.filter(key__startswith="firm-confirmation/", created_at__gte=lately)
    known = set(known.values_list("key", flat=True))
    missing = [row for row in due if confirmation_key(row.firm, row.person, occasion_of(row.firm, day)) not in known]
    do_each("confirmation of profiles", missing, ask_whom, at_once=AT_A_TIME, name=lambda row: row.name)


@dataclass(frozen=True)
class Asking:
    firm: Firm
    person: Recipient
    day: dt.date

    @property
    def name(self):
        return f"{self.firm.tracking_code}/{self.person.key}"


def ask_whom(row):
    """The letter to one who acts for a firm."""
    ask_to_confirm(row.firm, row.person, occasion_of(row.firm, row.day), is_over=row.firm.confirmed_until < row.day)


def firms_to_ring():
    """Active firms that the letters did not move (unlisted ones for half a year); the longest overdue first."""
    day = today()
    is_shown = Q(confirmed_until__gte=day - HIDDEN_AFTER) | Q(entry__isnull=False)
    return (
        Firm.objects.active()
        .filter(is_shown, confirmed_until__lte=day - RUNG_AFTER)
        .with_people()
        .order_by("confirmed_until", "pk")
    )


def occasion_of(firm, day):
    """The number of the letter: 0 in the last thirty days of the term, 1 in the thirty days after it, and so on."""
    return (day - (firm.confirmed_until - AHEAD)).days // EVERY


def publish_what_expired():
    """Mark the entries whose year is over since the last run. They stay listed. One query where there is none.

    Entries that an earlier release wrote get their English sort key here, unless ``upgrade`` has rebuilt them.
    """
    rows = Firm.objects.order_by().only("pk")
    expired = rows.filter(entry__is_stale=False, confirmed_until__lt=today())
    if firms := list(expired.union(rows.filter(entry__sort_text_en="")).order_by()):
        do_together("expired profiles", firms, publish_firms)

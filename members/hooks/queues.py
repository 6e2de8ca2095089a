"""What waits among the firms: applications and changes to review; each number leads to exactly that list."""

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.registries.waiting import Kind, WaitingItem
from core.db.subqueries import compiled_daily
from members.models import Firm, FirmChange, FirmReview
from members.views.directory.confirming import firms_to_ring
from persian.jalali import format_moment
from persian.numbers import number
from persian.pairs import in_language

unconfirmed_firms = compiled_daily(firms_to_ring)


def waiting_items(user):
    """The queues of this room, for reviewers. Three queries."""
    if not user.has_perm("members.review_firm"):
        return []
    return [firms_item(decides=user.has_perm("members.approve_firm")), changes_item(), profiles_item()]


def firms_item(*, decides):
    """What was checked and passed on waits for those alone who decide, and they hear of it."""
    rows = Firm.objects.awaiting_review().with_last_act().values_list("name", "name_en", "applied_at", "last_act")
    waiting = [(in_language(name, name_en), since, act) for name, name_en, since, act in rows]
    ready = sum(act == FirmReview.Act.CHECKED for _name, _since, act in waiting)
    if not decides:
        waiting = [row for row in waiting if row[2] != FirmReview.Act.CHECKED]
    hint = _("New applications appear here.")
    if waiting:
        name, since, _act = waiting[0]
        hint = _("Oldest: %(name)s, waiting since %(when)s.") % {
            "name": name,
            "when": format_moment(since) if since else "—",
        }
    if ready and decides:
        hint = _("%(count)s checked and ready for approval.") % {"count": number(ready)} + f" {hint}"
    url = f"{reverse('admin:members_review_queue')}{'?unchecked=1' if ready and not decides else ''}#h-firms"
    return WaitingItem(len(waiting), _("Applications to review"), url, hint, kind=Kind.PERSON)


def changes_item():
    count = FirmChange.objects.filter(state=FirmChange.State.PENDING).count()
    hint = _("Members’ change requests appear here until they are accepted.") if not count else _("Oldest first.")
    url = f"{reverse('admin:members_review_queue')}#h-changes"
    return WaitingItem(count, _("Change requests to review"), url, hint, kind=Kind.PERSON)


def profiles_item():
    hint = _(
        "Firms that have not responded to three messages about their profile appear here, with their phone numbers."
    )
    return WaitingItem(
        unconfirmed_firms().count(),
        _("Firms to call about their profile"),
        f"{reverse('admin:members_review_queue')}#h-to_ring",
        hint,
    )

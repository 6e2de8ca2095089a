"""What the people of a buyer see of their needs; of sealed answers only how many there are."""

from django.db.models import Count, Exists, F, OuterRef, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from accounts.domain.access import can_open_admin
from market.models import Need, NeedAnswer, NeedQuestion
from market.models.joint import with_partners
from market.models.need import POST, READ
from members.models import Firm


def works_in_admin(user):
    """Whether this person runs every buyer's requests, from the admin's list."""
    return can_open_admin(user) and user.has_perms([POST, READ])


def needs_of(user):
    """Their needs, the newest first."""
    return with_activity(Need.objects.run_by(user).select_related("institution").order_by("-number"))


def with_activity(needs):
    """Add ``answer_count``, and ``is_asked``: whether a question is unanswered."""
    bids = NeedAnswer.objects.standing().filter(need=OuterRef("pk")).order_by().values("need")
    count = Coalesce(Subquery(bids.annotate(count=Count("pk")).values("count")), 0)
    waiting = NeedQuestion.objects.waiting().filter(need=OuterRef("pk"))
    return needs.annotate(answer_count=count, is_asked=Exists(waiting))


def answers_to(need, user):
    """The answers that this person may read now, with firm, file and partners: none while sealed. Two queries."""
    rows = NeedAnswer.objects.visible_to(user).standing().filter(need=need)
    return (
        list(with_partners(rows.select_related("firm", "file")).order_by(F("price").asc(nulls_last=True), "pk"))
        if need.is_unsealed
        else []
    )


def is_rival(need, user):
    """Whether this person acts for a firm that stands behind an answer: its rivals' offers stay closed to them. One
    query.
    """
    return NeedAnswer.objects.standing().behind(Firm.objects.of(user).values("pk")).filter(need=need).exists()


def waits(need):
    """Whether its outcome is owed."""
    return need.state == Need.State.CLOSED or (need.state == Need.State.OPEN and need.deadline <= timezone.now())

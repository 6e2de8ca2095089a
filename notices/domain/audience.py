"""A notice's audience, and the notices that a firm sees in its account."""

import datetime as dt
from collections import defaultdict

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from core.db.pagination import how_many
from members.domain.capability_tree import below, line_up
from members.domain.neighbours import firms_in
from members.domain.past_standing import active_on
from members.domain.recipients import Audience, Topic, audience_of
from members.models import Capability, Firm, NetworkMember
from notices.models import Notice, NoticeReply, NoticeStop
from persian.jalali import today

NEWS_STAY = dt.timedelta(days=30)  # how long undated notices are shown


def firms_for(notice: Notice) -> QuerySet[Firm]:
    """Active members that the notice is for, whether or not they want messages."""
    firms = Firm.objects.active()
    if notice.section_id:
        firms = firms.filter(sections=notice.section_id)
    if notice.capability_id:
        firms = firms.filter(
            pk__in=Firm.capabilities.through.objects.filter(capability__in=parts_of(notice)).values("firm")
        )
    if notice.to_network_id:
        firms = firms.filter(pk__in=firms_in(notice.to_network_id).values("firm"))
    return firms


def to_write_to(notice: Notice) -> QuerySet[Firm]:
    """``firms_for()`` without unsubscribed firms and the sender."""
    firms = firms_for(notice).exclude(pk__in=NoticeStop.objects.values("firm"))
    return firms.exclude(pk=notice.from_firm_id) if notice.from_firm_id else firms


def reach_of(notice: Notice) -> Audience:
    """The firms that a message about the notice would reach now, and those that have no usable address."""
    return audience_of(to_write_to(notice).order_by("sort_text", "pk"), Topic.EVENTS)


def eligible_firms(notice: Notice) -> QuerySet[Firm]:
    """Firms that may read and answer it today: active members, and of its network if it was sent to one.

    A firm that changes its sector or capabilities stays eligible, so that it can still change its answer.
    """
    firms = Firm.objects.active()
    if notice.to_network_id:
        return firms.filter(Q(pk__in=firms_in(notice.to_network_id).values("firm")) | Q(pk=notice.from_firm_id))
    return firms


def counted_replies(notice: Notice) -> QuerySet[NoticeReply]:
    """Replies of eligible firms. Recorded attendance and a completed purchase stay as they were."""
    if notice.bought_on:
        return notice.replies.filter(is_left_out=False)
    return notice.replies.filter(
        Q(firm__in=eligible_firms(notice).values("pk")) | Q(came__isnull=False) | may_have_come()
    )


def may_have_come() -> Q:
    """Replies to a past gathering, unless the firm had left the cluster by then."""
    was_member = Q(firm__state__in=Firm.MEMBER_STATES) | Q(firm__left_on__gt=F("notice__held_on"))
    return Q(was_member, notice__held_on__lt=today())


def buyers_on(notice: Notice, day: dt.date) -> QuerySet[Firm]:
    """The firms that could take part in a joint purchase on that day."""
    network = notice.to_network_id
    members = NetworkMember.objects.in_force(day).filter(Q(network=network) | Q(network__part_of=network))
    return Firm.objects.filter(active_on(day), Q(pk__in=members.values("firm")) | Q(pk=notice.from_firm_id))


def number_coming() -> Subquery:
    """For a list of notices: how many of each one's ``counted_replies()`` say yes."""
    network = OuterRef("notice__to_network")
    members = NetworkMember.objects.in_force(today()).filter(Q(network=network) | Q(network__part_of=network))
    in_circle = (
        Q(notice__to_network=None) | Q(firm=F("notice__from_firm")) | Exists(members.filter(firm=OuterRef("firm")))
    )
    today_counted = (Q(firm__state=Firm.State.ACTIVE) & in_circle) | Q(came__isnull=False) | may_have_come()
    counted = (Q(notice__bought_on=None) & today_counted) | Q(notice__bought_on__isnull=False, is_left_out=False)
    found: Subquery = how_many(NoticeReply.objects.filter(counted, notice=OuterRef("pk"), is_coming=True))
    return found


def parts_of(notice: Notice) -> set[int | None]:
    """The capability of the notice and all that belongs to it. One query of a small tree."""
    children = defaultdict(list)
    for key, parent in Capability.objects.values_list("pk", "parent_id"):
        children[parent].append(key)
    return {notice.capability_id, *below(notice.capability_id, children)}


def notices_for(firm: Firm) -> list[Notice]:
    """A firm's current notices: upcoming gatherings, open offers, a month's news and its own open joint purchases.

    One query if there are none in the cluster, at most five.
    """
    day = today()
    news = Q(held_on=None, last_day=None, sent_at__gte=timezone.now() - NEWS_STAY)
    calls = Q(from_firm=firm, bought_on=None, state=Notice.State.SENT)
    is_due = Q(held_on__gte=day) | Q(held_on=None, last_day__gte=day) | news | calls
    found = Notice.objects.filter(is_due, is_retrospective=False)
    rows = list(found.select_related("institution", "from_network", "from_firm").order_by("held_on", "-pk"))
    if not rows:
        return []
    parents = dict(Capability.objects.values_list("pk", "parent_id"))
    able = {one for key in firm.capabilities.values_list("pk", flat=True) for one in line_up(key, parents)}
    sections = set(firm.sections.values_list("pk", flat=True))
    own = firm.networks.in_force(day)
    networks = {key for pair in own.values_list("network_id", "network__part_of") for key in pair}
    return [
        row
        for row in rows
        if (row.section_id is None or row.section_id in sections)
        and (row.capability_id is None or row.capability_id in able)
        and (row.to_network_id is None or row.to_network_id in networks or row.from_firm_id == firm.pk)
    ]

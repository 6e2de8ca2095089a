"""Invitations and joint purchases that await a firm's reply, for its account page."""

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Ask
from members.domain.capability_tree import line_up
from members.models import Capability, Firm
from notices.domain.links import read_token
from notices.domain.states import takes_answers
from notices.models import Notice
from persian.jalali import today


def awaits_reply(firm: Firm) -> Q:
    """As ``notices_for()``, apart from capabilities."""
    own = firm.networks.in_force(today())
    networks = Q(to_network__in=own.values("network")) | Q(to_network__in=own.values("network__part_of"))
    sections = Q(section=None) | Q(section__in=firm.sections.values("pk"))
    return sections & (Q(to_network=None) | networks) & ~Q(pk__in=firm.notice_replies.values("notice"))


def replies_due(firms: list[Firm], user: User) -> list[Ask]:
    """One query, and another if a notice is addressed by capability."""
    active = {f"awaits_{firm.pk}": firm for firm in firms if firm.state == Firm.State.ACTIVE}
    if not active:
        return []
    rows = Notice.objects.filter(Q(held_on__gte=today()) | Q(last_day__gte=today())).select_related("from_firm")
    notices = list(filter(takes_answers, rows.annotate(**{name: awaits_reply(firm) for name, firm in active.items()})))
    has_capability = any(notice.capability_id for notice in notices)
    parents = dict(Capability.objects.values_list("pk", "parent_id")) if has_capability else {}
    return [
        Ask(
            title=_("Reply to a joint purchase") if notice.unit else _("Reply to an invitation"),
            url=reverse("notices:read", args=[read_token(notice, firm, user)]),
            facts=[str(notice)],
            due=notice.last_day or notice.held_on,
            place=firm.tracking_code,
            icon="join" if notice.unit else "calendar",
            is_sample=notice.is_sample,
        )
        for name, firm in active.items()
        for notice in notices
        if getattr(notice, name) and notice.from_firm_id != firm.pk
        if not notice.capability_id
        or any(notice.capability_id in line_up(own.pk, parents) for own in firm.capabilities.all())
    ]

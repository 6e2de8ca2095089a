"""The list of open needs and the page of each, as everybody sees them. Neither answers nor firms stand on them."""

from collections import Counter
from dataclasses import dataclass
from urllib.parse import urlencode

from django.contrib.auth.models import AnonymousUser
from django.core.paginator import Paginator
from django.http import Http404
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from core.cache.caching import public_page
from council.domain.addresses import absolute
from council.models import Section
from council.models.cluster import in_language
from council.views.public.feeds import ClusterFeed
from market.domain.needs.sections import of_section, sections_of
from market.models import Need
from market.views.needs.explaining import said_of
from members.domain.capability_tree import below, line_up, read_tree
from persian.digits import to_latin
from persian.jalali import format_moment

LONGEST_KEY = 60


@dataclass(frozen=True)
class Choice:
    key: str
    words: str
    count: int
    is_chosen: bool


def chosen_of(params, rows):
    """The capability of an address; None for none. Raises Http404 for one that does not exist."""
    key = params.get("capability", "")[:LONGEST_KEY]
    if not key:
        return None
    found = next((row for row in rows.values() if row.key == key), None)
    if found is None:
        raise Http404
    return found


def narrowed(needs, chosen, children):
    """Needs that ask for the capability or a part of it."""
    if chosen is None:
        return needs
    asked = Need.capabilities.through.objects.filter(capability_id__in=[chosen.pk, *below(chosen.pk, children)])
    return needs.filter(pk__in=asked.values("need_id"))


def choices(needs, rows, chosen):
    """What leads to needs, in the order of the tree, each with the number of needs at or below it. One query."""
    pairs = Need.capabilities.through.objects.filter(need__in=needs.order_by()).values_list("need_id", "capability_id")
    parents, found = {pk: row.parent_id for pk, row in rows.items()}, set()
    for need, capability in pairs:
        found |= {(need, key) for key in line_up(capability, parents)}
    counts = Counter(key for _need, key in found)
    return [
        Choice(row.key, in_language(row.name, row.name_en), counts[pk], row == chosen)
        for pk, row in rows.items()
        if counts[pk] or row == chosen
    ]


def asked_section(params, sections):
    """The section of an address, by its number; None for none. Raises Http404 for one that does not exist."""
    order = to_latin(params.get("section", "")[:LONGEST_KEY])
    if not order:
        return None
    found = next((row for row in sections if str(row.order) == order), None)
    if found is None:
        raise Http404
    return found


PER_PAGE, RECENT = 20, 10


@require_safe
@public_page
def need_list(request):
    """Open needs, the soonest deadline first, and what came of the newest that are over.

    Eight queries and the frame's one, for ten needs or 10,000.
    """
    rows, children = read_tree()
    sections = list(Section.objects.all())
    chosen, section = chosen_of(request.GET, rows), asked_section(request.GET, sections)
    public = of_section(Need.objects.filter(opened_at__isnull=False), section, rows)
    is_open = public.open_at(timezone.now())
    asked = {"capability": chosen and chosen.key, "section": section and section.order}
    found = narrowed(is_open, chosen, children).order_by("deadline", "pk")
    page = Paginator(found.select_related("institution").prefetch_related("capabilities"), PER_PAGE)
    page = page.get_page(request.GET.get("page"))
    context = {
        "room": "market",
        "topic": topic_of(chosen, section),
        "page": page,
        "needs": page.object_list,
        "recent": recent(narrowed(public, chosen, children)) if page.number == 1 else [],
        "choices": choices(is_open, rows, chosen),
        "chosen": chosen,
        "section": section,
        "sections": [(row.order, str(row), row == section) for row in sections],
        "query": urlencode({name: value for name, value in asked.items() if value}),
    }
    return render(request, "market/needs/need_list.html", context)


def topic_of(chosen, section):
    """What somebody follows who presses the button of this list."""
    if chosen:
        return f"needs-{chosen.key}"
    return f"section-{section.order}" if section else "needs"


def recent(needs):
    """What came of the newest needs. One query."""
    decided = needs.filter(state=Need.State.DECIDED).select_related("institution")
    return list(decided.order_by("-decided_on", "-number")[:RECENT])


@require_safe
@public_page
def need_detail(request, number):
    """What is asked for, until when, what was said of it since, and what came of it. Six queries and the frame's."""
    needs = Need.objects.visible_to(request.user).select_related("institution", "file")
    need = get_object_or_404(needs, number=number)
    capabilities, (rows, _children) = list(need.capabilities.all()), read_tree()
    sections = sections_of(need, rows, capabilities)
    context = {"room": "market", "need": need, "capabilities": capabilities, "sections": sections}
    context |= said_of(need, need.questions.answered())
    return render(request, "market/needs/need_detail.html", context)


NEWEST = 50


class NeedFeed(ClusterFeed):
    """Two queries."""

    name = gettext_lazy("Buyer requests")
    page, address, key = "market:need_list", "market:need_feed", "needs"

    def items(self):
        needs = Need.objects.visible_to(AnonymousUser()).select_related("institution")
        return needs.order_by("-opened_at", "-pk")[:NEWEST]

    def item_title(self, need):
        return str(need) if need.state == Need.State.OPEN else f"{need} ({need.get_state_display()})"

    def item_description(self, need):
        """The deadline in words; of a need that is decided what came of it."""
        until = _("Bids due %(deadline)s") % {"deadline": format_moment(need.deadline)}
        text = need.shown_text if need.text != need.title else ""
        return " · ".join(filter(None, [need.buyer, until, need.get_outcome_display() or text]))

    def item_link(self, need):
        return absolute("market:need_detail", need.number)

    def key_of(self, need):
        return f"2024:need/{need.number}"

    def item_pubdate(self, need):
        return need.opened_at

    def item_updateddate(self, need):
        return max(need.opened_at, need.changed_at)


need_feed = require_safe(public_page(NeedFeed()))

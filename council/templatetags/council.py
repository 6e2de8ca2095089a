"""Names of meetings and decisions as they are shown everywhere: the word beside the number."""

from django import template
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council import subjects
from council.calling.proposals import shown_proposals
from council.models import Cluster
from persian.digits import localised
from persian.direction import reference
from persian.numbers import number as shown

register = template.Library()
FRACTIONS = {
    (1, 2): gettext_lazy("half"),
    (1, 3): gettext_lazy("one third"),
    (2, 3): gettext_lazy("two thirds"),
    (1, 4): gettext_lazy("one quarter"),
    (3, 4): gettext_lazy("three quarters"),
    (3, 5): gettext_lazy("three fifths"),
}


@register.simple_tag
def fraction(part, whole):
    """«دوسوم»: the share that a rule asks for, as people say it; a rare one in figures."""
    rare = _("%(part)s of every %(whole)s") % {"part": shown(part), "whole": shown(whole)}
    return FRACTIONS.get((part, whole), rare)


@register.simple_tag
def decision_name(decision, plain=False):
    """«مصوبه ۱۴۰۳/۰۲-۰۴»; ``plain`` for places that take no markup."""
    if plain:
        return _("Decision %(number)s") % {"number": reference(decision.number)}
    number = localised(decision.number or "")
    return format_html("{} {}", _("Decision"), format_html('<bdi dir="ltr">{}</bdi>', number))


@register.simple_tag
def meeting_name(meeting):
    """«جلسه ۱ سال ۱۴۰۳»."""
    if meeting.is_between:
        return _("Decisions by correspondence, %(year)s") % {"year": localised(meeting.year.year)}
    words = _("Meeting %(number)s of %(year)s")
    return words % {"number": localised(meeting.number), "year": localised(meeting.year.year)}


@register.simple_tag
def signature():
    """What stands below a letter that knows nothing of the cluster. One query."""
    cluster = Cluster.objects.first()
    return cluster.signature if cluster else ""


@register.simple_tag
def file_of(papers, sha256):
    """The id of the stored file with this content, or nothing."""
    return papers.get(sha256, "")


@register.simple_tag
def proposals_of(item, user):
    """What is proposed under an agenda item, as far as this reader may know it."""
    return shown_proposals(item, user)


@register.filter
def approved_items(decision):
    """What an adopted decision approved; nothing while it is confidential to this reader."""
    snapshot = decision.shown_snapshot
    return subjects.display(snapshot.get("approved") or subjects.reconstructed(decision)) if snapshot else []


@register.filter
def clock(time):
    """A time of the day in the reader's digits."""
    return localised(f"{time:%H:%M}") if time else ""


@register.filter
def decision_slug(number):
    """The part of a decision's address: ``1403-02-04``."""
    return number.replace("/", "-")

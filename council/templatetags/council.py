"""Names of meetings and decisions as they are shown everywhere: the word beside the number."""

from django import template
from django.utils.html import format_html
from django.utils.translation import gettext as _

from council import proposal_links as links
from council import subjects
from council.calling.proposals import shown_proposals
from council.models import Cluster, MailRule
from council.panels import decision_links
from council.rule_sentences import MAIL_RULE, MEETING_RULE
from persian.digits import localised
from persian.direction import reference

register = template.Library()


@register.filter
def rule_sentences(rule):
    """(label, sentence) for each share of a voting rule."""
    return [(one.label, one.of(rule)) for one in (MAIL_RULE if isinstance(rule, MailRule) else MEETING_RULE)]


@register.filter
def proposal_url(decision):
    return links.proposal_url(decision)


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
    if meeting.has_paper_decisions:
        return _("Decisions without minutes in the portal, %(year)s") % {"year": localised(meeting.year.year)}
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
def links_for(decision, user):
    return decision_links.of([decision], user).get(decision.pk, [])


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

"""What earlier meetings left open on the day of a meeting, as the public may read it."""

from django.contrib.auth.models import AnonymousUser
from django.db.models import Q

from council.domain.namesakes import listed_names
from council.models import ActionItem, Meeting
from editions.documents.interim.reading import Document
from editions.domain.document.values import day, texts


def follow_up_facts(meeting: Meeting) -> Document:
    """An item that was closed on the meeting's day was still open when it began. Two queries."""
    is_earlier = Q(held_on__lt=meeting.held_on) | Q(held_on=meeting.held_on, pk__lt=meeting.pk)
    earlier = Meeting.objects.filter(is_earlier, state__in=Meeting.AFTER)
    was_open = Q(closed_on=None) | Q(closed_on__gte=meeting.held_on)
    items = ActionItem.objects.visible_to(AnonymousUser()).filter(was_open, meeting__in=earlier)
    return {
        "action_items": [action_item_row(item) for item in items.select_related("seat__institution", "institution")],
        "unpublished": earlier.exclude(state=Meeting.State.PUBLISHED).count(),
    }


def action_item_row(item: ActionItem) -> Document:
    if item.seat:
        owner = texts(*listed_names(item.seat))
    else:
        owner = texts(item.institution.name, item.institution.name_en)
    return {"text": texts(item.text, item.text_en), "owner": owner, "due_on": day(item.due_on)}

"""Removing the news items that the demo adds."""

from uuid import UUID

from reports.models.news import NewsItem


def remove_sample() -> list[UUID]:
    """Returns their photos."""
    items = NewsItem.objects.filter(is_sample=True)
    photos = list(items.exclude(photo=None).values_list("photo", flat=True))
    items.delete()
    return photos

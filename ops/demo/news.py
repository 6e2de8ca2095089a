"""Sample news about the demo's own records."""

from actionplans.models import Evidence
from council.models import Meeting
from ops.demo.context import Demo
from reports.news.models import NewsItem
from reports.news.prefill import meeting_draft


def write_news(demo: Demo) -> None:
    """The last two meetings, and each ``news`` of ``live.toml`` on the last day that its photo was reported."""
    for meeting in Meeting.objects.published().filter(is_sample=True).order_by("-held_on")[:2]:
        NewsItem.objects.create(**meeting_draft(meeting) | {"meeting": meeting}, is_published=True, is_sample=True)
    for place, row in demo.content.rows("news"):
        photo = demo.loading.paper(place, row)
        if evidence := Evidence.objects.filter(file=photo, entry__isnull=False).order_by("-entry__as_of").first():
            NewsItem.objects.create(
                **{name: value for name, value in row.items() if name != "file"},
                date=evidence.entry.as_of,
                plan=evidence.entry.activity.plan,
                photo=photo,
                photo_description=evidence.caption,
                is_published=True,
                is_sample=True,
            )

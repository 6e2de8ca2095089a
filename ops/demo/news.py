"""Sample news about the demo's own records."""

from actionplans.models import Evidence
from council.models import Meeting
from ops.demo.context import Demo
from persian.jalali import to_jalali
from reports.models.news import NewsItem


def write_news(demo: Demo) -> None:
    """The last two meetings, and each ``news`` of ``live.toml`` on the last day that its photo was reported."""
    for meeting in Meeting.objects.published().filter(year__year__in=demo.years).order_by("-held_on")[:2]:
        key = f"news: {to_jalali(meeting.held_on)[1]}"
        texts = demo.pair("title", key) | demo.pair("text", f"{key}: text")
        NewsItem.objects.create(**texts, date=meeting.held_on, meeting=meeting, is_published=True, is_sample=True)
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

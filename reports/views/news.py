"""The list of news, an item's page and the feed."""

import datetime as dt
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from actionplans.models import ActionPlan
from core.cache.caching import public_page
from core.db.pagination import page_of
from council.domain.addresses import absolute
from council.domain.office_texts import as_html
from council.models import Meeting
from council.views.public.feeds import NEWEST, ClusterFeed
from filing.withholding.notices import notice
from persian.pairs import in_language
from reports.models.news import NewsItem, NewsItemQuerySet

PER_PAGE = 12


def with_photos(items: NewsItemQuerySet) -> NewsItemQuerySet:
    return items.select_related("photo__withholding")


def public_subjects(name: str) -> Any:
    """The plans or meetings that an item may link to today."""
    model: Any = {"plan": ActionPlan, "meeting": Meeting}[name]
    return model.objects.visible_to(AnonymousUser()).select_related("year")


@require_safe
@public_page
def news_list(request: HttpRequest) -> HttpResponse:
    page = page_of(with_photos(NewsItem.objects.public()), PER_PAGE, request.GET.get("page"))
    return render(request, "reports/news/list.html", {"room": "news", "page": page})


@require_safe
@public_page
def news_detail(request: HttpRequest, pk: int) -> HttpResponse:
    item = get_object_or_404(with_photos(NewsItem.objects.visible_to(request.user)), pk=pk)
    withholding = getattr(item.photo, "withholding", None)
    plan = item.plan_id and public_subjects("plan").filter(pk=item.plan_id).first()
    context = {
        "room": "news",
        "item": item,
        "text": as_html(item.shown_text),
        "photo_url": absolute("filing:image", item.photo_id) if item.photo and not withholding else "",
        "photo_notice": notice(withholding) if withholding else "",
        "plan": plan,
        "plan_title": plan and in_language(plan.title, plan.title_en),
        "meeting": item.meeting_id and public_subjects("meeting").filter(pk=item.meeting_id).first(),
    }
    return render(request, "reports/news/detail.html", context)


class NewsFeed(ClusterFeed):
    name = _("News")
    page = "reports:news_list"
    address = "reports:news_feed"
    key = "news"

    def items(self) -> NewsItemQuerySet:
        return NewsItem.objects.public()[:NEWEST]

    def item_title(self, item: NewsItem) -> Any:
        return f"{item} ({_('Sample')})" if item.is_sample else str(item)

    def item_description(self, item: NewsItem) -> str:
        return item.plain_text

    def item_link(self, item: NewsItem) -> str:
        return str(absolute("reports:news_detail", item.pk))

    def key_of(self, item: NewsItem) -> str:
        return f"2024:news/{item.pk}"

    def item_pubdate(self, item: NewsItem) -> dt.datetime:
        return dt.datetime.combine(item.date, dt.time(), timezone.get_default_timezone())

    def item_updateddate(self, item: NewsItem) -> dt.datetime:
        return item.changed_at


news_feed = require_safe(public_page(NewsFeed()))

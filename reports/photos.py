"""Photos of verified work, for the pages of a plan and of a year."""

import datetime as dt
from typing import Any

from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from actionplans.models import Evidence
from persian.sample_english import sample_english
from reports.pages.addresses import Addresses
from reports.pages.words import Words
from reports.plan_reading import PlanRows
from reports.reading import YearRows

SHOWN = 3


def newest_photos(plans: list[int], day: dt.date) -> list[dict[str, Any]]:
    """The newest photos of reports up to a day; a picture attached to several reports counts once. One query."""
    rows = Evidence.objects.photos().annotate(
        plan=Coalesce("entry__activity__plan", "reading__indicator__plan"),
        as_of=Coalesce("entry__as_of", "reading__as_of"),
    )
    rows = rows.filter(plan__in=plans, as_of__lte=day).order_by("-as_of", "-pk")
    columns = ("pk", "plan", "entry__activity", "reading__indicator", "caption", "verified_at")
    found: dict[str, dict[str, Any]] = {}
    for row in rows.values(*columns, "thumbnail", "thumbnail__sha256", "file__is_sample")[: 10 * SHOWN]:
        found.setdefault(row["thumbnail__sha256"], row)
    return list(found.values())[:SHOWN]


def year_photos(rows: YearRows) -> list[dict[str, Any]]:
    """Each names its plan."""
    plans = {row.plan.pk: row.plan for row in rows.progress.plans}
    words, addresses, cards = Words(), Addresses(rows.year, rows.day), []
    for photo in newest_photos(list(plans), rows.day):
        plan = plans[photo["plan"]]
        name, url = words.name(plan.title, plan.title_en), addresses.plan(plan.number, "#photos")
        cards.append(card(photo, name, url, words) | {"plan": words.digits(plan.number)})
    return cards


def plan_photos(rows: PlanRows) -> list[dict[str, Any]]:
    """Each names its activity or indicator. No query if the page already has all evidence and none is a photo."""
    on_page = {row.pk for files in rows.evidence.values() for row in files if row.thumbnail_id}
    figures = rows.progress.figures
    if figures is None or (not on_page and len(rows.entries) == rows.entry_count):
        return []
    activities = {row.facts.activity: row.facts for row in figures.activities}
    indicators = {row.pk: row for row in rows.indicators}
    words, cards = Words(), []
    for photo in newest_photos([rows.plan.pk], rows.day):
        about = activities.get(photo["entry__activity"]) or indicators.get(photo["reading__indicator"]) or rows.plan
        url = f"{'' if photo['pk'] in on_page else '?reports=all'}#evidence-{photo['pk']}"
        cards.append(card(photo, words.name(about.title, about.title_en), url, words))
    return cards


def card(photo: dict[str, Any], subject: str, url: str, words: Words) -> dict[str, Any]:
    caption = photo["caption"]
    return {
        "image": reverse("filing:image", args=[photo["thumbnail"]]),
        "caption": words.persian(caption),
        "alt": _("Photo: %(caption)s") % {"caption": sample_english(caption) or caption},
        "subject": subject,
        "url": url,
        "day": words.day(timezone.localdate(photo["verified_at"])),
        "is_sample": photo["file__is_sample"],
    }

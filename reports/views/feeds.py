"""What happened in a year, as an Atom feed: adopted decisions and verified reports, newest first."""

import datetime as dt

from django.contrib.auth.models import AnonymousUser
from django.db.models import OuterRef, Q, Subquery
from django.http import Http404
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from actionplans.models import Activity, ProgressEntry, Verification
from core.cache.caching import public_page
from council.domain.addresses import absolute, host
from council.models import Decision, ProgramYear
from council.models.cluster import in_language
from council.views.public.feeds import ClusterFeed
from persian.digits import localised
from persian.direction import reference
from persian.jalali import format_day
from persian.numbers import number
from reports.domain.wording.words import year_title

NEWEST = 50
NOBODY = AnonymousUser()


class YearFeed(ClusterFeed):
    """Five queries."""

    def get_object(self, request, year):
        found = ProgramYear.objects.visible_to(NOBODY).filter(year=year).first()
        if found is None:
            raise Http404
        found.cluster = super().get_object(request)
        return found

    def title(self, year):
        title = year_title(year.year)
        return f"{title}{pgettext('between the items of a list', ', ')}{year.cluster}" if year.cluster else title

    def author_name(self, year):
        return super().author_name(year.cluster)

    def link(self, year):
        return absolute("reports:year_detail", year.year)

    def feed_url(self, year):
        return absolute("reports:year_feed", year.year)

    def feed_guid(self, year):
        return f"tag:{host()},2024:year/{year.year}"

    def items(self, year):
        rows = [*map(decided, read_decisions(year)), *map(verified, read_reports(year))]
        return sorted(rows, key=lambda row: (row["at"], row["guid"]), reverse=True)[:NEWEST]

    def item_title(self, item):
        return item["title"]

    def item_description(self, item):
        return item["text"]

    def item_link(self, item):
        return item["link"]

    def key_of(self, item):
        return item["guid"]

    def item_pubdate(self, item):
        return item["at"]

    def item_updateddate(self, item):
        return item["at"]


def read_decisions(year):
    adopted = Decision.objects.visible_to(NOBODY).adopted().without_corrections()
    return adopted.filter(agenda_item__meeting__year=year).order_by("-recorded_at", "-pk")[:NEWEST]


def read_reports(year):
    """The newest reports of a year that were verified. Two queries."""
    return with_verdict(ProgressEntry.objects.visible_to(NOBODY).filter(newest_of(year)))[:NEWEST]


def with_verdict(entries):
    """Those whose newest verdict is «verified», with that verdict, the newest first."""
    newest = Verification.objects.filter(entry=OuterRef("pk")).order_by("-pk")
    entries = entries.annotate(
        verdict=Subquery(newest.values("verdict")[:1]),
        verified=Subquery(newest.values("percent")[:1]),
        verified_at=Subquery(newest.values("at")[:1]),
    )
    entries = entries.filter(verdict=Verification.Verdict.VERIFIED).select_related("activity__plan__year")
    return entries.order_by("-verified_at", "-pk")


def newest_of(year):
    """The condition on the newest entries of the activities that were reported on last: a year may have 300,000."""
    entries = ProgressEntry.objects.filter(activity=OuterRef("pk")).order_by("-pk").values("pk")
    activities = Activity.objects.filter(plan__year=year).order_by()
    activities = activities.annotate(latest=Subquery(entries[:1]), since=Subquery(entries[NEWEST - 1 : NEWEST]))
    activities = activities.filter(latest__isnull=False).order_by("-latest")
    condition = Q(pk__in=[])
    for activity, since in activities.values_list("pk", "since")[:NEWEST]:
        condition |= Q(activity=activity, pk__gte=since or 0)
    return condition


def decided(decision):
    """A confidential one says until when it is so; it is new again on the day on which it opens."""
    at = decision.recorded_at
    if decision.confidential_until and not decision.is_confidential:
        day = decision.confidential_until + dt.timedelta(days=1)
        at = max(at, dt.datetime.combine(day, dt.time(), timezone.get_default_timezone()))
    return {
        "title": _("Decision %(number)s") % {"number": reference(decision.number)},
        "text": decision.text_with_origin,
        "link": absolute("council:decision_detail", decision.slug),
        "guid": f"{decision.adopted_on.year}:decision/{decision.number}",  # as in the feed of all decisions
        "at": at,
    }


def verified(entry):
    """«Action plan 3: 60 percent verified of …»; the plan's page shows the report itself."""
    plan, activity = entry.activity.plan, entry.activity
    title = _("Action plan %(number)s: progress report verified") % {"number": localised(plan.number)}
    facts = {
        "plan": in_language(plan.title, plan.title_en),
        "number": localised(activity.number),
        "percent": number(entry.verified),
        "day": format_day(entry.as_of),
    }
    text = _("%(plan)s, activity %(number)s: %(percent)s%% as of %(day)s.") % facts
    stamp = id_stamp(entry.verified_at)
    return {
        "title": title,
        "text": text,
        "link": absolute("reports:plan_history", plan.year.year, plan.number) + f"#entry-{entry.pk}",
        "guid": f"2024:verified/{plan.year.year}/{plan.number}/{activity.number}/{entry.as_of}/{stamp}",
        "at": entry.verified_at,
    }


def id_stamp(moment: dt.datetime) -> int:
    """Its UTC clock time, read as local time. Entry IDs were released that way, and must not change."""
    return int(moment.replace(tzinfo=timezone.get_default_timezone()).timestamp())


year_feed = require_safe(public_page(YearFeed()))

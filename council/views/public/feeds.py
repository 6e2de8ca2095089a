"""The newest decisions as an Atom feed: Persian at the plain address, English below ``/en/``."""

import datetime as dt

from django.contrib.auth.models import AnonymousUser
from django.contrib.syndication.views import Feed
from django.utils import timezone
from django.utils.feedgenerator import Atom1Feed
from django.utils.functional import Promise
from django.utils.html import escape
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from core import cluster_settings
from core.cache.caching import public_page
from core.governance import gettext_lazy
from council.domain.addresses import absolute, host
from council.models import Decision
from persian.direction import reference
from persian.jalali import today

NEWEST = 50


class StableAtom(Atom1Feed):
    """A feed without entries says the same every time it is asked: else no reader would ever meet «not modified»."""

    def latest_post_date(self):
        return super().latest_post_date() if self.items else dt.datetime.fromtimestamp(0, dt.UTC)

    def add_item(self, title, link, description, **more):
        """Django writes a description as HTML, so that a sign of markup in a text has to be escaped once more."""
        super().add_item(title, link, escape(description), **more)


class ClusterFeed(Feed):
    """What everybody may read, whoever asks: a feed is kept by machines. The cluster is its author; one query.

    ``page`` and ``address`` name the list that it follows and the feed itself. ``key`` and what ``key_of()`` gives
    never change, in whatever language and at whatever address they are read.
    """

    feed_type = StableAtom
    name: str | Promise = ""
    page = address = key = ""

    def get_object(self, request):
        return cluster_settings.cluster()

    def title(self, cluster):
        return f"{self.name}{pgettext('between the items of a list', ', ')}{cluster}" if cluster else str(self.name)

    def author_name(self, cluster):
        return str(cluster or host())

    def link(self):
        return absolute(self.page)

    def feed_url(self):
        return absolute(self.address)

    def feed_guid(self):
        return f"tag:{host()},2024:{self.key}"

    def item_guid(self, item):
        return f"tag:{host()},{self.key_of(item)}"


class DecisionFeed(ClusterFeed):
    name = gettext_lazy("Council decisions")
    page, address, key = "council:decision_list", "council:feed", "decisions"

    def items(self):
        decisions = Decision.objects.visible_to(AnonymousUser()).adopted().without_corrections()
        return decisions.order_by("-adopted_on", "-number")[:NEWEST]

    def item_title(self, decision):
        return _("Decision %(number)s") % {"number": reference(decision.number)}

    def item_description(self, decision):
        return decision.text_with_origin

    def item_link(self, decision):
        return absolute("council:decision_detail", decision.slug)

    def key_of(self, decision):
        return f"{decision.adopted_on.year}:decision/{decision.number}"

    def item_pubdate(self, decision):
        return decision.recorded_at

    def item_updateddate(self, decision):
        """When it was recorded; for one that was confidential, when it opened."""
        if decision.confidential_until is None or decision.confidential_until >= today():
            return decision.recorded_at
        opened = dt.datetime.combine(
            decision.confidential_until + dt.timedelta(days=1), dt.time(), timezone.get_default_timezone()
        )
        return max(opened, decision.recorded_at)


decision_feed = require_safe(public_page(DecisionFeed()))

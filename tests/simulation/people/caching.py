"""A cached public page equals a fresh one, also when a deadline passes and nothing is written."""

import datetime as dt

from django.apps import apps
from django.core.cache import caches
from django.db.models import DateTimeField
from django.test import Client, override_settings
from django.utils import timezone

from tests.simulation.machine import invariant

PAGES = {"market": ["/en/", "/en/market/needs/"], "trainings": ["/en/", "/en/trainings/"]}


def next_moments():
    """(moment, app) for every date-time column with a future value, whether or not it is a registered deadline."""
    for app in PAGES:
        for model in apps.get_app_config(app).get_models():
            for name in (field.name for field in model._meta.fields if isinstance(field, DateTimeField)):
                coming = model._base_manager.filter(**{f"{name}__gt": timezone.now()}).order_by(name)
                yield from ((moment, app) for moment in coming.values_list(name, flat=True)[:1])


def read(app, *, is_cached):
    with override_settings(CACHE_PAGES=is_cached):
        return [Client().get(path).text for path in PAGES[app]]


class CacheChecks:
    @invariant(every=25)
    def cached_pages_equal_fresh_ones(self):
        for moment, app in sorted(self.some(sorted(set(next_moments())), 2)):
            try:
                self.compare_around(moment, app)
            finally:
                caches["views"].clear()  # the writes of the history itself are not tracked

    def compare_around(self, moment, app):
        self.clock.move_to(moment - dt.timedelta(seconds=1))
        before = read(app, is_cached=True)
        self.clock.move_to(moment)
        fresh = read(app, is_cached=False)
        assert read(app, is_cached=True) == fresh, f"A page of {app} is stale at {moment}"
        if before != fresh:
            self.reach("a deadline changed a cached page")
        with override_settings(CACHE_PAGES=True):
            self.run_scheduler()
        assert read(app, is_cached=True) == read(app, is_cached=False), f"A page of {app} is stale after the scheduler"

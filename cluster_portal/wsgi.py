"""The WSGI entry point that gunicorn serves. It refuses to start on settings that would lose data."""

import os

from django.conf import settings
from django.core.wsgi import get_wsgi_application

from core.cache.page_cache import Application, PageCache
from core.db.failover import read_from_standby
from core.db.timeouts import PAGES, limit_waits
from ops.checks import refuse_to_start

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_portal.settings")

application: Application = get_wsgi_application()
refuse_to_start()
limit_waits(PAGES)
read_from_standby()
if settings.CACHE_PAGES:
    application = PageCache(application)

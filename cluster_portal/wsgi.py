"""The WSGI entry point that gunicorn serves. It refuses to start on settings that would lose data."""

import os
from functools import partial

from django.conf import settings
from django.core.wsgi import get_wsgi_application

from cluster_portal.call_stack import call_with_room
from cluster_portal.checks import refuse_to_start
from cluster_portal.kept_answers import KeptAnswers
from post.maintenance import end_if_finished
from post.patience import PAGES, limit_waits
from post.standby import read_from_standby

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_portal.settings")

application = partial(call_with_room, get_wsgi_application())
refuse_to_start()
limit_waits(PAGES)
read_from_standby()
end_if_finished()
if settings.KEEPS_ANSWERS:
    application = KeptAnswers(application)

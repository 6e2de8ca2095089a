"""The portal's settings, with the environment that ``benchmarks.sweep.portal`` gives each process."""

from cluster_portal.settings import *  # noqa: F403
from cluster_portal.settings import STORAGES

STORAGES["staticfiles"] = {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}  # needs no collecting

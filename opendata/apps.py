from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _

from opendata.ninja_alone import load_ninja


class OpendataConfig(AppConfig):
    name = "opendata"
    verbose_name = _("Open data")

    def import_models(self):
        """It has none; but no room is ready yet, so none has imported the API."""
        super().import_models()
        load_ninja()

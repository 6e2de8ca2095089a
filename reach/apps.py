from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _


class ReachConfig(AppConfig):
    name = "reach"
    verbose_name = _("Visits and gatherings")

    def ready(self) -> None:
        from members.merging.rules import Move, register

        register("reach.Visit.firm", Move())

from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _


class MarketConfig(AppConfig):
    name = "market"
    verbose_name = _("Market")

    def ready(self):
        from market import merging, registration

        registration.register_findings()
        registration.register_cases()
        registration.register_requests()
        registration.register_privacy()
        merging.register_rules()

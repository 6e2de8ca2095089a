from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _


class MarketConfig(AppConfig):
    name = "market"
    verbose_name = _("Market")

    def ready(self):
        from core.cache import deadlines
        from market.hooks import activity, merging, registration, upcoming
        from market.models import Need

        deadlines.register(Need.objects.filter(state=Need.State.OPEN), "deadline")
        registration.register_findings()
        registration.register_cases()
        registration.register_requests()
        registration.register_privacy()
        merging.register_rules()
        activity.register_topics()
        upcoming.register_providers()

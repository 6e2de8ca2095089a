from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop


class PostConfig(AppConfig):
    name = "post"
    verbose_name = _("Messages")

    def ready(self):
        from post import bounces, receipts
        from post.tasks import clock

        clock.register(gettext_noop("letters that came back"), bounces.look_now_and_then)
        clock.register(gettext_noop("SMS that did not arrive"), receipts.look_now_and_then)

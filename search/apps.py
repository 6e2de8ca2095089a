from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop


class SearchConfig(AppConfig):
    name = "search"
    verbose_name = _("Search")

    def ready(self):
        from persian import trigrams
        from post.tasks import clock
        from search.indexing import refresh_entries

        clock.register(gettext_noop("what the search knows"), refresh_entries)
        trigrams.register("search_searchentry", "search_text")

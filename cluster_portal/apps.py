from django.apps import AppConfig
from django.contrib.admin.apps import AdminConfig
from django.utils.translation import gettext_noop


class ClusterPortalConfig(AppConfig):
    """The switchboard: settings, addresses and start-up checks; it has no models and no rules."""

    name = "cluster_portal"

    def ready(self):
        # The scheduler (post) and the audit log (filing) share a layer, so they are connected here.
        from accounts.registries import waiting
        from cluster_portal import data_review, message_links, number_checks
        from cluster_portal.dashboard import member_cards
        from core import modules
        from core.admin import list_filters
        from core.cache.data_version import prune_changes
        from filing import data_checks
        from filing.audit import labels
        from filing.services import seal_changes
        from post.tasks import clock

        clock.register(gettext_noop("seal the book of changes"), seal_changes)
        clock.register(gettext_noop("check stored records"), data_checks.scan_if_due)
        clock.register(gettext_noop("clean up the page cache"), prune_changes)
        labels.REASONS.update({f"module {key}": module.title for key, module in modules.registered().items()})
        list_filters.register()
        member_cards.register()
        message_links.register()
        number_checks.register()
        waiting.register(94, data_review.waiting_items)


class PortalAdminConfig(AdminConfig):
    """Django's admin, with our own index: what waits for you."""

    default_site = "cluster_portal.admin_site.PortalAdminSite"

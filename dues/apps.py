from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop


class DuesConfig(AppConfig):
    name = "dues"
    verbose_name = _("Dues")

    def ready(self) -> None:
        from accounts.registries import personal_data, waiting
        from actionplans.registries import measures
        from council.registries.panels import fee_panels
        from dues import notifications, services
        from dues.domain.account import amounts_owed
        from dues.domain.balances import accounts_of, paid_for
        from dues.hooks import activity, erasing, merging, panels
        from dues.hooks.data_checks import SUSPENDED_CHARGES, UNPAID_COURSES
        from dues.hooks.joining import fee_panel
        from dues.hooks.measures import MEASURES
        from dues.models import Receipt
        from dues.services import mistakes
        from filing import access, data_checks
        from members.hooks.start import firms_on_start
        from members.registries import export, membership_changes
        from members.registries import staff_page as registry
        from members.services.erasure import register_eraser
        from post.tasks import clock
        from trainings.registries import payments

        clock.register(gettext_noop("charge dues to new members"), services.charge_new_members)
        clock.register(gettext_noop("publish dues totals"), services.publish_payments)
        clock.register(notifications.REMINDER_JOB, notifications.send_reminders)
        waiting.register(45, panels.waiting_items, is_cacheable=True)
        activity.register_topics()
        registry.figures.register(5, panels.member_figure)
        registry.actions.register(60, panels.member_action)
        registry.timeline.register(60, panels.member_timeline)
        firms_on_start.register(12, amounts_owed)
        fee_panels.register(10, fee_panel)
        export.register("dues", panels.firm_export)
        access.register("dues", lambda user: Receipt.objects.visible_to(user).exclude(file=None).values("file_id"))
        for measure in MEASURES:
            measures.register(measure)
        payments.register(paid_for)
        payments.register_accounts(accounts_of)
        mistakes.register_rules()
        membership_changes.register(mistakes.follow_membership)
        membership_changes.register_dates(membership_changes.Change.LEAVING, mistakes.follow_departure)
        membership_changes.register_dates(membership_changes.Change.REJOINING, mistakes.follow_rejoining)
        membership_changes.register_dates(membership_changes.Change.SUSPENSION, mistakes.follow_suspension)
        merging.register_rules()
        register_eraser(erasing.erase_receipts)
        personal_data.register_notice("dues", erasing.ledger_notice)
        erasing.register_blanks()
        data_checks.register(UNPAID_COURSES)
        data_checks.register(SUSPENDED_CHARGES)

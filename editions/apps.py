from django.apps import AppConfig
from django.utils.translation import gettext_noop, pgettext_lazy


class EditionsConfig(AppConfig):
    name = "editions"
    verbose_name = pgettext_lazy("editions", "Annual reports")

    def ready(self):
        from accounts.registries import waiting
        from council.registries import effects, generated_papers, subjects, table_words
        from council.registries.panels import decision_panels, proposal_panels
        from editions.hooks import compared, kinds, named_records, plan_document, static_copy, year_editions
        from editions.hooks.checks import OUTDATED
        from editions.hooks.delay_reasons import published_reasons
        from editions.hooks.subjects import describe_editions, has_outdated_text, move_editions, was_linked
        from editions.models import EditionFile
        from editions.services import freezing_jobs, publishing
        from editions.services.static_copy import jobs as copy_jobs
        from editions.views import interim as views
        from editions.views.closing import is_published
        from filing import access, data_checks, frozen, hidden_rows
        from post.tasks import clock
        from reports.registries import comparing, year_notices
        from reports.registries.year_counts import register_count
        from reports.views.results import register_closing_report

        data_checks.register(OUTDATED)
        frozen.register(named_records.reports_naming)
        register_closing_report(is_published)
        comparing.register_frozen(compared.frozen_figures)
        effects.register(
            "publish an edition",
            publishing.run_publication,
            kinds=[kinds.PUBLISH_EDITION],
            undo=publishing.undo_publication,
            guard=year_editions.refuse_named,
        )
        subjects.register(
            "publish an edition",
            describe=describe_editions,
            move=move_editions,
            order=60,
            was_linked=was_linked,
            has_outdated_text=has_outdated_text,
        )
        decision_panels.register(60, kinds.decision_editions)
        proposal_panels.register(60, kinds.proposal_editions)
        access.register("files of editions", lambda user: EditionFile.objects.visible_to(user).values("file_id"))
        register_count("editions_published", year_editions.published)
        year_notices.register(year_editions.notice)
        year_notices.register_files(views.files_of_day)
        year_notices.register_files(views.quarter_files)
        year_notices.register_reasons(published_reasons)
        year_notices.register_files(plan_document.downloads)
        decision_panels.register(15, plan_document.decision_panel)
        generated_papers.register(plan_document.PROPOSED_PLANS)
        table_words.register(views.words_for_meeting)
        clock.register_work(gettext_noop("freezing of editions"), freezing_jobs.run_waiting)
        waiting.register(28, kinds.waiting_items, is_cacheable=True)
        access.register("static copies", copy_jobs.files_visible_to)
        hidden_rows.register("filing.StoredFile", "static copies", copy_jobs.is_copy_file)
        clock.register(gettext_noop("delete the expired copy for a website"), copy_jobs.delete_expired_files)
        clock.register_work(gettext_noop("copy for a website"), copy_jobs.run_waiting)
        waiting.register(29, static_copy.waiting_items, is_cacheable=True)

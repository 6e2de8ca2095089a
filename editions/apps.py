from django.apps import AppConfig
from django.utils.translation import gettext_noop, pgettext_lazy


class EditionsConfig(AppConfig):
    name = "editions"
    verbose_name = pgettext_lazy("editions", "Annual reports")

    def ready(self):
        from accounts import waiting
        from council import effects, subjects, table_words
        from council.panels import decision_panels, proposal_panels
        from editions import compared, freezing_jobs, kinds, loading, named_records, year_editions
        from editions.closing.checks import OUTDATED
        from editions.closing.views import is_published
        from editions.interim import views
        from editions.models import EditionFile
        from editions.services import publishing
        from editions.subjects import describe_editions, move_editions
        from filing import access, data_checks, frozen
        from post.tasks import clock
        from reports import comparing
        from reports.loading import register
        from reports.pages import year_notices
        from reports.results.page import register_closing_report
        from reports.year_counts import register_count

        register(loading)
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
        subjects.register("publish an edition", describe=describe_editions, move=move_editions, order=60)
        decision_panels.register(60, kinds.decision_editions)
        proposal_panels.register(60, kinds.proposal_editions)
        access.register("files of editions", lambda user: EditionFile.objects.visible_to(user).values("file_id"))
        register_count("editions_published", year_editions.published)
        year_notices.register(year_editions.notice)
        year_notices.register_files(views.files_of_day)
        table_words.register(views.words_for_meeting)
        clock.register_work(gettext_noop("freezing of editions"), freezing_jobs.run_waiting)
        waiting.register(28, kinds.waiting_items, is_cacheable=True)

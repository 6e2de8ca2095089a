"""The limits and retention periods that Help states, taken from the code that applies them."""

from django import template
from django.conf import settings

from accounts.notifications import morning
from accounts.registries import upcoming
from accounts.services import drafts, retention
from cluster_portal.dashboard import activity
from council.services import link_comments
from handover.services.pack import jobs as full_exports
from members.domain.surveys import suppression
from members.services import exports, imports
from persian.numbers import number
from spreadsheets.importing import wizard
from spreadsheets.importing.spec import Importer
from spreadsheets.reading import limits
from trainings.importing import people
from trainings.services import applications, bundles

register = template.Library()


@register.simple_tag
def help_number(name: str) -> str:
    """In the digits of the active language. An unknown name raises KeyError."""
    daily, weekly, monthly = settings.BACKUP_KEEP
    numbers = {
        "import_megabytes": limits.MAX_BYTES // 2**20,
        "import_columns": limits.MAX_COLUMNS,
        "import_rows": Importer.most,
        "import_members": limits.MAX_ROWS,
        "import_learners": people.MOST_ROWS,
        "link_comments": link_comments.MOST_COMMENTS,
        "preview_hours": wizard.KEPT_FOR // 3600,
        "upcoming_days": upcoming.DAYS,
        "digest_days": morning.DAYS_AHEAD,
        "first_visit_days": activity.FIRST_VISIT.days,
        "row_firms": suppression.LEAST_FIRMS,
        "total_firms": suppression.LEAST_TOTAL,
        "unverified_days": retention.UNCONFIRMED.days,
        "draft_days": drafts.KEPT_FOR.days,
        "job_application_days": applications.KEPT_FOR.days,
        "member_list_days": imports.KEPT_FOR.days,
        "export_days": exports.KEPT_FOR.days,
        "certificates_days": bundles.KEPT_FOR.days,
        "full_export_days": full_exports.KEPT_FOR.days,
        "daily_backups": daily,
        "weekly_backups": weekly,
        "monthly_backups": monthly,
    }
    return str(number(numbers[name]))

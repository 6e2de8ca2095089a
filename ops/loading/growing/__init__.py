"""Enlarge the sample for benchmarks: firms, reports, enrolments, decisions.

Everything is made of rows that the sample has, and marked as sample. The figures of the years stay as they are, save
for what is counted: firms, people, courses.
"""

from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from actionplans.models import ActionPlan, ProgressEntry
from core.db.statistics import count_rows_anew
from council.models import Decision, Meeting
from members.models import Firm
from ops.loading.growing.council import grow_decisions
from ops.loading.growing.firms import grow_firms
from ops.loading.growing.progress import grow_entries
from ops.loading.growing.trainings import grow_enrolments
from trainings.models import Course, Enrolment

KINDS: dict[str, tuple[Any, Callable[[int], None]]] = {
    "firms": (Firm, grow_firms),
    "decisions": (Decision, grow_decisions),
    "enrolments": (Enrolment, grow_enrolments),
    "entries": (ProgressEntry, grow_entries),
}


def grow(wanted: dict[str, int]) -> dict[str, int]:
    """Add what is missing up to the wanted number of each kind; returns the new counts.

    Raises ValidationError if there is any real data: bulk data has no place beside real records.
    """
    require_sample_only()
    for kind, number in wanted.items():
        model, add = KINDS[kind]
        with transaction.atomic():
            add(number - model.objects.count())
    count_rows_anew()
    return {kind: KINDS[kind][0].objects.count() for kind in wanted}


def require_sample_only() -> None:
    """Require a sample to copy and no real records. Rows reported by a source hold no personal data and may exist."""
    own = Meeting.objects.filter(is_sample=False, source=None)
    real = [model.objects.filter(is_sample=False) for model in (Firm, Course, ActionPlan)]
    found = next((rows.first() for rows in [own, *real] if rows.exists()), None)
    if found is not None:
        text = _("This database contains more than sample data: %(kind)s “%(name)s”. Use an empty database.")
        raise ValidationError(text % {"kind": found._meta.verbose_name, "name": found})
    if not Firm.objects.filter(is_sample=True).exists():
        raise ValidationError(_("There is no sample data yet. Load it first with load_cluster FILE --sample."))

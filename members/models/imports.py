"""A spreadsheet of firms on its way in: read and checked by the worker, so that its page can be left."""

import uuid

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always
from filing.models import StoredFile
from persian.fields import optional_link
from post.models import OrderedWork


class ImportJobQuerySet(models.QuerySet):
    def visible_to(self, user):
        """Whoever may import sees every import: one takes over where a colleague left."""
        return self if user.has_perm("members.import_firm") else self.none()

    def forgettable(self, before):
        """Ended before this moment, or checked for somebody who sent it before and never gave the word."""
        over = Q(
            ended_at__lt=before, state__in=[self.model.State.DONE, self.model.State.DROPPED, self.model.State.REFUSED]
        )
        waiting = Q(at__lt=before, state__in=[self.model.State.READY, self.model.State.MATCHING])
        return self.filter(over | waiting, file__isnull=False)


class ImportJob(OrderedWork):
    """One file: first checked row by row, then, when a person has seen the preview, written; all of it or nothing.

    ``problems`` are lists of row, column and reason; ``preview`` the first rows as they were understood; ``counts`` how
    many are new, changed and unchanged. ``findings`` say what was found of the columns and what is asked, ``answers``
    what the person said (``members.importing.checking``). Thirty days after the end the file goes with what was said of
    it; who sent it, when and the counts stay.
    """

    class State(models.TextChoices):
        CHECKING = "checking", _("checking")
        MATCHING = "matching", _("awaiting your answers")
        REFUSED = "refused", _("has errors")
        READY = "ready", _("checked, awaiting your confirmation")
        WRITING = "writing", _("importing")
        DONE = "done", _("import complete")
        DROPPED = "dropped", _("discarded")

    TRANSITIONS = {
        State.CHECKING: {State.REFUSED, State.READY, State.MATCHING, State.DROPPED},
        State.MATCHING: {State.CHECKING, State.DROPPED},
        State.REFUSED: {State.MATCHING, State.DROPPED},
        State.READY: {State.WRITING, State.MATCHING, State.CHECKING, State.DROPPED},
        State.WRITING: {State.DONE, State.REFUSED, State.MATCHING, State.READY},
        State.DONE: set(),
        State.DROPPED: set(),
    }
    OPEN = (State.CHECKING, State.WRITING)

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    file = optional_link(StoredFile, _("file"), blank=False, related_name="+", editable=False)
    state = models.CharField(_("status"), max_length=8, choices=State.choices, default=State.CHECKING, editable=False)
    done = models.PositiveIntegerField(_("rows processed"), default=0, editable=False)
    total = models.PositiveIntegerField(_("rows"), default=0, editable=False)
    problem = None  # but one for each row
    counts = models.JSONField(default=dict, editable=False)
    problems = models.JSONField(default=list, editable=False)
    preview = models.JSONField(default=list, editable=False)
    findings = models.JSONField(null=True, editable=False)
    answers = models.JSONField(null=True, editable=False)
    at = models.DateTimeField(_("sent at"), default=timezone.now, editable=False)

    objects = ImportJobQuerySet.as_manager()

    class Meta(OrderedWork.Meta):
        verbose_name = _("import job")
        verbose_name_plural = _("import jobs")
        constraints = [
            always(~Q(state__in=["done", "dropped"]) | Q(ended_at__isnull=False), "importjob_ended_at_a_time")
        ]

    def __str__(self):
        return self.file.name if self.file_id else str(_("file no longer stored"))

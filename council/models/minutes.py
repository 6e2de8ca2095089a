"""Minutes once they are confirmed: frozen as one document with its hash; a later correction is a dated note."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from council.models.meeting import Meeting
from filing.append_only import AppendOnlyQuerySet
from persian.fields import NormalisedTextField, required_link, user_link
from persian.pairs import shown


class MinutesQuerySet(AppendOnlyQuerySet):
    def set_aside(self, *, by, why):
        """Their confirmation is taken back: each moves, whole and with its hash, to those that were taken back."""
        for row in self:
            TakenBackMinutes.objects.create(
                meeting_id=row.meeting_id,
                document=row.document,
                sha256=row.sha256,
                confirmed_by=row.confirmed_by,
                confirmed_at=row.confirmed_at,
                reason=why,
                by=by,
            )
        models.QuerySet.delete(self)


class Minutes(models.Model):
    """What was confirmed: ``document`` says it all, ``sha256`` is over its canonical JSON. Append-only (a trigger)."""

    meeting = models.OneToOneField(
        Meeting, on_delete=models.PROTECT, related_name="minutes", verbose_name=_("meeting"), editable=False
    )
    document = models.JSONField(_("document"), editable=False)
    sha256 = models.CharField(_("SHA-256"), max_length=64, editable=False)
    confirmed_by = user_link(_("confirmed by"), null=True, editable=False)
    confirmed_at = models.DateTimeField(_("confirmed at"), default=timezone.now, editable=False)

    objects = MinutesQuerySet.as_manager()

    class Meta:
        verbose_name = _("minutes")
        verbose_name_plural = _("minutes")
        ordering = ["-pk"]

    def __str__(self):
        return _("minutes of %(meeting)s") % {"meeting": self.meeting}

    @property
    def key(self):
        return self.meeting.key


class TakenBackMinutes(models.Model):
    """Minutes that were confirmed too early, as they were confirmed, and why that was taken back. Append-only."""

    meeting = required_link(Meeting, _("meeting"), related_name="taken_back_minutes", editable=False)
    document = models.JSONField(_("document"), editable=False)
    sha256 = models.CharField(_("SHA-256"), max_length=64, editable=False)
    confirmed_by = user_link(_("confirmed by"), null=True, editable=False)
    confirmed_at = models.DateTimeField(_("confirmed at"), editable=False)
    reason = NormalisedTextField(_("reason"))
    by = user_link(_("by"), null=True, editable=False)
    at = models.DateTimeField(_("at"), default=timezone.now, editable=False)

    objects = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("reopened minutes")
        verbose_name_plural = _("reopened minutes")
        ordering = ["-pk"]

    def __str__(self):
        return _("minutes of %(meeting)s") % {"meeting": self.meeting}


class Correction(models.Model):
    """A dated note on confirmed minutes, never an edit of them. Append-only (a trigger).

    A note that the portal drafted has ``facts``: for each decision's number, the keys of the changes that it states.
    """

    meeting = required_link(Meeting, _("meeting"), related_name="corrections", editable=False)
    text = NormalisedTextField(_("correction"))
    text_en = NormalisedTextField(_("text in English"), blank=True, db_default="", editable=False)
    facts = models.JSONField(null=True, blank=True, editable=False)
    by = user_link(_("by"), editable=False)
    at = models.DateTimeField(_("at"), default=timezone.now, editable=False)

    objects = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("correction to minutes")
        verbose_name_plural = _("corrections to minutes")
        ordering = ["pk"]

    def __str__(self):
        return self.text[:60]

    shown_text = shown("text")

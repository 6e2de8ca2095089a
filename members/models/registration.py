"""A registration on its way in: the draft on the server that needs no account, and the documents that belong to it."""

from django.db import models
from django.db.models import F
from django.db.models.functions import Greatest
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.models import ContactDraft
from filing.models import StoredFile
from members.models.firm import Firm
from persian.fields import optional_link, user_link


class RegistrationDraft(ContactDraft):
    """``payload`` maps a step's name to what was typed in it. ``firm``: what it became, or mends."""

    LINK_SALT = "members.registration"
    SAMPLE = "sample"  # the key in ``payload`` of the names and numbers that the demo made up

    firm = models.ForeignKey(
        Firm, null=True, blank=True, on_delete=models.CASCADE, related_name="drafts", verbose_name=_("firm")
    )

    class Meta(ContactDraft.Meta):
        verbose_name = _("registration draft")
        verbose_name_plural = _("registration drafts")

    @property
    def contact_name(self) -> str:
        """The contact person as typed so far."""
        return "".join(self.payload.get("contacts", {}).get("contact_person", [])[-1:])

    def has_sample_details(self, values) -> bool:
        """Whether the firm of these ``values`` is still identified by something that the demo made up."""
        kinds = {Firm.LegalKind.COMPANY: "national_id", Firm.LegalKind.PRODUCER: "contact_phone"}
        made_up = self.payload.get(self.SAMPLE, {}).get("values", [])
        return any(values.get(name) in made_up for name in ("name", kinds.get(values["legal_kind"], "licence_number")))


class FirmDocumentQuerySet(models.QuerySet):
    def visible_to(self, user):
        """Documents are for reviewers and the firm's own representatives."""
        if user.has_perm("members.review_firm"):
            return self.filter(firm__isnull=False)
        return self.filter(firm__in=Firm.objects.of(user))

    def with_size(self):
        """With their files and ``kilobytes``, at least one."""
        return self.select_related("file").annotate(kilobytes=Greatest(F("file__size") / 1024, 1))


class FirmDocument(models.Model):
    """A paper that proves what a firm says: of a draft until it is sent, then of the firm. Never public."""

    class Kind(models.TextChoices):
        REGISTRATION = "registration", _("registration notice")
        LICENCE = "licence", _("business or operating licence")
        INTRODUCTION = "introduction", _("representative’s letter of introduction")
        OTHER = "other", _("other document")

    firm = optional_link(Firm, _("firm"), related_name="documents")
    draft = models.ForeignKey(
        RegistrationDraft, null=True, blank=True, on_delete=models.SET_NULL, related_name="documents"
    )
    kind = models.CharField(_("type"), max_length=12, choices=Kind.choices)
    file = models.ForeignKey(StoredFile, on_delete=models.PROTECT, related_name="+", verbose_name=_("file"))
    added_by = user_link(_("added by"), null=True)
    added_at = models.DateTimeField(_("added at"), default=timezone.now, editable=False)
    removed_at = models.DateTimeField(_("withdrawn at"), null=True, blank=True, editable=False)

    objects = FirmDocumentQuerySet.as_manager()

    class Meta:
        verbose_name = _("firm document")
        verbose_name_plural = _("firm documents")
        ordering = ["pk"]

    def __str__(self):
        return self.get_kind_display()

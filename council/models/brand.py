"""The history of the cluster's logo and colour."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from persian.fields import optional_link


class BrandVersion(models.Model):
    """Minutes and certificates are typeset on request, with the version that was current when they were issued.

    So a new logo leaves their bytes as they were. ``since`` is null for the version that the cluster was created with.
    """

    since = models.DateTimeField(null=True, blank=True, editable=False)
    accent = models.CharField(_("accent colour"), max_length=7, blank=True)
    logo = optional_link("filing.StoredFile", _("logo"), related_name="+", editable=False)

    class Meta:
        verbose_name = _("logo and colour")
        verbose_name_plural = _("logos and colours")
        default_permissions = ()

    def __str__(self) -> str:
        return self.accent or str(self._meta.verbose_name)

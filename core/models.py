"""The table behind the view cache's data version."""

from django.db import models


class ContentChange(models.Model):
    """A random number for each statement that changed content, written by ``core.db.change_tracking``."""

    number = models.IntegerField()

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.number)

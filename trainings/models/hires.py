"""The hires that public sums may count."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from persian.fields import part_of
from trainings.models.vacancy import Vacancy


class PublishedHires(models.Model):
    """What one batch added to the public sums for one vacancy: its outcome, or the difference made by a correction.

    All rows of a batch share ``counted_on``, so the sum over any period consists of whole batches.
    """

    vacancy = part_of(Vacancy, _("job or internship"), related_name="published_hires")
    counted_on = models.DateField(db_index=True)
    offers = models.PositiveSmallIntegerField()  # 1 for the outcome, 0 for a correction
    taken_on = models.SmallIntegerField()
    from_course = models.SmallIntegerField()

    class Meta:
        verbose_name = _("published hiring figures")
        verbose_name_plural = _("published hiring figures")

    def __str__(self) -> str:
        return f"{self.vacancy_id} · {self.counted_on}"

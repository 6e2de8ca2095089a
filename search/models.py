"""What the search compares. Firms are not here: the directory's own rows are searched.

Databases cannot write a Persian word as ``search_key()`` does, so keys are kept. The clock writes them each minute,
because services of eight rooms below would otherwise call upwards. The question that finds an entry reads the row
behind it in the same statement, as everybody may see it: a stale entry can lose a result for a minute, never show one.
"""

from django.db import models
from django.utils.translation import gettext_lazy as _

from core.db.constraints import once
from council.models.cluster import in_language
from persian.fields import NormalisedTextField


class Kind(models.TextChoices):
    """The kinds of pages that are found, in the order of the page among equally good ones."""

    PAGE = "page", _("Pages and services")
    CAPABILITY = "capability", _("Firms’ capabilities")
    SECTION = "section", _("Cluster sectors")
    FIRM = "firm", _("Firms")
    COURSE = "course", _("Training courses")
    JOB = "job", _("Jobs and internships")
    NEED = "need", _("Buyer requests")
    DECISION = "decision", _("Decisions")
    MEETING = "meeting", _("Meetings")
    PLAN = "plan", _("Action plans")
    NEWS = "news", _("News")
    FINDING = "finding", _("Findings")
    IDEA = "idea", _("Ideas")
    INSTITUTION = "institution", _("Institutions")


class PortalPage(models.Model):
    """A page or service of the portal by its everyday words. ``given_words``: those that came with the portal."""

    name = models.CharField(_("page"), max_length=80, unique=True, editable=False)
    title = models.CharField(_("title"), max_length=120, editable=False)
    title_en = models.CharField(_("title in English"), max_length=120, editable=False)
    text = models.TextField(editable=False)
    text_en = models.TextField(editable=False)
    of_year = models.BooleanField(default=False, editable=False)
    words = NormalisedTextField(
        _("keywords"), max_length=1000, blank=True,
        help_text=_("Words people might use to search for this page, in both languages, separated by commas."),
    )  # fmt: skip
    given_words = models.TextField(editable=False)

    class Meta:
        verbose_name = _("search keyword entry")
        verbose_name_plural = _("search keywords")
        ordering = ["pk"]

    def __str__(self):
        return in_language(self.title, self.title_en)

    @property
    def key(self):
        return self.name


class SearchEntry(models.Model):
    """One public page as a search compares it: keys only, made by ``indexing``.

    It is never shown. Whether the row behind it is public, and its words, are read anew at every search. ``names`` are
    its titles, its number and other words for it, each between two bars; every word stands between spaces.
    """

    kind = models.CharField(max_length=11, choices=Kind.choices)
    row = models.PositiveBigIntegerField()
    names = models.TextField()
    search_text = models.TextField()
    day = models.DateField(null=True)
    digest = models.CharField(max_length=64)

    class Meta:
        verbose_name = _("search entry")
        verbose_name_plural = _("search entries")
        constraints = [once(["kind", "row"], "searchentry_once")]

    def __str__(self):
        return f"{self.kind} {self.row}"

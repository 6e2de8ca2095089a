"""What robots may find: every public page, in both languages."""

from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.contrib.sitemaps import Sitemap
from django.db.models import Max
from django.urls import reverse

from actionplans.models import ActionPlan
from core import modules
from council.models import Decision, Institution, Meeting, ProgramYear, Section
from editions.models import YearEdition
from ideas.models import Idea, IdeaCall
from market.models import Finding, Need
from members.models import DirectoryEntry, Network
from reports.models import NewsItem
from trainings.models import Course, Vacancy

NOBODY = AnonymousUser()
PAGES = [
    "reports:home",
    "reports:progress_index",
    "reports:comparison",
    "reports:results",
    "council:composition",
    "council:meeting_list",
    "council:decision_list",
    "council:contact",
    "council:about",
    "council:joining",
    "council:privacy",
    "council:accessibility",
    "members:firm_list",
    "members:network_list",
    "members:help",
    "trainings:course_list",
    "trainings:job_list",
    "market:board",
    "market:finding_list",
    "market:case_figures",
    "market:need_list",
    "ideas:idea_list",
    "ideas:call_list",
    "handover:scorecard",
    "editions:check",
    "opendata:data_index",
]


class InBothLanguages:
    """Rows in pairs of (row, language), counted and cut without reading what is not asked for."""

    def __init__(self, rows):
        self.rows, self.languages = rows, [language for language, _name in settings.LANGUAGES]

    def count(self):
        rows = len(self.rows) if isinstance(self.rows, list) else self.rows.count()
        return rows * len(self.languages)

    def __getitem__(self, part):
        each = len(self.languages)
        return [
            (row, language)
            for row in self.rows[part.start // each : -(-part.stop // each)]
            for language in self.languages
        ]


class BilingualSitemap(Sitemap):
    """Each page stands there in Persian and in English, each naming both and the one for everybody else.

    A file holds at most 10,000 addresses, far below the 50,000 that robots take; ``/sitemap.xml`` names the files.
    """

    i18n = True
    alternates = True
    x_default = True
    limit = 10_000
    changed = ""  # the column that says when a row changed

    def _items(self):
        return InBothLanguages(self.items())

    def get_latest_lastmod(self):
        return self.items().aggregate(newest=Max(self.changed))["newest"] if self.changed else None


class PageSitemap(BilingualSitemap):
    def items(self):
        return [name for name in PAGES if modules.allows("urls", name)]

    def location(self, item):
        return reverse(item)


class RowSitemap(BilingualSitemap):
    """The pages of rows. ``rows()`` gives what each address takes, and last, if the column has a name, ``changed``."""

    def __init__(self, page, rows, changed=""):
        self.page, self.rows, self.changed = page, rows, changed

    def items(self):
        return self.rows() if modules.allows("urls", self.page) else self.rows().none()

    def location(self, item):
        return reverse(self.page, args=item[:-1] if self.changed else item)

    def lastmod(self, item):
        return item[-1] if self.changed else None


class MeetingSitemap(BilingualSitemap):
    def items(self):
        return Meeting.objects.visible_to(NOBODY).select_related("year").order_by("year__year", "number")

    def location(self, item):
        return reverse("council:meeting_detail", args=[item.key])


class DecisionSitemap(BilingualSitemap):
    changed = "recorded_at"

    def items(self):
        return Decision.objects.visible_to(NOBODY).adopted().without_corrections().order_by("number")

    def location(self, item):
        return reverse("council:decision_detail", args=[item.slug])

    def lastmod(self, item):
        return item.recorded_at


def open_rows(model, order, *columns):
    """What everybody may see of a model, as these columns."""
    return lambda: model.objects.visible_to(NOBODY).order_by(*order.split()).values_list(*columns)


SITEMAPS = {
    "pages": PageSitemap,
    "years": RowSitemap("reports:year_detail", open_rows(ProgramYear, "year", "year")),
    "sections": RowSitemap("reports:section_detail", lambda: Section.objects.order_by("order").values_list("order")),
    "plans": RowSitemap("reports:plan_detail", open_rows(ActionPlan, "year__year number", "year__year", "number")),
    "editions": RowSitemap(
        "editions:edition_detail",
        open_rows(YearEdition, "year__year number", "year__year", "number", "published_at"),
        "published_at",
    ),
    "news": RowSitemap("reports:news_detail", open_rows(NewsItem, "pk", "pk", "changed_at"), "changed_at"),
    "meetings": MeetingSitemap,
    "decisions": DecisionSitemap,
    "institutions": RowSitemap("council:institution_detail", open_rows(Institution, "key", "key")),
    "firms": RowSitemap(
        "members:firm_detail",
        lambda: DirectoryEntry.objects.order_by("pk").values_list("slug", "changed_at"),
        "changed_at",
    ),
    "networks": RowSitemap("members:network_detail", open_rows(Network, "key", "key")),
    "courses": RowSitemap("trainings:course_detail", open_rows(Course, "pk", "slug", "changed_at"), "changed_at"),
    "jobs": RowSitemap("trainings:job_detail", open_rows(Vacancy, "number", "number", "changed_at"), "changed_at"),
    "findings": RowSitemap(
        "market:finding_detail", lambda: Finding.objects.public().order_by("number").values_list("number")
    ),
    "needs": RowSitemap("market:need_detail", open_rows(Need, "number", "number", "changed_at"), "changed_at"),
    "ideas": RowSitemap("ideas:idea_detail", lambda: Idea.objects.public().order_by("pk").values_list("pk")),
    "calls": RowSitemap("ideas:call_detail", lambda: IdeaCall.objects.order_by("slug").values_list("slug")),
}

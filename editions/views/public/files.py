"""The files of an edition, the bytes that were made at freezing and no others; and the newest editions as a feed."""

from django.contrib.auth.models import AnonymousUser
from django.core.files.storage import default_storage
from django.db.models import OuterRef, Subquery
from django.http import FileResponse, Http404
from django.shortcuts import render
from django.utils import timezone
from django.utils.cache import get_conditional_response, patch_cache_control, patch_vary_headers
from django.utils.translation import get_language, gettext_lazy, pgettext
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core.cache.caching import public_page
from council.domain.addresses import absolute
from council.models.cluster import in_language
from council.views.public.feeds import ClusterFeed
from editions.models import EditionFile, YearEdition
from editions.views.public.reading import GREATEST
from filing.content import sha256_of
from filing.storage import StorageError
from persian.digits import localised
from persian.direction import reference
from persian.jalali import format_day
from reports.domain.wording.words import sentence

TYPES = {
    "pdf": "application/pdf",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "csv": "text/csv; charset=utf-8",
    "json": "application/json",
}
FRESH_FOR = 86400  # seconds: what an edition holds never changes


@require_safe
def edition_file(request, year, number, kind):
    """One file in the language of the address, or the one for every language. One query; 404 for who may not see it.

    Bytes that are gone or are no longer those that were recorded are not sent: the page says so, with status 503. While
    the storage is away, nothing is said of them.
    """
    row = find_file(year, number, kind, request.user)
    if row is None:
        raise Http404
    if not is_as_recorded(row):
        return render(request, "editions/file_missing.html", {"room": "progress", "sample": False}, status=503)
    etag = f'"{row.sha256}"'
    response = get_conditional_response(request, etag) or given(row)
    response.headers["ETag"] = etag
    patch_vary_headers(response, ["Cookie"])
    if request.user.is_authenticated:
        patch_cache_control(response, private=True, no_cache=True)
    else:
        patch_cache_control(response, public=True, max_age=FRESH_FOR)
    return response


def is_as_recorded(row):
    try:
        return sha256_of(row.file.path) == row.sha256
    except StorageError:
        raise
    except OSError:
        return False


def given(row):
    content = default_storage.open(row.file.path)
    response = FileResponse(content, as_attachment=True, filename=file_name(row), content_type=TYPES[row.kind])
    response.setdefault("Content-Length", str(content.size))
    response.headers["X-Content-Type-Options"] = "nosniff"
    response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    return response


def find_file(year, number, kind, user):
    if not (0 < year <= GREATEST and 0 < number <= GREATEST):
        return None
    rows = EditionFile.objects.visible_to(user).filter(edition__year__year=year, edition__number=number, kind=kind)
    rows = rows.filter(language__in=["", get_language()]).select_related("file", "edition__year")
    return rows.defer("edition__document").order_by("-language").first()


def file_name(row):
    """``1403-edition-1-fa.pdf``; the snapshot is called as in its address, which the steps of checking name."""
    if row.kind == EditionFile.Kind.JSON:
        return "snapshot.json"
    language = f"-{row.language}" if row.language else ""
    return f"{row.edition.year.year}-edition-{row.edition.number}{language}.{row.kind}"


NEWEST = 50


class EditionFeed(ClusterFeed):
    """Two queries."""

    name = gettext_lazy("Final annual reports")
    page, address, key = "reports:progress_index", "editions:feed", "editions"

    def items(self):
        """Editions of all years, errata too, each with the moment at which a later one took its place."""
        public = YearEdition.objects.visible_to(AnonymousUser())
        later = public.filter(year=OuterRef("year"), number__gt=OuterRef("number")).order_by("number")
        rows = public.annotate(superseded_at=Subquery(later.values("published_at")[:1]))
        rows = rows.select_related("year", "decision").defer("document")
        return rows.order_by("-published_at", "-pk")[:NEWEST]

    def item_title(self, edition):
        """Sample editions and those that were corrected since say so: a reader may show nothing but this line."""
        numbers = {"year": localised(edition.year.year), "number": localised(edition.number)}
        title = _("Final annual report %(year)s, version %(number)s") % numbers
        if edition.is_sample:
            title = f"{_('Sample')}{pgettext('after a name', ': ')}{title}"
        return f"{title} ({edition.get_state_display()})" if edition.superseded_at else title

    def item_description(self, edition):
        """What it corrects, its day, the decision behind it, and the hash by which it is checked."""
        published = {
            "day": format_day(timezone.localdate(edition.published_at)),
            "number": reference(edition.decision.number),
        }
        facts = [
            in_language(edition.erratum, edition.erratum_en),
            _("Figures as of %(day)s") % {"day": format_day(edition.as_of)},
            sentence(_("published on %(day)s by decision %(number)s") % published),
            f"SHA-256 {edition.sha256}",
        ]
        return " · ".join(filter(None, facts))

    def item_link(self, edition):
        return absolute("editions:edition_detail", edition.year.year, edition.number)

    def key_of(self, edition):
        """A sample never lends its name to the real one after it."""
        kind = "sample-edition" if edition.is_sample else "edition"
        return f"2024:{kind}/{edition.year.year}/{edition.number}"

    def item_pubdate(self, edition):
        return edition.published_at

    def item_updateddate(self, edition):
        return edition.superseded_at or edition.published_at


edition_feed = require_safe(public_page(EditionFeed()))

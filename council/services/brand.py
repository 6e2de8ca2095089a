"""The cluster's logo and colour on documents."""

import datetime as dt
import logging

from django.core.files.storage import default_storage

from council.models import BrandVersion, Cluster
from documents.brand import DEFAULT_BRAND, Brand
from persian import clock

logger = logging.getLogger(__name__)


def record_brand(*, cluster: Cluster, is_new: bool = False) -> None:
    """Store the cluster's logo and colour for the documents issued from now on. Call it whenever either is saved."""
    last = BrandVersion.objects.order_by("-pk").values_list("accent", "logo_id").first()
    if (cluster.accent, cluster.logo_id) != (last or ("", None)):
        BrandVersion.objects.create(since=None if is_new else clock.now(), accent=cluster.accent, logo=cluster.logo)


class BrandHistory:
    """One query, for any number of documents."""

    def __init__(self) -> None:
        self.versions = list(BrandVersion.objects.select_related("logo__withholding").order_by("-pk"))
        self.loaded: dict[int, Brand] = {}

    def at(self, moment: dt.datetime | None) -> Brand:
        """The brand of a document that was issued at this moment; the current one for None."""
        earlier = (row for row in self.versions if moment is None or row.since is None or row.since < moment)
        version = next(earlier, None)
        if version is None:
            return DEFAULT_BRAND
        withholding = getattr(version.logo, "withholding", None)
        if withholding and (moment is None or withholding.at < moment):
            return Brand(version.accent)
        if version.pk not in self.loaded:
            self.loaded[version.pk] = brand_of(version)
        return self.loaded[version.pk]


def brand_at(moment: dt.datetime | None = None) -> Brand:
    return BrandHistory().at(moment)


def brand_of(version: BrandVersion) -> Brand:
    if version.logo is None:
        return Brand(version.accent)
    try:
        with default_storage.open(version.logo.path) as file:
            return Brand(version.accent, file.read(), version.logo.content_type)
    except FileNotFoundError:
        logger.warning("the logo %s is missing from the storage", version.logo_id)
        return Brand(version.accent)

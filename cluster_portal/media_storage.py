"""Choose the storage backend for uploads from ``MEDIA_STORAGE_URL``. The settings import it before Django starts."""

import sys
from importlib.util import find_spec
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from django.core.exceptions import ImproperlyConfigured

FORM = "s3://BUCKET?endpoint=https://HOST"
FOLDER_FORM = "file:///mnt/uploads/portal"
KNOWN = {"endpoint", "region"}


def media_storage(url: str, key: str, secret: str) -> dict[str, Any]:
    """The value of ``STORAGES["default"]``: ``MEDIA_ROOT``, unless ``url`` names a bucket or a mounted folder."""
    if not url:
        return {"BACKEND": "filing.storage.FolderStorage"}
    address = urlsplit(url)
    if address.scheme == "file" and not address.netloc and address.path.strip("/"):
        return {"BACKEND": "filing.storage.MountedFolder", "OPTIONS": {"location": unquote(address.path)}}
    asked = dict(parse_qsl(address.query))
    endpoint = asked.get("endpoint", "")
    if address.scheme != "s3" or not address.netloc or address.username or asked.keys() - KNOWN:
        raise ImproperlyConfigured(
            f"MEDIA_STORAGE_URL is not a valid storage URL. Use {FORM} or {FOLDER_FORM}, or leave it unset."
        )
    if endpoint and urlsplit(endpoint).scheme not in {"http", "https"}:
        raise ImproperlyConfigured(f"The endpoint in MEDIA_STORAGE_URL is not a valid URL. Use {FORM}.")
    if not key or not secret:
        raise ImproperlyConfigured("MEDIA_STORAGE_URL needs MEDIA_STORAGE_KEY and MEDIA_STORAGE_SECRET beside it.")
    if find_spec("storages") is None or find_spec("boto3") is None:
        raise ImproperlyConfigured(
            "MEDIA_STORAGE_URL needs a library that is not installed: "
            f"{sys.executable} -m pip install 'django-storages[s3]~=1.14'"
        )
    return {
        "BACKEND": "filing.bucket.BucketStorage",
        "OPTIONS": {
            "bucket_name": address.netloc,
            "location": address.path.strip("/"),
            "endpoint_url": endpoint or None,
            "region_name": asked.get("region"),
            "access_key": key,
            "secret_key": secret,
        },
    }

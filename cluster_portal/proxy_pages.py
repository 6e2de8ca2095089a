"""The static error pages that nginx serves by itself: 413, 429 and 503.

``collectstatic`` writes these files, so that they always name the current style sheet.
"""

from django.template import loader

from opendata.problems import problem

FOLDER = "proxy"
STATUSES = (413, 429, 503)


def proxy_pages() -> dict[str, str]:
    """The texts by their names below ``STATIC_ROOT``."""
    pages = {f"{FOLDER}/{status}.html": loader.get_template(f"proxy/{status}.html").render() for status in STATUSES}
    return pages | {f"{FOLDER}/503.json": problem("unavailable").text}

"""gunicorn's error and access logs, in the portal's log format and with secrets redacted."""

import logging
from typing import Any

from gunicorn.glogging import Logger

from ops.logs import FORMATTERS, LineFormatter, clean_path, clean_url


class WebLogger(Logger):
    """Named in ``gunicorn.conf.py``."""

    def setup(self, cfg: Any) -> None:
        super().setup(cfg)
        for handler in [*self.error_log.handlers, *self.access_log.handlers]:
            handler.setFormatter(chosen_formatter())

    def atoms(self, resp: Any, req: Any, environ: dict[str, Any], request_time: Any) -> dict[str, Any]:
        """Omit headers, which hold cookies, and log the URL pattern instead of the path."""
        found = super().atoms(resp, req, environ, request_time)
        atoms = {name: value for name, value in found.items() if not name.startswith("{")}
        page = page_of(environ.get("PATH_INFO", ""))
        referer = environ.get("HTTP_REFERER")
        line = f"{environ['REQUEST_METHOD']} {page} {environ['SERVER_PROTOCOL']}"
        return atoms | {"r": line, "U": page, "q": "", "u": "-", "f": clean_url(referer) if referer else "-"}


def page_of(path: str) -> str:
    """The pattern of the page, where there is one."""
    from django.urls import Resolver404, resolve  # noqa: PLC0415  (gunicorn begins before Django)

    try:
        return f"/{resolve(path).route}"
    except Resolver404:
        return clean_path(path)


def chosen_formatter() -> logging.Formatter:
    """The formatter for ``LOG_FORMAT``. Invalid settings are reported by Django a moment later."""
    from django.conf import settings  # noqa: PLC0415  (as above)

    try:
        return FORMATTERS[settings.LOG_FORMAT]()
    except Exception:  # noqa: BLE001
        return LineFormatter()

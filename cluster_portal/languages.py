"""Locale middleware: the language comes from the URL prefix only, never from a cookie or a header."""

from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.middleware.locale import LocaleMiddleware


class LanguageMiddleware(LocaleMiddleware):
    """Omits ``Vary: Accept-Language``: with ``prefix_default_language=False`` the header is never read."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        before = response.headers.get("Vary")
        response = super().process_response(request, response)
        if before is None:
            response.headers.pop("Vary", None)
        else:
            response.headers["Vary"] = before
        return response

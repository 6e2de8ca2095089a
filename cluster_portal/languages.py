"""Locale middleware: the language comes from the URL prefix only, never from a cookie or a header."""

from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.middleware.locale import LocaleMiddleware
from django.utils.deprecation import MiddlewareMixin

from persian.sample_english import translate_sample_page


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


class SampleEnglishMiddleware(MiddlewareMixin):
    """Translates the sample's names and texts on a demo's English pages. List it after ``CommonMiddleware``."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        translate_sample_page(response)
        return response

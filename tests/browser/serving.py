"""The live portal for browsers that stay open from test to test."""

from axe_playwright_python.base import AXE_FILE_PATH
from django.conf import settings
from django.contrib.staticfiles.handlers import StaticFilesHandler
from django.http import FileResponse, HttpResponse

from cluster_portal.storage import OURS, as_served

AXE = "/static/axe.js"
FOR_GOOD, ANEW = "public, max-age=31536000, immutable", "no-cache"
STATIC = settings.BASE_DIR / "static"


def read(name):
    return (STATIC / name).read_text(encoding="utf-8")


class KeptFiles(StaticFilesHandler):
    """A browser asks for a style sheet, script or font once, as it does where names hold a digest, and each time for a
    page, since the next test has other rows. axe is among the scripts: what stays in the cache is not compiled again.

    Our style sheets come as ``collectstatic`` writes them: one that imports others would be read anew for each page.
    """

    def serve(self, request):
        name = request.path.removeprefix(self.base_url.path)
        if OURS.fullmatch(name) and (STATIC / name).exists():
            response = HttpResponse(as_served(name, read), content_type="text/css")
        elif request.path == AXE:
            response = FileResponse(AXE_FILE_PATH.open("rb"), content_type="text/javascript")
        else:
            response = super().serve(request)
        response.headers["Cache-Control"] = FOR_GOOD
        return response

    def __call__(self, environ, start_response):
        def start(status, headers, *rest):
            is_page = not environ["PATH_INFO"].startswith(self.base_url.path)
            kept = [(name, ANEW if is_page and name == "Cache-Control" else value) for name, value in headers]
            return start_response(status, kept, *rest)

        return super().__call__(environ, start)

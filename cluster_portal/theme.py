"""The style sheet of the cluster's accent colour."""

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.cache import patch_cache_control
from django.views.decorators.http import require_safe

from core import palette

BROWSER_CACHE_SECONDS = 7 * 24 * 60 * 60


@require_safe
def theme(request: HttpRequest, colour: str) -> HttpResponse:
    """The colour is in the URL, so this needs no query and a new colour is never hidden by a cache."""
    accent = f"#{colour}"
    if not palette.HEX_COLOUR.fullmatch(accent):
        raise Http404
    light, dark = rule(palette.light_palette(accent)), rule(palette.dark_palette(accent))
    sheet = f"{light}\n@media screen and (prefers-color-scheme: dark) {{ {dark} }}\n"
    response = HttpResponse(sheet, content_type="text/css")
    patch_cache_control(response, public=True, max_age=BROWSER_CACHE_SECONDS)
    return response


def rule(colours: dict[str, str]) -> str:
    return ":root { " + " ".join(f"--{name}: {colour};" for name, colour in colours.items()) + " }"

"""How long a public page may be kept, and by whom."""

from functools import wraps

from django.conf import settings
from django.utils.cache import patch_cache_control, patch_vary_headers

from core.cache.view_cache import cached_response


def public_page(view):
    """Proxies may keep the anonymous answer for a moment; that of a signed-in person stays in their own browser.

    Both answers come from one address, so each says that it depends on the cookie. The anonymous one holds no cookie
    and no token, and its ETag (ConditionalGetMiddleware) makes a second look cost a few hundred bytes.
    The view itself runs only when the view cache has no response for the reader's permissions.
    """

    @wraps(view)
    def answer(request, *args, **kwargs):
        response = cached_response(request, lambda: view(request, *args, **kwargs))
        patch_vary_headers(response, ["Cookie"])
        if request.user.is_authenticated:
            patch_cache_control(response, private=True, no_cache=True)
        elif response.status_code == 200:
            keep_for_a_moment(response)
        return response

    return answer


def keep_for_a_moment(response):
    """For caches between the portal and its visitors. Browsers ask each time: their seconds would come on top, and that
    nothing changed costs a few hundred bytes.
    """
    patch_cache_control(response, public=True, max_age=0, s_maxage=settings.PAGE_CACHE_SECONDS)

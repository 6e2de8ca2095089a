"""The sidebar's badges, which pages fetch after they have loaded."""

from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_safe

from accounts.registries import waiting
from cluster_portal.menu.sidebar import Menu
from core.cache.view_cache import pin_data_version


@require_safe
def badges(request: HttpRequest) -> JsonResponse:
    return JsonResponse(Menu(request).badges(waiting.items_for(request.user, pin_data_version(request))))

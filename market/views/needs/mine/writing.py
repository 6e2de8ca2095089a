"""Let a buyer write to a bidder, even an unlisted one."""

from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from core.admin.pages import read_or_write
from market.views.needs.mine import reading
from market.views.needs.mine.views import for_buyers, own_need
from members.views.directory.writing import writing_page


@read_or_write
@for_buyers
def need_write(request: HttpRequest, number: int, pk: int) -> HttpResponse:
    """404 while the offers are sealed."""
    need = own_need(request, number)
    answer = next((one for one in reading.answers_to(need, request.user) if one.pk == pk), None)
    if answer is None:
        raise Http404
    trail = [_("My requests"), reverse("market:need_desk_list"), str(need), reverse("market:need_desk", args=[number])]
    return writing_page(request, answer.firm, name=str(answer.firm), trail=trail, room="market")

import pytest
from django.http import HttpResponse
from django.urls import path

urlpatterns = [path("", lambda request: HttpResponse(request.GET["html"]))]


@pytest.mark.urls(__name__)
@pytest.mark.parametrize("html", ['<form method="post" action="">', '<a\n href=" ">', "<img src=''>"])
def test_empty_url_fails_the_test(client, db, settings, html):
    settings.DEBUG_PROPAGATE_EXCEPTIONS = True
    with pytest.raises(AssertionError, match="empty URL"):
        client.get("/", {"html": html})

"""What web processes read before they begin."""

import runpy

from django.conf import settings
from django.template import engines
from django.template.loaders import filesystem

from cluster_portal import warmup


def test_pages_go_on_while_the_files_of_the_next_release_lie_there(client, db, monkeypatch):
    def read(_loader, origin):
        text = before(_loader, origin)  # looks for those of libraries here too
        assert not origin.name.startswith(f"{settings.BASE_DIR}/templates"), "a file of the next release was read"
        return text

    monkeypatch.setattr(warmup, "hang_up", lambda: None)  # the rows of this test are still in a transaction
    for loader in engines["django"].engine.template_loaders:
        loader.reset()
    runpy.run_path(str(settings.BASE_DIR / "gunicorn.conf.py"))["when_ready"](None)
    before = filesystem.Loader.get_contents
    monkeypatch.setattr(filesystem.Loader, "get_contents", read)

    pages = ["/", "/en/", "/members/", "/accounts/login/", "/nowhere/"]
    assert [client.get(page).status_code for page in pages] == [200, 200, 200, 200, 404]

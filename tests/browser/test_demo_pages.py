"""Every page of the demo's menu and footer, and the first record of each list."""

import pytest

from cluster_portal.navigation import FOOTER, MENU
from core.db.validation import trusted_data
from ops.loading.loading import load_cluster
from tests.reports.shown import shown

pytestmark = pytest.mark.release
OTHERS = ["/", "/market/cases/", "/market/findings/", "/council/institutions/industrial-towns/"]


def test_menu_and_footer_pages(look_over, client, settings, groups):
    settings.DEMO = True
    with trusted_data():
        load_cluster(settings.BASE_DIR / "samples/khuzestan/reported.toml", with_sample=True, live=True)
    home = shown(client.get("/"))
    links = home.one("nav", class_="nav").links() + home.one("footer", class_="footer").one("ul").links()
    assert len(links) == len(MENU) + len(FOOTER)
    pages = [url for _text, url in links] + OTHERS
    firsts = [row.links()[0][1] for url in pages for row in shown(client.get(url)).all(class_="entry-title")[:1]]

    look_over(*dict.fromkeys(pages + firsts), public=True, widths=(360, 1024, 1280))

"""Staff see shared pages in the admin's layout, and everybody else in the site's."""

from django.urls import reverse

from tests.market import build_needs
from tests.members import build_firms
from tests.simulation.browser import Browser, words_of
from tests.support import build


def open_page(user, view, *args):
    return Browser(user, lambda: None).get(reverse(view, args=args))


def menu_entry(page):
    return [words_of(link) for link in page.tree.xpath("//nav[@id='nav-sidebar']//a[@aria-current]")]


def test_staff_stay_in_the_admin(staff, english):
    assert menu_entry(open_page(staff, "market:need_new")) == ["Buyer requests"]
    assert menu_entry(open_page(staff, "notices:new")) == ["Messages"]
    assert menu_entry(open_page(staff, "ideas:scoring_list")) == ["Ideas"]


def test_others_keep_the_site(council_member, supervisor):
    buyer = build.user()
    build_needs.buyer(buyer)
    build_needs.buyer(supervisor)
    visits = {buyer: "market:need_new", supervisor: "market:need_new", council_member: "ideas:scoring_list"}
    for user, view in visits.items():
        page = open_page(user, view)
        assert page.status == 200
        assert "nav-sidebar" not in page.source


def test_breadcrumbs_name_the_admin_list(staff, english):
    need = build_needs.need("decided", title_en="Printers")
    page = open_page(staff, "market:need_case", need.number)
    crumbs = [words_of(link) for link in page.tree.xpath("//div[@class='breadcrumbs']//a")]
    assert crumbs == ["Dashboard", "Buyer requests", "Printers"]


def test_closed_form_stays_in_admin(staff, english):
    page = open_page(staff, "admin:members_representative", build_firms.representative().pk, "restore")
    assert page.status == 409
    assert menu_entry(page) == ["All members"]

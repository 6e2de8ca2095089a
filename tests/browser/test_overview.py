"""A member reads the proposal behind her invitation's link on a phone, and comments on one plan."""

from playwright.sync_api import expect

from tests.council.build_overview import next_year, propose_all, token_of

FIRST_SCREEN = 640


def test_share_is_on_first_screen(visit, axe):
    scene = propose_all(next_year())
    page = visit(width=360, height=FIRST_SCREEN).page

    page.goto(f"/council/answer/{token_of(scene, scene.zahra)}/")

    expect(page.locator(".proposed-headline b")).to_be_in_viewport(ratio=1)
    expect(page.locator(".proposed-own")).to_be_in_viewport(ratio=1)
    page.click(".proposed-more summary")
    page.click(".proposed-plans summary >> nth=1")
    assert axe(page) == []

    page.click(".proposed-details a >> visible=true")
    page.fill("#plans textarea", "سهم ما زیاد است.")
    page.click("#plans form.stack button")

    expect(page.locator(".agenda-comment")).to_contain_text("برنامه ۲: بازار مشترک")

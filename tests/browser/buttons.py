"""Clicking a button that loads a page."""

from council.domain.proposal_links import proposal_url


def press(page, button):
    with page.expect_navigation():
        page.locator(button).last.click()


def press_first(page, button):
    with page.expect_navigation():
        page.locator(button).first.click()


def adopt_by_consensus(page, decision):
    page.goto(proposal_url(decision))
    page.check(f"[name=dec-{decision.pk}-mode][value=c]", force=True)
    press_first(page, f"[value=adopt-{decision.pk}]")

"""Clicking a button that loads a page."""


def press(page, button):
    with page.expect_navigation():
        page.locator(button).last.click()


def press_first(page, button):
    with page.expect_navigation():
        page.locator(button).first.click()

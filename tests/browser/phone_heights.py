"""How high the pages of the sample are on a telephone: their HTML is given to a browser that asks no server."""

from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

from django.contrib.staticfiles import finders
from playwright.sync_api import sync_playwright

from tests.browser.starting import start

PHONE = {"width": 360, "height": 800}
LIMITS = {  # with an anchor: where that ends; the first plan is on the first two screens
    "/": 5_400,  # here and on the year page, 400 are the status notes of eight overdue or stopped plans
    "/progress/1403/": 4_000,
    "/progress/1403/#plans li.plan": 1_600,
    "/en/progress/1403/": 3_850,
    "/en/progress/1403/#plans li.plan": 1_600,
    "/progress/": 1_400,
    "/progress/1403/money/": 2_400,
    "/progress/1403/money/#money .answer": 620,
    "/progress/1403/trainings/": 2_500,
    "/progress/1403/trainings/#sums .answer": 620,
    "/progress/1403/firms/": 2_400,
    "/progress/1403/firms/#sums .answer": 620,
    "/progress/1403/plans/5/": 3_800,
    "/progress/1403/plans/7/": 3_500,
    "/progress/compare/": 3_700,
    "/handover/": 2_500,
    "/trainings/": 2_700,
    "/trainings/ai-for-firms/": 2_400,  # a course page folds nothing
    "/trainings/cctv-installation-1403-07/": 3_600,
}


def too_high(client):
    """Pixels by address, of the pages above their limit."""
    pages = {path: client.get(path).text for path in LIMITS if "#" not in path}
    with ThreadPoolExecutor(1) as apart:  # another browser may be at work in this thread
        found = apart.submit(heights, pages).result()
    return {path: height for path, height in found.items() if height > LIMITS[path]}


def heights(pages):
    with sync_playwright() as playwright:
        browser = start(playwright)
        context = browser.new_context(base_url="http://phone.example", viewport=PHONE)
        context.route("**/*", lambda route: answer(route, pages))
        found = {}
        for path in pages:
            found |= heights_of(context, path)
        browser.close()
    return found


def answer(route, pages):
    path = urlsplit(route.request.url).path
    if path in pages:
        route.fulfill(body=pages[path], content_type="text/html; charset=utf-8")
    elif path.startswith("/static/") and (file := finders.find(path.removeprefix("/static/"))):
        route.fulfill(path=file)
    else:
        route.abort()


def heights_of(context, path):
    page = context.new_page()
    page.goto(path)
    page.evaluate("document.fonts.ready")
    found = {path: page.evaluate("document.documentElement.scrollHeight")}
    for place in LIMITS:
        if place.startswith(f"{path}#"):
            page.evaluate("document.querySelector('.banner.demo:not(.sample)')?.remove()")
            box = page.locator(place.removeprefix(path)).first.bounding_box()
            found[place] = box["y"] + box["height"]
    page.close()
    return found

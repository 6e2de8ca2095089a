"""Processor time per request of the main pages, through all middleware but without the page cache or a web server."""

import gc
import statistics
import time

from django.db import connection
from django.test import Client, override_settings
from django.urls import reverse

from accounts.domain import roles
from accounts.models import User

REQUESTS = 21
PAGES = {"home": "/", "year": "/progress/1403/", "plan": "/progress/1403/plans/5/", "directory": "/members/"}


def measure_pages():
    """Print a Markdown table of medians."""
    anonymous = Client(SERVER_NAME="localhost")
    member = signed_in(User.objects.create(email="reader@sample.example"))
    for path in PAGES.values():
        anonymous.get(path)
    gc.collect()
    gc.freeze()  # as the warm-up does
    print(f"| page, {connection.vendor} | rendered, anonymous | rendered, signed in | view cache, signed in |")
    print("|---|---:|---:|---:|")
    for name, path in PAGES.items():
        rendered = f"{cost(anonymous, path):.0f} ms | {cost(member, path):.0f} ms"
        with override_settings(CACHE_PAGES=True):
            print(f"| {name} | {rendered} | {cost(member, path):.0f} ms |")
    facilitator = signed_in(User.objects.filter(groups__name=roles.FACILITATOR).earliest("pk"))
    print(f"| admin dashboard | | {cost(facilitator, reverse('admin:index')):.0f} ms | |")


def signed_in(user):
    client = Client(SERVER_NAME="localhost")
    client.force_login(user)
    return client


def cost(client, path):
    times = []
    for _request in range(REQUESTS):
        start = time.process_time()
        status = client.get(path).status_code
        times.append(time.process_time() - start)
        if status != 200:
            raise RuntimeError(f"{path} answered {status}.")
    return statistics.median(times) * 1000

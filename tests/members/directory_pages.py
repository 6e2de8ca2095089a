"""Reading the public directory and a firm's page in it."""

import json
import re

from django.urls import reverse

LIST = reverse("members:firm_list")


def shown(client, **question):
    """The names on the page, in order."""
    return names(client.get(LIST, question))


def names(response):
    assert response.status_code == 200
    return [firm["name"] for firm in response.context["firms"]]


def page_of(client, firm, prefix=""):
    response = client.get(f"{prefix}/members/{firm.slug}/")
    assert response.status_code == 200
    return response.text


def linked_data(page):
    [text] = re.findall(r'<script type="application/ld\+json">(.*?)</script>', page, re.DOTALL)
    return json.loads(text)

"""Reading the first steps that a new portal offers."""

from django.urls import reverse
from lxml import html

WELCOME = "Welcome. Start with your plans."


def start(client):
    return client.get(reverse("admin:setup")).context["start"]


def open_steps(client):
    return {step.key: step for step in start(client).steps if not step.is_done}


def links(client, url, within):
    return html.fromstring(client.get(url).text).xpath(f"{within}//a[starts-with(@href, '/')]/@href")

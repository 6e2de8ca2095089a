"""The admin's money pages in English, used as in a browser."""

from django.urls import reverse
from django.utils import translation

from dues.domain.balances import account_of
from dues.models import Charge
from tests.simulation.browser import Browser, words_of


def open_page(user, name, *args, **query):
    with translation.override("en"):
        return Browser(user, before_request=lambda: None).get(reverse(name, args=args), query)


def account_page(user, subject):
    name = "admin:dues_charge_change" if isinstance(subject, Charge) else "admin:dues_enrolment"
    return open_page(user, name, subject.pk)


def use(page, name, **values):
    data = {f"{name}-{field}": value for field, value in values.items()}
    return page.form(button=("act", name)).submit(data | {"act": name})


def account(subject):
    return account_of(type(subject).objects.get(pk=subject.pk))


def radios(page, prefix):
    """By label, the answer to submit for each radio button whose name starts with ``prefix``."""
    boxes = page.tree.xpath(f"//input[@type='radio'][starts-with(@name, '{prefix}')]")
    return {words_of(box.getparent()): {box.name: box.get("value")} for box in boxes}


def choose_split(page, name, label):
    return page.form(button=("act", name)).submit(radios(page, f"{name}-split")[label] | {"act": name})

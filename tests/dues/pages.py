"""The admin's money pages in English, used as in a browser."""

from django.urls import reverse
from django.utils import translation

from dues.balances import account_of
from dues.models import Charge
from tests.simulation.browser import Browser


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

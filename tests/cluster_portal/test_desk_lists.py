"""What the address of a list of the desk may ask: only what the list declares, and nothing that breaks a database."""

import datetime as dt
import re

import pytest
from django.contrib import admin
from django.contrib.admin.options import IncorrectLookupParameters
from django.core.exceptions import SuspiciousOperation
from django.db import connection
from django.test import RequestFactory
from django.utils import timezone

from core.admin.admin import ListedAdmin
from ops.message_kinds import ALERT
from post.services import send_later
from tests.members.build_firms import firm
from tests.support import build

pytestmark = pytest.mark.django_db
LISTS = ["council/meeting", "actionplans/progressentry", "members/firm", "market/finding", "council/decision"]


@pytest.fixture
def asked():
    """The parameters of every statement."""
    seen = []

    def look(execute, sql, params, many, context):
        seen.append(str(params))
        return execute(sql, params, many, context)

    with connection.execute_wrapper(look):
        yield seen


def test_an_english_list_shows_english_names_leads_on_by_them_and_sorts_by_them(client, staff):
    build.plan(1, title="بازار", title_en="Zones")
    build.plan(2, title="آموزش", title_en="Apprentices")
    build.plan(3, title="Exports")
    client.force_login(staff)

    page = client.get("/en/admin/actionplans/actionplan/?o=2").content.decode()

    assert re.findall(r'field-plan_title"><a [^>]+><bdi>([^<]+)<', page) == ["Apprentices", "Exports", "Zones"]
    assert "بازار" in client.get("/admin/actionplans/actionplan/").content.decode()


@pytest.mark.parametrize("path", LISTS)
@pytest.mark.parametrize("query", ["state__exact=%00", "q=a%00b", "state__exact=x&state__exact=%00", "%00=1", "p=%00"])
def test_a_zero_sign_reaches_no_statement(client, staff, asked, path, query):
    client.force_login(staff)

    assert client.get(f"/admin/{path}/?{query}").status_code in (200, 302)
    assert asked
    assert not [params for params in asked if "\\x00" in params]


def test_a_code_that_the_desk_hides_cannot_be_guessed_through_the_address(client, staff):
    later = timezone.now() + dt.timedelta(minutes=10)
    send_later(channel="mail", to="a@b.example", subject="Code", body="482913", key="code-1", secret_until=later)
    client.force_login(staff)

    answers = {}
    for guess in ("4", "5"):
        answers[guess] = client.get(f"/admin/post/message/?body__regex=^{guess}", follow=True)

    assert [answer.context["cl"].result_count for answer in answers.values()] == [1, 1]
    assert "این فهرست فیلتری به نام «body__regex» ندارد" in answers["4"].content.decode()


def test_every_list_refuses_every_column_that_it_does_not_declare(staff):
    """Columns of the rows that it points to as well: a user's password is one step from most lists."""
    staff.is_superuser = True
    refused, answered = [], []
    for model_admin in admin.site._registry.values():
        assert isinstance(model_admin, ListedAdmin), model_admin
        for name in columns_seen_from(model_admin.model):
            request = RequestFactory().get("/", {f"{name}__startswith": "a"})
            request.user = staff
            try:
                model_admin.get_changelist_instance(request)
            except IncorrectLookupParameters, SuspiciousOperation:
                refused.append(name)
            else:
                answered.append(f"{model_admin}: {name}")

    assert refused
    assert answered == []


def columns_seen_from(model):
    """Texts of a row, and the password of each user that it names."""
    for field in model._meta.concrete_fields:
        if field.is_relation and field.related_model._meta.label == "accounts.User":
            yield f"{field.name}__password"
        elif not field.is_relation:
            yield field.name


def test_codes_and_telephones_of_a_list_keep_their_order(client, staff):
    send_later(channel="sms", to="+989161234567", subject="", body="متن", key="sms-1", kind=ALERT)
    firm(contact_email="1st@firm.example")
    client.force_login(staff)

    assert ">\u20661st@firm.example\u2069<" in client.get("/admin/members/firm/").text
    assert ">۰۹۱۶۱۲۳۴۵۶۷<" in client.get("/admin/post/message/").text
    assert client.get("/admin/members/firm/?o=7").status_code == 200

"""A subclass of ``ListedAdmin`` can name rows that are deleted with their parent, although they protect it."""

import pytest
from django.contrib import admin
from django.db.models import ProtectedError

from actionplans.models import ActionPlan
from core.admin.admin import ListedAdmin
from council.models import Institution
from tests.support import build


class InstitutionAdmin(ListedAdmin):
    def parts_of(self, rows):
        return [ActionPlan.objects.filter(lead__in=rows, title="Part")]


@pytest.fixture
def lead(db):
    institution = build.institution()
    ActionPlan.objects.create(year=build.year(), number=90, title="Part", weight=10, lead=institution)
    return institution


@pytest.fixture
def model_admin():
    return InstitutionAdmin(Institution, admin.site)


@pytest.fixture
def staff_request(rf, staff):
    request = rf.get("/")
    request.user = staff
    return request


def test_parts_do_not_block_deletion(model_admin, staff_request, lead):
    assert not ListedAdmin(Institution, admin.site).can_be_deleted(staff_request, lead)
    assert model_admin.can_be_deleted(staff_request, lead)
    assert model_admin.get_deleted_objects([lead], staff_request)[2:] == (set(), [])


def test_delete_removes_parts(model_admin, staff_request, lead):
    model_admin.delete_model(staff_request, lead)
    assert not ActionPlan.objects.exists()


def test_bulk_delete_removes_parts(model_admin, staff_request, lead):
    model_admin.delete_queryset(staff_request, Institution.objects.filter(pk=lead.pk))
    assert not ActionPlan.objects.exists()


def test_refused_bulk_delete_keeps_parts(model_admin, staff_request, lead):
    build.plan(lead=lead)
    with pytest.raises(ProtectedError):
        model_admin.delete_queryset(staff_request, Institution.objects.filter(pk=lead.pk))
    assert ActionPlan.objects.count() == 2


def test_parts_need_no_permission(model_admin, staff_request, lead, monkeypatch):
    plan_admin = type(admin.site.get_model_admin(ActionPlan))
    monkeypatch.setattr(plan_admin, "has_delete_permission", lambda *_arguments: False)
    assert model_admin.can_be_deleted(staff_request, lead)

"""No add form asks for a key or a slug."""

import pytest
from django.apps import apps
from django.contrib import admin
from django.db.models import SlugField
from django.urls import reverse

from accounts.models import User
from council.models import Institution, Section

pytestmark = pytest.mark.django_db


def test_no_add_form_has_a_slug_field(client):
    client.force_login(User.objects.create_superuser("root@example.org", full_name="ریشه"))
    asked = {}

    for model in filter(admin.site.is_registered, apps.get_models()):
        if slugs := {field.name for field in model._meta.fields if isinstance(field, SlugField) and field.editable}:
            page = client.get(reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_add"))
            asked[model._meta.label] = slugs & set(page.context["adminform"].form.fields)

    assert len(asked) >= 7
    assert {label: names for label, names in asked.items() if names} == {}


def test_keys_come_from_the_english_name_or_the_persian_one_and_never_repeat(client, staff):
    client.force_login(staff)
    names = [("دانشگاه", "Chamran University"), ("استانداری خوزستان", ""), ("استانداری (خوزستان)", ""), ("؟", "")]

    for name, english in [*names, ("ب" * 200, "")]:
        client.post(reverse("admin:council_institution_add"), {"name": name, "name_en": english, "kind": "other"})

    assert list(Institution.objects.order_by("pk").values_list("key", flat=True)) == [
        "chamran-university",
        "astandari-khuzstan",
        "astandari-khuzstan-2",
        "institution",
        "b" * 55,
    ]


def test_the_next_position_is_proposed(client, staff):
    client.force_login(staff)
    Section.objects.create(order=4, name="بافندگی")

    assert client.get(reverse("admin:council_section_add")).context["adminform"].form["order"].value() == 5

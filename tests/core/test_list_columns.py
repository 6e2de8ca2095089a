"""List columns follow Django's lookup rules."""

from django.contrib import admin

from core.admin.table import cell_html
from members.models import Firm


def merged_name(firm):
    return cell_html(admin.site.get_model_admin(Firm), "merged_into__name", firm, is_linked=False)


def test_related_column_is_escaped():
    assert merged_name(Firm(merged_into=Firm(name="A & B"))) == "A &amp; B"


def test_empty_relation_gives_empty_cell():
    assert merged_name(Firm()) == ""

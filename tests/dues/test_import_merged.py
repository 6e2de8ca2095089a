"""A list of payments may name a firm as it was before a merge."""

import pytest

from dues.models import Payment
from members.services.merging import merge_firms
from tests.dues.statements import DAY, written
from tests.members import build_firms

HEADS = "نام عضو|شناسه ملی|تاریخ|مبلغ"


@pytest.fixture
def duplicate(upload):
    return build_firms.firm("بافندگی دز")


def test_dropped_record_pays_for_the_kept_one(upload, firm, duplicate, staff):
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    written(upload(HEADS, f"{duplicate.name}|{duplicate.national_id}|{DAY}|100"))
    assert Payment.objects.get().charge.firm == firm


def test_replaced_name_and_number_match(upload, firm, duplicate, staff):
    choices = {"detail-name": "duplicate", "detail-legal_kind": "duplicate"}
    merge_firms(keep=firm, duplicate=duplicate, by=staff, choices=choices)
    written(upload(HEADS, f"{firm.name}|{firm.national_id}|{DAY}|100"))
    assert Payment.objects.get().charge.firm == firm


@pytest.mark.parametrize("name", ["", "لبنیات شوش"])
def test_dropped_number_alone_is_asked(upload, firm, duplicate, staff, name):
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    wizard = upload(HEADS, f"{name}|{duplicate.national_id}|{DAY}|100")
    assert ["کارون (suggested)" in options for options in wizard.questions.values()] == [True]

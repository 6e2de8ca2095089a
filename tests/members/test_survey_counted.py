"""A closed survey's page counts only the responses that the public totals lack."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.models import FirmReturn
from members.services.deletion import delete_firm
from members.services.merging import merge_firms
from members.services.returns import close_round, file_return
from members.services.survey_corrections import reopen_survey
from persian.jalali import today
from tests.members import build_firms
from tests.support.surfaces import text_at

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
LABEL = "Not yet in the public totals"


@pytest.fixture
def page(staff_client, staff):
    """Six firms responded. Only two export, which is too few for a total of exports."""
    for exports in (0, 0, 0, 0, 5000, 7000):
        build_firms.firm_return(is_published=False, exports=exports, local_sales=100)
    survey = build_firms.return_round()
    close_round(return_round=survey, by=staff)
    return lambda: read_page(staff_client, survey)


def read_page(client, survey):
    return " ".join(text_at(client, reverse("admin:members_returnround_change", args=[survey.pk])).split())


def test_withheld_exports_leave_nobody_out(page):
    assert LABEL not in page()


@pytest.mark.parametrize("correction", [{"staff": 11}, {"local_sales": 200}])
def test_unpublished_correction_is_counted(page, correction):
    FirmReturn.objects.filter(exports=5000).update(**correction)

    assert f"{LABEL} 1" in page()


def test_first_amount_of_published_kind_is_counted(staff_client, staff):
    for exports in (0, 1000, 2000, 3000, 4000, 5000):
        build_firms.firm_return(is_published=False, exports=exports)
    survey = build_firms.return_round()
    close_round(return_round=survey, by=staff)
    FirmReturn.objects.filter(exports=0).update(exports=9000)

    assert f"{LABEL} 1" in read_page(staff_client, survey)


def test_amounts_that_can_be_published_are_counted(page):
    """After a reopening, three more firms report exports. That makes five, whose total is due at closing."""
    later = FirmReturn.objects.filter(exports=0).values_list("pk", flat=True)[:3]
    FirmReturn.objects.filter(pk__in=list(later)).update(exports=1000)

    assert f"{LABEL} 5" in page()


@pytest.mark.parametrize("has_responded", [False, True])
def test_merge_leaves_nobody_out(page, staff, has_responded):
    duplicate = FirmReturn.objects.get(exports=7000).firm
    keep = FirmReturn.objects.first().firm if has_responded else build_firms.firm(active_since=build_firms.LONG_AGO)

    merge_firms(keep=keep, duplicate=duplicate, by=staff)

    assert LABEL not in page()


def test_counted_firm_cannot_be_deleted(page, staff):
    with pytest.raises(ValidationError):
        delete_firm(firm=FirmReturn.objects.first().firm, by=staff, why="Entered twice")

    assert LABEL not in page()


def test_late_and_corrected_responses_are_counted(staff_client, staff):
    first, _second = (build_firms.firm_return(is_published=False) for _firm in range(2))
    survey = close_round(return_round=build_firms.return_round(), by=staff)
    assert f"{LABEL} 2" in read_page(staff_client, survey)
    reopen_survey(survey=survey, due_on=today() + dt.timedelta(days=7), by=staff, why="Too few")
    correction = build_firms.figures(staff=12, exports=900)
    file_return(firm=first.firm, return_round=survey, figures=correction, by=staff, seen_version=first.row_version)
    for _firm in range(3):
        build_firms.firm_return(is_published=False)

    close_round(return_round=survey, by=staff)

    assert LABEL not in read_page(staff_client, survey)

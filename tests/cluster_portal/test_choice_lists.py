"""Types of courses and institutions and the sales bands can be edited, and stored values keep their meaning."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import translation

from council.models import Cluster, Institution
from members.models import FirmReturn
from tests.cluster_portal.test_brand import new_certificate
from tests.members import build_firms
from tests.simulation.browser import Browser
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db
COURSES, INSTITUTIONS = "/en/admin/lists/course-kinds/", "/en/admin/lists/institution-kinds/"
BANDS = "/en/admin/lists/sales-bands/"


def edit(office, path, values):
    return office.open(path).find_form("limits" if path == BANDS else "new-name").submit(values)


def options(page, name):
    return [key for key in page.tree.xpath(f"//select[@name='{name}']/option/@value") if key]


def test_saving_an_untouched_list_stores_nothing(office):
    for path in (COURSES, INSTITUTIONS, BANDS):
        assert edit(office, path, {}).was_redirected

    assert Cluster.objects.get().lists is None


def test_an_added_type_reaches_forms_pages_and_the_api(office, client):
    edit(office, INSTITUTIONS, {"new-name": "تعاونی", "new-name_en": "Weavers’ cooperative"})

    form = office.open("/en/admin/council/institution/add/").find_form("kind")
    form.submit({"name": "نقش", "kind": "weavers_cooperative"})

    key = Institution.objects.get(name="نقش").key
    assert "Weavers’ cooperative" in client.get("/en/council/institutions/").text
    assert "تعاونی" in client.get(f"/council/institutions/{key}/").text
    assert f'"{key}"' in client.get("/api/v1/institutions?kind=weavers_cooperative").text
    assert client.get("/api/v1/institutions?kind=unknown").status_code == 422
    with pytest.raises(ValidationError):
        Institution(key="other", name="دیگر", kind="unknown").full_clean()


def test_a_retired_type_is_offered_only_to_the_record_that_has_it(office, long_lists):
    university = build.institution(kind="university")

    edit(office, INSTITUTIONS, {"row-university-is_offered": None})

    assert "university" not in options(office.open("/en/admin/council/institution/add/"), "kind")
    assert "university" in options(office.open(f"/en/admin/council/institution/{university.pk}/change/"), "kind")
    edit(office, INSTITUTIONS, {"row-network-is_offered": None})
    filters = " ".join(office.open("/en/admin/council/institution/").links)
    assert ("kind__exact=university " in filters, "kind__exact=network" in filters) == (True, False)


def test_the_catalogue_filters_by_an_added_type(office):
    edit(office, COURSES, {"new-name": "بافت", "new-name_en": "Weaving"})
    course = build_trainings.course(kind="weaving")

    page = office.open("/en/trainings/?kind=weaving")

    assert any(course.slug in link for link in page.links)
    assert options(page, "kind") == ["weaving"]


def test_renaming_a_type_changes_no_issued_certificate(office):
    edit(office, COURSES, {"new-name": "بافت", "new-name_en": "Weaving"})
    paths = [new_certificate(kind=kind) for kind in ("skill", "weaving")]
    before = [office.open(path) for path in paths]

    edit(office, COURSES, {"row-skill-name": "کارگاهی", "row-weaving-name": "گلیم"})

    assert [office.open(path).content for path in paths] == [page.content for page in before]
    assert "Weaving" in office.open(f"/en{paths[1]}").text


def test_bad_lists_are_refused_with_the_reason(office):
    unticked = {f"row-{key}-is_offered": None for key in ("skill", "ict", "other")}
    for path, values, reason in [
        (COURSES, unticked, "Keep at least one entry in use."),
        (COURSES, {"new-name": "سایر", "new-name_en": "Other"}, "Two entries have the same name."),
        (COURSES, {"new-name_en": "Weaving"}, "Enter the Persian name too."),
        (BANDS, {"limits": "1500"}, "whole number of millions"),
        (BANDS, {"limits": "0"}, "whole number of millions"),
        (BANDS, {"limits": "many"}, "many"),
    ]:
        page = edit(office, path, values)
        assert (page.status, reason in page.text) == (422, True), values
    assert Cluster.objects.get().lists is None


def test_new_sales_bands_are_asked_and_checked_and_earlier_answers_keep_theirs(office):
    earlier = build_firms.firm_return(sales_band="10_to_50")
    firm = build_firms.firm()

    edit(office, BANDS, {"limits": "۱٬۰۰۰٬۰۰۰٬۰۰۰\n200,000,000"})

    page = Browser(build_firms.representative(firm).user, lambda: None).open(
        f"/en/members/desk/{firm.tracking_code}/returns/{earlier.year.year}/"
    )
    assert options(page, "sales_band") == ["under_200m", "200m_to_1000m", "over_1000m"]
    assert "200 million to 1 billion rials" in page.text
    answers = {"staff": 1, "women": 1, "graduates": 0, "exports": 0, "local_sales": 300_000_000}
    assert "more than total sales" in page.find_form("staff").submit(answers | {"sales_band": "under_200m"}).text
    page.find_form("staff").submit(answers | {"sales_band": "200m_to_1000m"})
    assert FirmReturn.objects.get(firm=firm).sales_band == "200m_to_1000m"
    with translation.override("en"):
        assert FirmReturn.objects.get(pk=earlier.pk).get_sales_band_display() == "10 to 50 billion rials"

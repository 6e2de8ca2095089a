"""A row's title is what people call it, and search finds that title."""

import pytest
from django.contrib import admin
from django.utils import translation

from core.admin.titles import for_titles, title_reader
from council.models import Meeting
from market.models import ProcurementCase
from persian.digits import to_latin, to_persian
from tests.support import build
from tests.support.world import make_world
from trainings.models import Certificate

pytestmark = pytest.mark.django_db
# Checksums are listed by their time, and private messages are excluded from search.
UNSEARCHED = {"filing.Seal", "post.Message"}


@pytest.fixture(scope="module", autouse=True)
def world(shared_cast):
    make_world(shared_cast)


@pytest.fixture
def asking(rf):
    request = rf.get("/")
    request.user = build.user(is_staff=True, is_superuser=True)
    return request


def title_of(row, request):
    return title_reader(admin.site.get_model_admin(type(row)), request)(row)


@pytest.mark.parametrize("language", ["fa", "en"])
def test_every_list_finds_its_titles(asking, language):
    tried, missed = set(), []
    for model, one in admin.site._registry.items():
        if one.is_single or hasattr(one, "list_screen") or model._meta.label in UNSEARCHED:
            continue
        rows = one.get_queryset(asking)
        for row in for_titles(one.get_visible_rows(asking))[:1]:
            tried.add(model)
            with translation.override(language):
                title = title_of(row, asking)
                spellings = {to_latin(title), to_persian(title)}
                found = {typed: one.get_search_results(asking, rows, typed)[0] for typed in spellings}
                missed += [(model, typed) for typed in spellings if row not in found[typed]]
    assert missed == []
    assert tried


def test_certificate_is_named_by_its_holder(asking):
    certificate = Certificate.objects.first()
    assert title_of(certificate, asking) == certificate.enrolment.learner.full_name


def test_purchase_is_named_by_what_and_who(asking):
    case = ProcurementCase.objects.first()
    assert title_of(case, asking) == f"{case.category} · {case.shown_buyer}"


@pytest.mark.parametrize("typed", ["Meeting 2 of 1404", "meeting ۲ of ۱۴۰۴", "جلسه ۲ سال ۱۴۰۴", "جلسه 2 سال 1404"])
def test_meeting_is_found_by_its_title(staff_client, typed):
    year = build.year(1404, state="planning")
    wanted, _other = (build.meeting(number, year.start, year=year) for number in (2, 12))
    listed = staff_client.get("/en/admin/council/meeting/", {"q": typed}).context["cl"].result_list
    assert list(listed) == [wanted]
    assert f"/council/meeting/{wanted.pk}/change/" in staff_client.get("/en/admin/find/", {"q": typed}).text


def test_admin_search_names_a_certificate_by_its_holder(staff_client):
    certificate = Certificate.objects.first()
    found = staff_client.get("/admin/find/", {"q": certificate.code}).context["found"]
    assert found[0].rows[0].title == certificate.enrolment.learner.full_name


def test_punctuation_finds_no_title(asking):
    one = admin.site.get_model_admin(Meeting)
    assert not one.get_search_results(asking, Meeting.objects.all(), "!!")[0]


def test_header_leaves_out_versions_reports_and_reviews(client):
    plan = build.plan(title="Joint marketing")
    activity = build.activity(plan, title="Joint marketing fair")
    build.approve(plan)
    build.entry(activity, verified=50, narrative="Joint marketing began")
    client.force_login(build.user(is_staff=True, is_superuser=True))

    titles = {one.title for one in client.get("/en/admin/find/", {"q": "Joint marketing"}).context["found"]}

    assert titles >= {"All plans", "Activities"}
    assert not titles & {"Approved versions", "Progress reports", "Past reviews"}

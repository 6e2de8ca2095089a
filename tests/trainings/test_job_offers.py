"""Offering a job: posted on one page, changed, prolonged, closed; found by everybody while it is offered."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser
from django.urls import reverse

from members.models import Firm
from persian.jalali import format_day, today
from tests.members import build_firms
from tests.reports.shown import shown
from tests.support import build
from tests.trainings import build_jobs
from trainings.models import Vacancy

pytestmark = pytest.mark.django_db
NEW, LIST = reverse("trainings:job_new"), reverse("trainings:job_list")


@pytest.fixture
def boss(db):
    build.cluster()
    return build.user(email="boss@example.org")


@pytest.fixture
def firm(boss):
    return build_jobs.offering_firm(boss, capabilities=[build_firms.capability()])


def typed(**fields):
    values = {
        "kind": "internship",
        "title": "کارآموز شبکه",
        "capability": build_firms.capability().pk,
        "city": "اهواز",
        "last_day": format_day(today() + dt.timedelta(days=9), "numeric"),
        "places": "۲",
        "text": "سه روز در هفته.",
        "key": "k1",
    }
    return values | fields


def job_page(name, vacancy):
    return reverse(f"trainings:{name}", args=[vacancy.number])


def test_a_firm_posts_on_one_page_that_knows_its_city_and_the_same_page_makes_one_offer(client, boss, firm):
    client.force_login(boss)
    form = client.get(NEW).context["form"]
    assert (form.initial["city"], form.initial["places"]) == ("اهواز", 1)
    assert "poster" not in form.fields

    for _ in range(2):
        assert client.post(NEW, typed()).status_code == 302

    vacancy = Vacancy.objects.get()
    assert (vacancy.firm, vacancy.places, vacancy.number, vacancy.posted_by) == (firm, 2, 1, boss)
    assert "کارآموز شبکه" in client.get(LIST).content.decode()


def test_the_page_sent_again_with_other_words_changes_what_it_made_and_says_so_first(client, boss, firm):
    client.force_login(boss)
    client.post(NEW, typed())

    page = client.post(NEW, typed(title="کارآموز وب"))

    assert (page.status_code, page.context["form"]["title"].value()) == (422, "کارآموز وب")
    assert Vacancy.objects.get().title == "کارآموز شبکه"


def test_who_acts_for_a_university_offers_projects_and_of_several_chooses_in_whose_name(client, boss, firm):
    university = build_jobs.university(boss)
    client.force_login(boss)

    client.post(NEW, typed(kind="project", poster=university.key))

    vacancy = Vacancy.objects.get()
    assert (vacancy.institution, vacancy.firm, vacancy.kind) == (university, None, "project")


def test_a_slip_keeps_what_was_typed_and_says_what_to_do(client, boss, firm, case):
    client.force_login(boss)
    yesterday = format_day(today() - dt.timedelta(days=1), "numeric")
    for name, value in {"last_day": yesterday, "title": "", "places": "0", "capability": "99999", "kind": "x"}.items():
        with case(box=name):
            page = client.post(NEW, typed(**{name: value}))
            assert (page.status_code, list(page.context["form"].errors)) == (422, [name])
            assert page.context["form"]["text"].value() == "سه روز در هفته."
    with case(box="last_day", value="far away"):
        far = format_day(today() + dt.timedelta(days=400), "numeric")
        assert "last_day" in client.post(NEW, typed(last_day=far)).context["form"].errors


def test_nobody_else_opens_the_desk_of_an_offer_and_who_runs_the_courses_may_change_it(client, firm, staff, case):
    vacancy = build_jobs.vacancy(firm)
    other = build.user(email="other@example.org")
    build_jobs.offering_firm(other)
    for name in ("job_desk", "job_edit", "job_close"):
        with case(page=name):
            client.force_login(other)
            assert client.get(job_page(name, vacancy)).status_code == 404
            client.force_login(build.user())
            assert client.get(job_page(name, vacancy)).status_code == 403
            client.force_login(staff)
            assert client.get(job_page(name, vacancy)).status_code == 200


def test_a_firm_that_is_no_active_member_offers_nothing(client, boss, firm):
    vacancy = build_jobs.vacancy(firm)
    Firm.objects.filter(pk=firm.pk).update(state=Firm.State.SUSPENDED)
    client.force_login(boss)

    assert client.post(NEW, typed()).status_code == 403
    assert client.get(job_page("job_detail", vacancy)).status_code == 410
    assert vacancy not in Vacancy.objects.visible_to(AnonymousUser())


def test_an_offer_is_found_until_its_last_day_and_one_press_offers_it_longer(client, boss, firm):
    today_only = build_jobs.vacancy(firm, ends_in=0, title="امروز")
    over = build_jobs.vacancy(firm, ends_in=-1, title="دیروز")
    page, feed = client.get(LIST).content.decode(), client.get(reverse("trainings:job_feed")).content.decode()
    for text in (page, feed):
        assert ("امروز" in text, "دیروز" in text) == (True, False)
    assert client.get(job_page("job_detail", today_only)).status_code == 200
    gone = client.get(job_page("job_detail", over))
    assert (gone.status_code, "دیروز" in gone.content.decode()) == (410, False)

    client.force_login(boss)
    client.post(job_page("job_prolong", over))

    over.refresh_from_db()
    assert over.last_day == today() + dt.timedelta(days=30)
    assert client.get(job_page("job_detail", over)).status_code == 200


def test_two_who_change_an_offer_at_once_see_both_values(client, boss, firm):
    vacancy = build_jobs.vacancy(firm)
    client.force_login(boss)
    seen = client.get(job_page("job_edit", vacancy)).context["form"].initial["row_version"]
    first = typed(row_version=seen, title="نخست")
    assert client.post(job_page("job_edit", vacancy), first).status_code == 302

    page = client.post(job_page("job_edit", vacancy), first | {"title": "دوم"})

    assert (page.status_code, page.context["form"]["title"].value()) == (422, "دوم")
    vacancy.refresh_from_db()
    assert vacancy.title == "نخست"


def test_the_list_is_narrowed_by_kind_and_city(client, boss, firm):
    build_jobs.vacancy(firm, title="یک")
    build_jobs.vacancy(firm, title="دو", kind="job", city="دزفول")

    page = client.get(LIST, {"kind": "job"})

    assert [vacancy.title for vacancy in page.context["page"]] == ["دو"]
    kinds, cities = (menu["options"] for menu in page.context["filters"])
    assert {(one["url"], one["is_chosen"]) for one in kinds} == {("?", True), ("?kind=internship", False)}
    assert len(cities) == 2


def test_newest_job_is_on_home_page_only(client, boss, firm):
    pages = [reverse("reports:home"), reverse("trainings:course_list")]
    address = "/jobs/1/"
    assert [len(shown(client.get(page)).all("a", href=address)) for page in pages] == [0, 0]
    build_jobs.vacancy(firm)

    assert [len(shown(client.get(page)).all("a", href=address)) for page in pages] == [1, 0]

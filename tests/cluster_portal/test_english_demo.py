"""English pages of the demo show the sample in English, and the admin finds what it shows."""

import pytest
from django.http import HttpResponse

from members.queues import firms_item
from persian.sample_english import translate_sample_page
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.trainings import build_jobs, build_trainings

pytestmark = pytest.mark.django_db
NAME, TEXT = "الهام عامری", "کار آغاز شد."
HINT = "search for it in Persian"


@pytest.fixture
def search(client, facilitator):
    client.force_login(facilitator)
    return lambda path, query: list(client.get(f"/en/admin/{path}/", {"q": query}).context["cl"].result_list)


def test_scoring_page_is_translated(client, settings, council_member):
    settings.DEMO = True
    idea = build_ideas.idea(state="screened", title=TEXT)
    build_ideas.score(idea, council_member)
    client.force_login(council_member)

    response = client.get(f"/en/ideas/scoring/{idea.pk}/")

    assert "Work has started." in response.text
    assert TEXT not in response.text
    assert int(response["Content-Length"]) == len(response.content)


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        (f'<p lang="fa" dir="rtl">{TEXT}</p>', '<p lang="en" dir="ltr">Work has started.</p>'),
        (f'<input aria-label="{NAME}" value="{NAME}">', f'<input aria-label="Elham Ameri" value="{NAME}">'),
        (f'<option value="1">{NAME}</option>', '<option value="1">Elham Ameri</option>'),
        (f"<option>{NAME}</option>", None),
        (f'<p lang="fa">گیرنده: {NAME}</p>', None),
    ],
    ids=["direction", "label", "option", "option-as-value", "persian-text"],
)
def test_translated_markup(english, settings, markup, expected):
    settings.DEMO = True
    response = HttpResponse(markup)

    translate_sample_page(response)

    assert response.text == (expected or markup)


def test_search_finds_shown_names(search, settings):
    learner = build_trainings.learner(NAME)
    build_trainings.learner("الهام ناشناس")
    assert search("trainings/learner", "Elham Ameri") == []

    settings.DEMO = True

    assert search("trainings/learner", "Elham Ameri") == [learner]
    assert search("trainings/learner", "amer elh") == [learner]
    assert search("trainings/learner", "Elham Nobody") == []


def test_search_finds_shown_texts(search, settings):
    settings.DEMO = True
    idea = build_ideas.idea(title=TEXT)
    build_ideas.idea()

    assert search("ideas/idea", "has started") == [idea]


def test_search_covers_english_fields(search):
    vacancy = build_jobs.vacancy(build_firms.firm(name_en="Zagros"))
    course = build_trainings.course(city="دزفول")

    assert search("trainings/vacancy", "zagros") == [vacancy]
    assert search("trainings/course", "dezful") == [course]


@pytest.mark.parametrize("url", ["/en/admin/trainings/learner/", "/en/admin/find/"])
def test_empty_search_names_the_language(client, facilitator, url):
    client.force_login(facilitator)

    assert HINT in client.get(url, {"q": "Elham"}).text
    assert HINT not in client.get(url, {"q": NAME}).text


def test_oldest_application_has_english_name(english):
    build_firms.firm(name_en="Zagros", state="applied")

    assert "Oldest: Zagros" in firms_item(decides=True).hint

"""English pages of the demo show the sample in English, and the admin finds what it shows."""

from unittest.mock import Mock

import pytest
from django.contrib import admin
from django.http import HttpResponse

from members.hooks.queues import firms_item
from members.models import DirectoryEntry
from ops.demo import startup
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
        (f'<div lang="fa"><textarea>{TEXT}</textarea></div><input type="hidden" value="{TEXT}">', None),
        ("<code>?city=تهران</code><pre>تهران</pre><p>Type «اهواز».</p>", None),
        ("<td>مهر</td>", None),
        ("<p>“راهنما برای هر نُه برنامه ارسال ش…”</p>", "<p>“The guide was sent for all nine p…”</p>"),
    ],
    ids=["direction", "label", "option", "option-as-value", "persian-text", "values", "examples", "month", "excerpt"],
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


@pytest.mark.parametrize(("is_demo", "url"), [(False, "/en/members/"), (True, "/members/"), (True, "/api/v1/firms")])
def test_other_responses_are_untouched(client, settings, is_demo, url):
    settings.DEMO = is_demo
    build_firms.firm(NAME, name_en="")

    text = client.get(url).text

    assert NAME in text
    assert "Elham" not in text


def test_cached_page_is_translated(client, settings, monkeypatch):
    settings.DEMO = settings.CACHE_PAGES = True
    monkeypatch.setattr("core.cache.view_cache.data_version", lambda: "english-demo")
    build_firms.firm(NAME, name_en="")

    first, second = client.get("/en/members/"), client.get("/en/members/")

    assert second.templates == []
    assert "Elham Ameri" in second.text
    assert client.get("/en/members/", headers={"If-None-Match": first["ETag"]}).status_code == 304
    assert NAME in client.get("/members/").text


def test_autocomplete_finds_shown_names(client, settings, facilitator):
    settings.DEMO = True
    firm = build_firms.firm(NAME, name_en="")
    client.force_login(facilitator)
    query = {"app_label": "members", "model_name": "networkmember", "field_name": "firm", "term": "Elham"}

    results = client.get("/en/admin/autocomplete/", query).json()["results"]

    assert results == [{"id": str(firm.pk), "text": "Elham Ameri"}]


@pytest.mark.engines
@pytest.mark.parametrize("query", ["Elham", "has started"])
def test_every_list_takes_english_searches(rf, settings, facilitator, query):
    settings.DEMO = True
    request = rf.get("/")
    request.user = facilitator
    searchable = {model: listed for model, listed in admin.site._registry.items() if listed.search_fields}

    assert searchable
    for model, listed in searchable.items():
        assert not listed.get_search_results(request, model._default_manager.all(), query)[0]


def test_restart_rebuilds_the_directory(monkeypatch, tmp_path):
    build_firms.firm()
    DirectoryEntry.objects.all().delete()
    call = startup.call_command
    monkeypatch.setattr(startup, "call_command", lambda name, *_a, **_k: name == "rebuild_directory" and call(name))
    monkeypatch.setattr(startup, "new_process", Mock(return_value=Mock(exitcode=0)))
    monkeypatch.setattr(startup, "is_empty", lambda: False)

    startup.prepare(samples=[], chosen=tmp_path, messages=tmp_path / "messages.txt")

    assert DirectoryEntry.objects.count() == 1

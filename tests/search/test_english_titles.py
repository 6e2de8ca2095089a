"""Every public English title finds its page."""

import datetime as dt

import pytest
from django.utils import timezone

from council.models import AgendaItem, Meeting
from ideas.models import Idea
from members.models import Firm
from ops.upgrade.steps import ON_THE_TABLES
from reports.models import NewsItem
from search.indexing import refresh_entries
from search.models import Kind, SearchEntry
from search.sources import SOURCES
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_jobs, build_trainings
from trainings.models import Course

pytestmark = [pytest.mark.django_db, pytest.mark.engines, pytest.mark.usefixtures("rows")]
WORD = "Zeppelin"


def kinds_found(client, text=WORD):
    refresh_entries()
    return {group["kind"] for group in client.get("/en/search/", {"q": text}).context["groups"]}


def test_every_source_indexes_english_titles(client, case):
    build_firms.firm(sections=[build_firms.section()], capabilities=[build_firms.capability()])
    build_jobs.vacancy()
    NewsItem.objects.create(title="خبر", text="متن", is_published=True)
    untitled = set(SOURCES)
    for kind, source in SOURCES.items():
        model = source().model
        for name in (field.name for field in model._meta.fields if field.name.endswith(("title_en", "name_en"))):
            untitled.discard(kind)
            with case(kind=kind, field=name):
                if kind != Kind.PAGE:  # the portal names its own pages
                    model.objects.filter(pk=source().order_by("pk").first().pk).update(**{name: WORD})
                assert kind in kinds_found(client, getattr(source().order_by("pk").first(), name))
    assert untitled == {Kind.DECISION, Kind.MEETING, Kind.IDEA}


def test_agenda_title_is_found_once_published(client):
    item = build.agenda_item(build.meeting(8), title_en=WORD)
    build.adopted_decision(item)
    assert kinds_found(client) == set()

    Meeting.objects.filter(pk=item.meeting_id).update(state="published")

    assert kinds_found(client) == {"meeting", "decision"}


def test_confidential_agenda_title_is_not_found(client, rows):
    AgendaItem.objects.filter(pk=rows["closed"].agenda_item_id).update(title_en=WORD)

    assert kinds_found(client) == set()


def test_agenda_title_is_hidden_once_confidential(client):
    item = build.agenda_item(build.meeting(8, state="published"), title_en=WORD)
    build.adopted_decision(item)
    assert kinds_found(client) == {"meeting", "decision"}

    build.decision(item, confidential_until=dt.date(2099, 1, 1))

    assert not client.get("/en/search/", {"q": WORD}).context["groups"]
    refresh_entries()
    assert not SearchEntry.objects.filter(search_text__icontains=WORD).exists()


def test_indicator_is_found_once_approved(client, rows):
    build.indicator(rows["plan"], title_en=WORD)
    assert kinds_found(client) == set()

    build.approve(rows["plan"], rows["decision"])

    assert kinds_found(client) == {"plan"}


@pytest.mark.parametrize("is_private", [False, True])
def test_employer_finds_job_unless_private(client, is_private):
    firm = build_firms.producer(is_listed=False) if is_private else build_firms.firm()
    Firm.objects.filter(pk=firm.pk).update(name_en=WORD)
    build_jobs.vacancy(firm)

    assert ("job" in kinds_found(client)) is not is_private


def test_demo_finds_translated_idea(client, settings):
    settings.DEMO = True
    Idea.objects.update(title="راهنما برای هر نُه برنامه ارسال شد.")

    assert "idea" in kinds_found(client, "guide was sent")


def test_upgrade_indexes_closed_courses_again(client):
    course = build_trainings.course(state="closed")
    Course.objects.update(changed_at=timezone.now() - dt.timedelta(days=9))
    refresh_entries()
    course.sessions.update(subject_en=WORD)
    assert SearchEntry.objects.filter(kind="course", row=course.pk).exists()
    assert kinds_found(client) == set()

    dict(ON_THE_TABLES)["Search"]()

    assert kinds_found(client) == {"course"}

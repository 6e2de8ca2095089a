"""Followers whose address changes, and courses and jobs that change after followers heard of them."""

import datetime as dt

import pytest
from django.core import signing
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from notices.domain.following_links import mine_token, stop_token
from notices.models import Follow, Follower
from post.delivery import deliver_due
from tests.accounts.addresses import change_email, sign_in
from tests.notices.build_follows import READER, an_hour_ago, follower, next_morning
from tests.support import build
from tests.trainings import build_jobs, build_trainings
from trainings.models import Course, Vacancy
from trainings.services.courses import cancel_and_tell
from trainings.services.vacancies import close_and_tell

pytestmark = pytest.mark.django_db
NEW = "new@example.org"


def move(client):
    sign_in(client, build.user(email=READER))
    change_email(client, NEW)


def status(token):
    return Client().get(reverse("notices:follow_mine", args=[token])).status_code


def test_what_is_followed_moves_to_the_new_address_and_only_unsubscribing_works_from_the_old(client):
    reader = follower("jobs")
    tokens = [mine_token(reader), signing.TimestampSigner(salt="notices.follows", sep=".").sign(reader.pk.hex)]
    assert list(map(status, tokens)) == [200, 200]
    build_jobs.vacancy(posted_at=an_hour_ago())

    move(client)

    assert list(map(status, tokens)) == [403, 403]
    assert [message.to for message in next_morning()] == [NEW]
    assert follower("courses").pk != reader.pk
    Client().post(reverse("notices:follow_stop", args=[stop_token(reader)]))
    assert list(Follower.objects.values_list("contact", flat=True)) == [READER]


def test_the_new_address_keeps_what_it_followed_already(client):
    follower("jobs", "courses")
    follower("jobs", "needs", contact=NEW)

    move(client)

    assert sorted(Follow.objects.values_list("follower__contact", "topic")) == [
        (NEW, "courses"),
        (NEW, "jobs"),
        (NEW, "needs"),
    ]


def test_a_queued_digest_is_dropped_when_its_topic_is_no_longer_followed(mailoutbox):
    reader = follower("jobs", "courses")
    build_jobs.vacancy(posted_at=an_hour_ago())
    assert len(next_morning()) == 1

    Client().post(reverse("notices:follow_stop", args=[stop_token(reader, "jobs")]))
    deliver_due()

    assert mailoutbox == []


def test_followers_who_heard_of_a_course_or_job_hear_that_it_is_off_and_later_ones_do_not(staff):
    build.cluster()
    announced = timezone.now() - dt.timedelta(days=3)
    follower("jobs", "courses")
    Follow.objects.update(begun_at=announced - dt.timedelta(days=1))
    follower("jobs", "courses", contact="late@example.org")
    cancel_and_tell(course=build_trainings.course(title="شبکه", opened_at=announced), by=staff, why="سیل")
    close_and_tell(vacancy=build_jobs.vacancy(posted_at=announced), taken_on=0, from_course=0, by=staff)
    for model in (Course, Vacancy):
        model.objects.exclude(revised_at=None).update(revised_at=an_hour_ago())

    [digest] = next_morning()

    assert (digest.to, digest.body.count("•"), "سیل" in digest.body) == (READER, 2, True)

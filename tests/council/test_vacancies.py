"""Seats that ended without a successor."""

import datetime as dt

import pytest
from django.urls import reverse

from accounts.registries.waiting import items_for
from council.domain.vacancies import vacant_seats
from council.models import Seat
from tests.reports.shown import shown
from tests.support import build
from tests.support.forms import submit_form

END = dt.date(2024, 3, 19)


def day(offset):
    return END + dt.timedelta(days=offset)


def seat(pk, **fields):
    return Seat(pk=pk, **{"person": f"Person {pk}", "role": "actor", "valid_from": day(-700)} | fields)


@pytest.mark.parametrize(
    ("old", "new", "vacant"),
    [
        ({}, {}, []),
        ({}, {"valid_from": day(-10)}, []),
        ({}, {"valid_from": day(-300)}, [1]),
        ({}, {"valid_from": day(-300), "person": "Person 1"}, []),
        ({}, {"valid_from": day(101)}, [1]),
        ({}, {"valid_to": day(50)}, [2]),
        ({}, {"valid_from": day(-10), "valid_to": END}, [1, 2]),
        ({}, {"is_voting": False}, [1]),
        ({}, {"alternate_for_id": 9}, [1]),
        ({}, {"role": "chair", "person": "Person 1"}, [1]),
        ({"role": "support", "institution_id": 1}, {"role": "support", "institution_id": 1}, []),
        ({"role": "support", "institution_id": 1}, {"role": "support", "institution_id": 2}, [1]),
    ],
)
def test_who_counts_as_successor(old, new, vacant):
    seats = [seat(1, valid_to=END, **old), seat(2, **{"valid_from": day(1)} | new)]
    assert [one.pk for one in vacant_seats(day(100), seats)] == vacant


def test_successor_fills_one_seat():
    seats = [seat(1, valid_to=END), seat(2, valid_to=END), seat(3, person="Person 2", valid_from=day(1))]
    assert vacant_seats(END, seats) == []
    assert vacant_seats(day(1), seats) == seats[:1]


@pytest.mark.django_db
def test_vacant_seat_is_named_until_abolished(client, staff):
    build.seat("Still here")
    ended = build.seat("Gone since spring", valid_to=END)
    meeting = reverse("admin:council_meeting_board", args=[build.meeting().pk])
    client.force_login(staff)

    assert ended.person in shown(client.get(meeting)).one("div", id="vacant-seats").text
    [task] = [item for item in items_for(staff) if ended.person in item.hint]
    assert list(client.get(task.url).context["cl"].result_list) == [ended]

    submit_form(client, reverse("admin:council_seat_change", args=[ended.pk]), {"is_abolished": "on"})

    assert "vacant-seats" not in client.get(meeting).text
    assert task.url not in [item.url for item in items_for(staff)]

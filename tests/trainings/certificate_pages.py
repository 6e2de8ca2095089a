"""The pages of certificates: a course's in the admin, and the public check."""

import re

from django.urls import reverse
from django.utils import translation


def address(course):
    return english("admin:trainings_course_certificates", course.pk)


def english(name, *args):
    with translation.override("en"):
        return reverse(name, args=args)


def desk(client, course):
    return client.get(address(course))


def check_page(client, code, prefix="/en"):
    return client.get(f"{prefix}/certificates/{code}/")


def verdict(response):
    return re.search(r'data-verdict="(\w+)"', response.text)[1]

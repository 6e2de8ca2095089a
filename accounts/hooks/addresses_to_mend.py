"""Invalid stored addresses and phone numbers, listed for staff until corrected.

They predate validation by ``persian.contacts``; a migration fixed those that it could.
"""

import datetime as dt
from collections import defaultdict

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_noop

from persian.fields import ContactMixin
from post.models import SetAside

JOB = gettext_noop("read the addresses and telephones that are stored")
UNREADABLE = gettext_noop("an address or number cannot be read: open the row and correct it")
TWIN = gettext_noop("the same address stands in another row too: decide whose it is")
AGAIN_AFTER = dt.timedelta(minutes=1)


def look_again() -> None:
    """Remove corrected rows from the list. One query, plus one per listed model."""
    listed: defaultdict[str, dict[int, SetAside]] = defaultdict(dict)
    for aside in SetAside.objects.filter(job=JOB):
        label, _slash, key = aside.row.partition("/")
        listed[label][int(key)] = aside
    for label, asides in listed.items():
        rows = apps.get_model(label).objects.in_bulk(list(asides))
        for pk, aside in asides.items():
            aside.problem = problem_of(rows[pk]) if pk in rows else ""
            aside.next_try_at = timezone.now() + AGAIN_AFTER
        SetAside.objects.filter(pk__in=[aside.pk for aside in asides.values() if not aside.problem]).delete()
        SetAside.objects.bulk_update([aside for aside in asides.values() if aside.problem], ["problem", "next_try_at"])


def problem_of(row: models.Model) -> str:
    """The first problem in the row's contact fields, or ''."""
    for column in row._meta.concrete_fields:
        stored = getattr(row, column.attname)
        if isinstance(column, ContactMixin) and stored:
            try:
                kept = column.read(stored)
            except ValidationError:
                return UNREADABLE
            if kept != stored:
                return TWIN if column.unique else UNREADABLE
    return ""

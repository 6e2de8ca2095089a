"""What the review desk works on: an application with its person, a reviewer's finished checklist, the posted form."""

import datetime as dt

from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from accounts.domain.roles import STAFF
from filing.uploads import store_file
from members.models import Firm, FirmDocument, FirmReview, ReviewReason
from tests.members import build_firms
from tests.support import build
from tests.support.papers import PDF

CHECKS = ("identifier", "name", "place", "sections", "size", "representative")
ALL_RIGHT = [{"check": check, "found": "right"} for check in CHECKS]


def application(name=None, *, user=None, days=0, **fields):
    """A firm that waits for review since ``days`` days; with ``user`` it has a representative."""
    fields.setdefault("state", Firm.State.APPLIED)
    firm = build_firms.firm(name, applied_at=timezone.now() - dt.timedelta(days=days), **fields)
    FirmReview.objects.create(firm=firm, round=firm.round, act=FirmReview.Act.APPLIED, by=user)
    if user:
        build_firms.representative(firm, user)
    return firm


def clerk(**fields):
    user = build.user(is_staff=True, **fields)
    user.groups.add(Group.objects.get(name=STAFF))
    return user


def document(firm, *, by=None, name="آگهی.pdf", kind=FirmDocument.Kind.REGISTRATION):
    file = store_file(SimpleUploadedFile(name, PDF), by=by)
    return FirmDocument.objects.create(firm=firm, kind=kind, file=file, added_by=by)


def reason(key="stamp", use=ReviewReason.Use.ASK, text="معرفی‌نامه مهر ندارد.", **fields):
    return ReviewReason.objects.create(key=key, use=use, title=fields.pop("title", "مهر"), text=text, **fields)


def posted(firm, verdict, **fields):
    """The review form as a browser sends it, every check right."""
    checks = {f"check-{check}": "right" for check in CHECKS}
    return checks | {"act": "send", "verdict": verdict, "message": "", "note": "", "seen": firm.row_version} | fields


def review_url(firm):
    return reverse("admin:members_review", args=[firm.pk])


def send(client, who, firm, verdict, **fields):
    client.force_login(who)
    return client.post(review_url(firm), posted(firm, verdict, **fields))


def steps(firm):
    return [(row.round, row.act, row.by, row.message) for row in firm.reviews.all()]

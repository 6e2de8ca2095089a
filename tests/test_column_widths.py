"""Every column holds whatever the code computes for it: PostgreSQL refuses a text that is longer than its column."""

import datetime as dt
import uuid
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.conf import settings
from django.contrib.auth.models import Group
from django.db import DataError, models, transaction

from accounts.hooks import addresses_to_mend
from accounts.services.contact_codes import code_hash
from actionplans.domain.linked_items import plan_key
from actionplans.registries import measures
from council.models import Institution, Seat
from editions.hooks.plan_document import PROPOSED_PLANS
from filing.models import StateChange
from filing.services import record_change
from filing.uploads import TYPES, safe_name
from ideas.models.idea import new_tracking_code
from market.services import cases
from members.domain.matching import match_key
from members.domain.surveys.aggregates import cell_of
from members.models import Capability, DirectoryEntry, Firm
from members.notifications.representatives import confirmation_key
from members.registries import lists
from members.services.exports import LONGEST_QUERY, LONGEST_TITLE
from members.services.registration import new_code, slug_for
from persian.codes import random_code
from persian.ordering import english_sort_key
from persian.text import search_key, sort_key
from post import kinds
from post.gateways.responses import SENTENCES
from post.models import Message
from post.tasks import clock, date_check
from post.tasks.heartbeat import WORKER
from search.indexing import refresh_entries
from search.models import SearchEntry
from search.pages import known_pages
from spreadsheets.importing import saved_answers
from tests.support import build, widths
from tests.trainings import build_trainings
from trainings.notifications.places import certificate_key
from trainings.services import certificates, courses

pytestmark = pytest.mark.django_db

ROOMS = [room.label for room in apps.get_app_configs() if Path(room.path).parent == settings.BASE_DIR]
LAST = 99_999_999  # no table of a cluster has more rows
SHA256 = "f" * 64
EMAIL = "a" * 242 + "@example.org"
WIDEST = "ß" * 400  # one letter that a search compares as two
GROUPS = [f"{place} ".ljust(150, "g") for place in range(12)]


def typed(model, name):
    """The longest text that a person can write into the column from which another one is computed."""
    return WIDEST[: apps.get_model(model)._meta.get_field(name).max_length]


def course_slug():
    course = build_trainings.course(title_en=typed("trainings.Course", "title_en"))
    course.title_en = "a" * 160
    return f"{courses.slug_for(course)}-{LAST}"


def role():
    return ", ".join(GROUPS)


def longest_model():
    return max((model._meta.label_lower for model in apps.get_models()), key=len)


def firm_name_key():
    return search_key(f"{typed('members.Firm', 'name')} {typed('members.Firm', 'name_en')}")[:330]


def longest_of(values):
    return max(map(str, values), key=len)


def sorted_by(model, name):
    return lambda: sort_key(typed(model, name))[:300]


def language():
    return longest_of(code for code, _word in settings.LANGUAGES)


PROOF = SimpleNamespace(_meta=SimpleNamespace(label_lower="members.registrationdraft"), pk=LAST)
CERTIFICATE = SimpleNamespace(code=random_code(certificates.CODE_GROUPS))
FIRM = SimpleNamespace(pk=LAST, confirmed_until=dt.date(2030, 1, 1))
BY_FIRM = SimpleNamespace(firm_id=None, institution_id=LAST, buyer_id=None, buyer_name=WIDEST[:160])

# What the code puts into each column that no person types, at its longest.
COMPUTED = {
    "council.Comment.topic": lambda: plan_key(LAST),
    "council.MeetingFile.generated_as": lambda: f"{PROPOSED_PLANS.kind}/1499",
    "filing.StoredFile.name": lambda: safe_name("a" * 400 + ".xlsx"),
    "filing.StoredFile.content_type": lambda: longest_of(TYPES.values()),
    "filing.StateChange.role": role,
    "filing.StateChange.model": longest_model,
    "filing.StateChange.object_key": lambda: f"{'a' * 80}#{LAST}",
    "filing.StateChange.old": lambda: GROUPS[0],
    "filing.StateChange.new": lambda: GROUPS[0],
    "filing.ValueCorrection.model": longest_model,
    "filing.ValueCorrection.object_key": lambda: f"{'a' * 80}#{LAST}",
    "filing.ValueCorrection.field": lambda: longest_of(
        column.name for model in apps.get_models() for column in model._meta.fields
    ),
    "filing.IdempotencyKey.key": lambda: SHA256,
    "filing.IdempotencyKey.action": lambda: "record_payment",
    "filing.IdempotencyKey.result": lambda: f"{SHA256}/{LAST}",
    "filing.AcknowledgedFinding.check_name": lambda: "a" * 80,
    "filing.AcknowledgedFinding.finding_key": lambda: f"{SHA256}/{LAST}",
    "filing.ListWord.of": lambda: "plans.indicators",
    "filing.ListWord.column": lambda: longest_of(column.name for column in apps.get_model("members.Firm")._meta.fields),
    "filing.ListWord.word": lambda: "a" * saved_answers.LONGEST,
    "filing.ListWord.meaning": lambda: "a" * Institution._meta.get_field("key").max_length,
    "post.Message.key": lambda: longest_of(
        [confirmation_key(FIRM, SimpleNamespace(key=LAST), "a" * 20), certificate_key(CERTIFICATE)]
    ),
    "post.Message.to": lambda: EMAIL,
    "post.Message.attachment_name": lambda: f"{'a' * 80}.ics",
    "post.Message.attachment_type": lambda: "text/calendar; method=REQUEST; charset=utf-8",
    "post.Message.kind": lambda: "code",
    "post.Message.kind_name": lambda: longest_of(kinds.registered()),
    "post.Message.about": lambda: f"{longest_model()}/{uuid.UUID(int=0)}",
    "post.Message.author_address": lambda: EMAIL,
    "post.Message.reply_to": lambda: EMAIL,
    "post.Message.provider_id": lambda: f"Melipayamak {LAST}",
    "post.Message.sent_as": lambda: SHA256[:32],
    "post.SignOfLife.name": lambda: longest_of([WORKER, date_check.LAST_RUN, date_check.WAITING]),
    "post.SetAside.job": lambda: longest_of(clock.jobs()),
    "post.SetAside.row": lambda: "k" * Message._meta.get_field("key").max_length,
    "post.SetAside.problem": lambda: longest_of([addresses_to_mend.TWIN, addresses_to_mend.UNREADABLE, *SENTENCES]),
    "accounts.User.password": lambda: "pbkdf2_sha256$1000000$" + "a" * 22 + "$" + "a" * 44,
    "accounts.User.mobile": lambda: "+989123456789",
    "accounts.EarlierAddress.address": lambda: EMAIL,
    "accounts.CacheRow.cache_key": lambda: f":1:allauth:rl:registration:request_login_code:20/10m/ip:{SHA256}:lock",
    "council.Cluster.accent": lambda: "#0b5d6b",
    "council.BrandVersion.accent": lambda: "#0b5d6b",
    "council.Source.number": lambda: "32075",
    "council.Decision.number": lambda: "1403/100-100",
    "council.BallotPaper.person": lambda: "a" * Seat._meta.get_field("person").max_length,
    "council.Invitation.person": lambda: "a" * Seat._meta.get_field("person").max_length,
    "accounts.User.sort_text": sorted_by("accounts.User", "full_name"),
    "council.Institution.sort_text": sorted_by("council.Institution", "name"),
    "actionplans.Indicator.measure": lambda: longest_of(key for key, _word in measures.choices()),
    "members.Capability.sort_text": sorted_by("members.Capability", "name"),
    "members.Firm.slug": lambda: slug_for("a" * 160, new_code()),
    "members.Firm.tracking_code": new_code,
    "members.Firm.match_key": lambda: match_key(typed("members.Firm", "name")),
    "members.Firm.match_key_en": lambda: match_key(typed("members.Firm", "name_en")),
    "members.Firm.sort_text": sorted_by("members.Firm", "name"),
    "members.DirectoryEntry.name_key": firm_name_key,
    "members.DirectoryEntry.sort_text": sorted_by("members.Firm", "name"),
    "members.DirectoryEntry.sort_text_en": lambda: english_sort_key(typed("members.Firm", "name"))[:300],
    "members.DirectoryEntry.search_order": lambda: sort_key(firm_name_key())[:300],
    "members.DirectoryCell.city": lambda: typed("members.Firm", "city"),
    "members.DirectoryCell.size": lambda: longest_of(Firm.Size.values),
    "members.ExportJob.kind": lambda: longest_of(lists._kinds),
    "members.ExportJob.query": lambda: "a" * LONGEST_QUERY,
    "members.ExportJob.title": lambda: "a" * LONGEST_TITLE,
    "members.Network.sort_text": sorted_by("members.Network", "name"),
    "members.PublishedReturn.cell": lambda: cell_of(range(LAST - 60, LAST), 10_000),
    "members.FirmReturn.cell": lambda: cell_of(range(LAST - 60, LAST), 10_000),
    "trainings.Course.slug": course_slug,
    "trainings.Course.sort_text": sorted_by("trainings.Course", "title"),
    "trainings.Learner.mobile": lambda: "+989123456789",
    "trainings.Learner.sort_text": sorted_by("trainings.Learner", "full_name"),
    "trainings.Certificate.code": lambda: CERTIFICATE.code,
    "market.ProcurementCase.code": lambda: random_code(cases.CODE_GROUPS),
    "market.ProcurementCase.filer_key": lambda: cases.filer_key_of(BY_FIRM),
    "market.ProcurementCase.buyer_key": lambda: cases.buyer_key_of(BY_FIRM),
    "market.Need.supplier_place": lambda: typed("members.Firm", "city"),
    "ideas.Idea.code": new_tracking_code,
    "ideas.Idea.sort_text": sorted_by("ideas.Idea", "title"),
    "handover.RoleTransfer.group": lambda: "a" * Group._meta.get_field("name").max_length,
    "notices.Follow.topic": lambda: f"needs-{'a' * Capability._meta.get_field('key').max_length}",
    "handover.Criterion.counted": lambda: longest_of(one.key for one in measures.general()),
    "trainings.Course.teacher_contact": lambda: EMAIL,
    "trainings.EnrolmentRequest.invited_as": lambda: EMAIL,
    "notices.Notice.corrected": lambda: " ".join(
        column.name for column in apps.get_model("notices.Notice")._meta.fields if column.editable
    ),
    "notices.Notice.bought": lambda: typed("notices.Notice", "bought"),
    "search.PortalPage.name": lambda: longest_of(page.name for page in known_pages()),
    "search.PortalPage.title": lambda: longest_of(page.title for page in known_pages()),
    "search.PortalPage.title_en": lambda: longest_of(page.title_en for page in known_pages()),
    "editions.EditionNote.subject": lambda: f"1403/{LAST}/i{LAST}@2025-03-20#{LAST}",
}
BY_NAME = {
    "language": language,
    "code_hash": lambda: code_hash(PROOF, "123456"),
    **dict.fromkeys(["contact", "address"], lambda: EMAIL),
    **dict.fromkeys(["sha256", "digest", "root", "previous", "seal"], lambda: SHA256),
}
TYPED = {"members.Firm.contact_phone", "council.Institution.contact_person", "council.Institution.contact_phone"}


def copied(column):
    """The directory repeats what a firm typed."""
    is_copy = column.model is DirectoryEntry and column.name in {"name", "name_en", *Firm.SHOWN_BY}
    return (lambda: typed("members.Firm", column.name)) if is_copy else None


def computed_columns():
    """Texts that no form of ours fills in; a choice is as long as Django checks it to be."""
    for model in apps.get_models():
        if model._meta.app_label in ROOMS and not model.__name__.startswith("Historical"):
            for column in model._meta.local_concrete_fields:
                is_text = isinstance(column, models.CharField) and column.max_length and not column.choices
                if str(column) in COMPUTED or (is_text and (not column.editable or type(column) is models.CharField)):
                    yield column


def test_the_longest_text_that_is_computed_for_a_column_fits_into_it():
    columns = [column for column in computed_columns() if str(column) not in TYPED]
    assert {str(column) for column in columns} >= COMPUTED.keys()

    makers = {column: COMPUTED.get(str(column)) or BY_NAME.get(column.name) or copied(column) for column in columns}

    assert [str(column) for column, make in makers.items() if make is None] == []  # say above what is computed for it
    for column, make in makers.items():
        widths.write(column, make())

    narrow = apps.get_model("council.Decision")._meta.get_field("number")
    with pytest.raises(DataError), transaction.atomic():
        widths.write(narrow, "a" * 13)


def test_a_course_and_an_institution_with_the_longest_addresses_are_found():
    course = build_trainings.course(slug="a" * 80)
    institution = build.institution("i" * Institution._meta.get_field("key").max_length)

    refresh_entries()

    for key in (course.slug, institution.key):
        assert SearchEntry.objects.filter(names__contains=f"| {key} |").exists()


def test_a_person_of_many_roles_changes_states(staff):
    staff.groups.add(*(Group.objects.create(name=name) for name in GROUPS))

    record_change(build.year(), by=staff, old=GROUPS[0], new="running")

    assert StateChange.objects.get().role.count(", ") == len(GROUPS)

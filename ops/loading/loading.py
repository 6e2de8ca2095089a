"""Loading a cluster from its data files, and taking the sample away: each room's part in its order, all or nothing.

What was loaded is known by a hash over the files, kept in the book of changes: loading the same files again reads them,
writes nothing, and so never meets what people entered since.
"""

import hashlib
from dataclasses import dataclass, field
from pathlib import Path

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ProtectedError
from django.utils.translation import gettext as _

from accounts.domain.roles import apply_roles
from accounts.models import User
from core.data_files import files
from council.models import Cluster, Source
from filing.loading import remove_files
from filing.models import StateChange
from filing.services import record_change
from ops.loading import actionplans as plans_part
from ops.loading import council as council_part
from ops.loading import dues as dues_part
from ops.loading import market as market_part
from ops.loading import news as news_part
from ops.loading import notices as notices_part
from ops.loading import price_loading
from ops.loading.accounts.loading import load_accounts, remove_accounts
from ops.loading.council import Context, DataFile, DataFileError
from ops.loading.council.reported import text_path
from ops.loading.handover import loading as handover_part
from ops.loading.ideas import loading as ideas_part
from ops.loading.members import loading as members_part
from ops.loading.trainings import loading as trainings_part
from reach.hooks import erasing as reach_part

LISTS_LOADED = "lists loaded"
LOADED, SAMPLE_LOADED, SAMPLE_REMOVED = "loaded", "sample loaded", "sample removed"
LATER = []  # parts of rooms above, loaded once the minutes are published; filled by ``register``
LAST = []
PARTS = [
    *(council_part, plans_part, members_part, trainings_part, market_part, ideas_part, handover_part),
    notices_part,
    price_loading,
]
SAMPLE_HEAD = {"sample": files.yes, "year?": files.whole}
MOST_NAMED = 10


def register(part, *, last=False):
    """A part of a room above: ``SCHEMAS``, ``load(data, context=)`` and ``remove_sample()`` (ids of files to remove).

    Called in ``AppConfig.ready()``. ``last``: it is loaded after all other parts.
    """
    (LAST if last else LATER).append(part)


class SampleInUseError(Exception):
    """The sample cannot go: rows that are no sample stand on it. The message names them."""


@dataclass
class Loaded:
    """What a load did: rows by kind, whether facts and sample were new, a password made up for the accounts."""

    made: dict = field(default_factory=dict)
    is_new: bool = False
    sample: str = ""  # "", "new", "same", "other"
    password: str | None = None


def schema(kind):
    """The keys that files of this kind may have, from every room."""
    keys = dict(SAMPLE_HEAD) if kind == "sample" else {}
    for part in (*PARTS, *LATER, *LAST):
        keys |= part.SCHEMAS[kind]
    return keys


def load_cluster(path, *, with_sample=False, live=False):
    """Load the file of facts, the lists beside it and, if asked, the ``sample-*.toml``. All or nothing.

    Every file is checked before the first row is written. Raises DataFileError; ValidationError when sample accounts
    are not allowed here. ``live`` continues the sample up to today, and is refused unless the database is empty.
    """
    path = Path(path)
    facts, lists, samples = read_all(path, with_sample=with_sample)
    loaded = Loaded()
    with transaction.atomic():
        if live and not is_empty():
            raise ValidationError(_("The live demo is loaded only into an empty database. This one has data."))
        apply_roles()
        context = Context(folder=path.parent, is_live=live)
        load_facts(facts, context, loaded)
        if lists:
            load_lists(lists, context)
        if with_sample:
            load_sample(samples, context, loaded)
    loaded.made = dict(context.made)
    return loaded


def is_empty():
    """Whether the database holds nothing that anybody entered or loaded."""
    return not (Cluster.objects.exists() or User.objects.exists() or StateChange.objects.exists())


def read_all(path, *, with_sample):
    """The checked files: facts, lists beside them or None, samples. Raises DataFileError with what is wrong in any."""
    problems = []

    def read(work, *arguments):
        try:
            return work(*arguments)
        except DataFileError as error:
            problems.extend(error.problems)

    facts = read(DataFile, path, schema("reported"))
    lists = read(members_part.read_lists, path.parent)
    found = sorted(path.parent.glob("sample-*.toml")) if with_sample else []
    samples = [read(DataFile, sample, schema("sample")) for sample in found]
    if problems:
        raise DataFileError(*problems)
    return facts, lists, samples


def load_facts(file, context, loaded):
    """The facts, unless exactly these were loaded before."""
    if "source" in file.content:
        digest = content_hash([file.path, text_path(file)])
        known = Source.objects.filter(number=file.content["source"]["number"]).first()
    else:
        digest, known = content_hash([file.path]), Cluster.objects.first()
    states = [LOADED, SAMPLE_REMOVED] if "sample" in file.content else [LOADED]  # its rows went with the sample
    if known is not None and newest_hash(known, states) == (LOADED, digest):
        context.source = known if isinstance(known, Source) else None
        return
    council_part.load([file], context=context)
    trainings_part.load_kinds(file, context=context)
    members_part.load_sales_bands(file, context=context)
    members_part.load_lists(file, context=context)
    record_change(context.subject, by=None, old="", new=LOADED, why=digest)
    loaded.is_new = True


def load_lists(file, context):
    """What firms can do and the reasons of reviews, unless exactly this file was loaded before."""
    digest = content_hash([file.path])
    if newest_hash(context.subject, [LISTS_LOADED]) != (LISTS_LOADED, digest):
        members_part.load_lists(file, context=context)
        record_change(context.subject, by=None, old="", new=LISTS_LOADED, why=digest)


def load_sample(samples, context, loaded):
    """Accounts and the sample, unless a sample is there: that stays as it is until it is removed."""
    context.accounts, loaded.password = load_accounts()
    attached = sorted(path for name in ("evidence", "logos") for path in (context.folder / name).glob("*"))
    digest = content_hash([file.path for file in samples] + attached)
    state, there = newest_hash(context.subject, [SAMPLE_LOADED, SAMPLE_REMOVED])
    if state == SAMPLE_LOADED:
        loaded.sample = "same" if there == digest else "other"
        return
    context.is_sample, loaded.sample = True, "new"
    for part in PARTS:
        part.load(samples, context=context)
    try:
        council_part.publish_meetings(context=context)
        for part in (*LATER, *LAST):
            part.load(samples, context=context)
    except ValidationError as error:
        raise DataFileError(("sample-*.toml", "meeting", " ".join(error.messages))) from error
    record_change(context.subject, by=None, old="", new=SAMPLE_LOADED, why=digest)


def content_hash(paths):
    """SHA-256 over names and contents of the files that are there."""
    total = hashlib.sha256()
    for path in paths:
        if path.is_file():
            total.update(path.name.encode() + b"\0" + hashlib.sha256(path.read_bytes()).digest())
    return total.hexdigest()


def newest_hash(subject, states):
    """(state, hash) of the newest line of the book about loading this source or cluster, or two empty texts."""
    lines = StateChange.objects.filter(model=subject._meta.label_lower, object_key=subject.key, new__in=states)
    line = lines.order_by("-pk").first()
    return (line.new, line.why) if line else ("", "")


@transaction.atomic
def remove_sample():
    """Take every sample row and file away; the book of changes stays, and whoever it names stays without a name.

    Gives (plans, files, accounts deleted, accounts emptied). Raises SampleInUseError, and then nothing is removed.
    """
    try:
        first = (*LAST, *LATER, reach_part, dues_part, notices_part, handover_part, ideas_part, market_part)
        papers = [file_id for part in (*first, price_loading, news_part) for file_id in part.remove_sample()]
        papers += [*trainings_part.remove_courses(), *members_part.remove_firms()]
        plans, file_ids = plans_part.remove_plans()
        council_part.remove_council()
    except ProtectedError as error:
        named = sorted(f"{row._meta.verbose_name}: {row}" for row in error.protected_objects)
        message = _("These records are not sample data but depend on it. Change or remove them first:")
        raise SampleInUseError("\n".join([message, *named[:MOST_NAMED]])) from error
    removed = remove_files([*file_ids, *papers])
    deleted, emptied = remove_accounts(named=StateChange.objects.filter(by__is_sample=True).values("by"))
    for subject in [*Source.objects.all(), *Cluster.objects.all()]:
        if newest_hash(subject, [SAMPLE_LOADED, SAMPLE_REMOVED])[0] == SAMPLE_LOADED:
            record_change(subject, by=None, old=SAMPLE_LOADED, new=SAMPLE_REMOVED)
    return plans, removed, deleted, emptied

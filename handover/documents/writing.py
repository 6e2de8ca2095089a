"""An export of everything: what it holds, how it is written as it is read, and the page that explains it."""

import hashlib
import json
import zipfile
from pathlib import Path

from django.apps import apps
from django.conf import settings
from django.core.files.storage import default_storage
from django.core.serializers.json import DjangoJSONEncoder
from django.db.models import Q, QuerySet
from django.utils import translation
from django.utils.translation import gettext as _

from filing.content import pieces
from filing.hidden_rows import blanked_columns, exclude_sealed, readable_by
from persian.fields import QuotingJSONField
from persian.jalali import format_day
from persian.private_numbers import replace_texts, stored_text
from persian.public_texts import number_free_columns
from post import kinds

# Counters of guesses, days of visits, keys of forms, short addresses: worth nothing to whoever takes over.
LEFT_OUT = {"accounts.CacheRow", "accounts.LastVisit", "core.ContentChange", "filing.IdempotencyKey", "post.ShortLink"}
# A column with a name like these is a secret until somebody looked at it; it is left out of any table.
SECRET_NAMES = ("password", "secret", "token", "code_hash", "session_key", "otp", "private_key")
# What no name tells: links in letters open a firm's or a learner's door.
SECRETS = {
    "post.Message": {"body", "variables", "attachment", "last_error"},
    "ideas.Idea": {"code"},
}  # a code is its idea's key
# Rows that nobody may read yet, or ever: void codes, offers under seal or taken back, grades before all are in.
OPEN_ROWS = {
    "post.Message": Q(secret_until__isnull=True),
    "market.NeedAnswer": Q(need__state__in=["closed", "decided"]) & ~Q(state="withdrawn"),
    "market.AnswerPartner": Q(answer__need__state__in=["closed", "decided"]) & ~Q(answer__state="withdrawn"),
    "ideas.IdeaScore": Q(is_final=True) | Q(given_at__isnull=True),
}
# Their pages promise that only the firm reads them, so whoever orders an export does not.
PRIVATE = {
    "members.Enquiry",
    "members.EnquiryReply",
    "members.VerdictBallot",
    "trainings.Application",
    "trainings.ApplicationReply",
    "trainings.CourseFeedback",  # promised to be anonymous, and a row names its enrolment
}
# Only for whoever may read survey responses in the admin.
SURVEY_ANSWERS = {"members.FirmReturn", "members.HistoricalFirmReturn", "members.PublishedReturn"}
# Columns that are empty unless the export's creator has the permission that shows them in the admin.
RESTRICTED = {"council.Institution": ("actionplans.record_progress", ("contact_person", "contact_phone"))}
KNOWN = {"post.Message": {"secret_until"}}  # a time; the codes themselves are left out, see ``rows_of``


def own_models():
    """Every table of the portal's own rooms, with those that only tie two others, in a fixed order."""
    own = {config.label for config in apps.get_app_configs() if Path(config.path).parent == settings.BASE_DIR}
    found = [model for model in apps.get_models(include_auto_created=True) if model._meta.app_label in own]
    found += [apps.get_model("auth.Group")]
    return sorted((m for m in found if m._meta.label not in LEFT_OUT), key=lambda model: model._meta.label_lower)


def columns_of(model):
    """The columns that go into the file, in the order of the table."""
    known = KNOWN.get(model._meta.label, set())
    return [
        field.attname
        for field in model._meta.concrete_fields
        if field.attname not in SECRETS.get(model._meta.label, ())
        and (field.attname in known or not is_secret(field.attname))
    ]


def is_secret(name):
    """Whether such a column opens a door: an export holds every other one."""
    return any(part in name for part in SECRET_NAMES)


def rows_of(model, user):
    """The rows by key, as no manager of the model hides any; what is sealed is left out whole, with its files."""
    rows = readable_by(QuerySet(model).order_by("pk"), user)
    if model._meta.label in PRIVATE:
        return rows.none()
    if model._meta.label in SURVEY_ANSWERS and not user.has_perm("members.view_firmreturn"):
        return rows.none()
    if model._meta.label == "post.Message":
        rows = rows.filter(kind_name__in=kinds.readable_names())
    if model._meta.label in OPEN_ROWS:
        rows = rows.filter(OPEN_ROWS[model._meta.label])
    if model._meta.label == "filing.StoredFile":
        rows = rows.exclude(pk__in=sealed_files())
    return rows


def sealed_files():
    """The files of offers that are left out."""
    answers = QuerySet(apps.get_model("market.NeedAnswer")).exclude(file=None)
    files = QuerySet(apps.get_model("filing.StoredFile"))
    attached = Q(pk__in=answers.exclude(OPEN_ROWS["market.NeedAnswer"]).values("file_id"))
    return files.filter(attached | ~Q(pk__in=exclude_sealed(files).values("pk"))).values("pk")


AT_A_TIME = 2000  # rows
SUMS = "SHA256SUMS"


class Pack:
    """The ZIP that is being written, with the checksum of each part. ``beat()`` is called between the pieces."""

    def __init__(self, out, *, day, beat):
        self.zip = zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED)
        self.stamp, self.beat, self.sums = (*day, 0, 0, 0), beat, []

    def __enter__(self):
        return self

    def __exit__(self, kind, error, traceback):
        """The list of checksums, as ``sha256sum -c`` reads it, makes it complete; a broken one is only let go."""
        if error is None:
            self.zip.writestr(zipfile.ZipInfo(SUMS, self.stamp), "".join(self.sums))
        self.zip.close()

    def add(self, name, chunks, *, is_packed=False):
        """One part from pieces of bytes; its checksum stands in the list at the end."""
        entry = zipfile.ZipInfo(name, self.stamp)
        entry.compress_type = zipfile.ZIP_STORED if is_packed else zipfile.ZIP_DEFLATED
        total = hashlib.sha256()
        with self.zip.open(entry, "w", force_zip64=True) as part:
            for chunk in chunks:
                part.write(chunk)
                total.update(chunk)
                self.beat()
        self.sums.append(f"{total.hexdigest()}  {name}\n")


def table_lines(model, user, count):
    """The table as JSON lines, some thousand at a time; ``count(n)`` hears how many rows were written."""
    names = columns_of(model)
    blanks = blanked_columns(QuerySet(model))
    permission, restricted = RESTRICTED.get(model._meta.label, ("", ()))
    emptied = dict.fromkeys(restricted, "") if restricted and not user.has_perm(permission) else {}
    quoting = [field.name for field in model._meta.fields if isinstance(field, QuotingJSONField)]
    masked = {*number_free_columns(model), *quoting}.intersection(names)
    piece = []
    for row in rows_of(model, user).values(*names).iterator(chunk_size=AT_A_TIME):
        row.update({name: replace_texts(row[name], stored_text) for name in masked})
        row.update({name: "" for name, keys in blanks.items() if row[model._meta.pk.attname] in keys})
        piece.append(json.dumps(row | emptied, cls=ExactEncoder, ensure_ascii=False))
        if len(piece) == AT_A_TIME:
            yield from written(piece, count)
            piece = []
    yield from written(piece, count)


def written(piece, count):
    if piece:
        count(len(piece))
        yield ("\n".join(piece) + "\n").encode()


class ExactEncoder(DjangoJSONEncoder):
    """Times to the microsecond and decimals as text, so that what is read in again is what was written out."""

    def default(self, o):
        return o.isoformat() if hasattr(o, "isoformat") else super().default(o)


def file_chunks(stored):
    """The bytes of a stored file; None when they are not there."""
    try:
        return pieces(default_storage.open(stored.path))
    except FileNotFoundError:
        return None


def readme(*, day, address, rows, files, missing):
    """The text, Persian first. ``missing``: stored files whose bytes are not there."""
    parts = []
    for language in ("fa", "en"):
        with translation.override(language):
            parts.append("\n".join(lines(day, address, rows, files, missing)))
    return ("\n\n" + "-" * 60 + "\n\n").join(parts) + "\n"


def lines(day, address, rows, files, missing):
    facts = {"day": format_day(day), "address": address, "rows": rows, "files": files, "missing": missing}
    title = _("Export of the portal %(address)s, %(day)s") if address else _("Export of the portal, %(day)s")
    return [
        title % facts,
        "",
        _("data/: %(rows)s rows, one file per table, one row per line (JSON, UTF-8).") % facts,
        _(
            "Columns ending in _id contain the key of a row in another table. Dates are Gregorian, and amounts are in "
            "whole rials."
        ),
        _("files/: %(files)s stored files, named by SHA-256; their original names are in data/filing.storedfile.jsonl.")
        % facts,
        _("Files missing from the disk: %(missing)s. They are listed in MISSING.txt.") % facts,
        "",
        _(
            "Excluded: passwords, one-time codes, two-factor authentication settings, sessions, message texts and "
            "form keys."
        ),
        _("Also excluded: sealed or withdrawn bids, idea scores while scoring is incomplete, and idea tracking codes."),
        _("The paper of an open proposal is today’s version. If that could not be made, the paper is left out."),
        _("Private messages, enquiries to firms and job applications are excluded. They are included in backups."),
        _(
            "Survey responses, firms’ documents and reported purchases are included only if the person who creates the "
            "export can read them in the admin. Individual course feedback is never included."
        ),
        _(
            "The portal stayed in use while the tables were exported one by one. For a snapshot of a single moment, "
            "make a backup."
        ),
        _(
            "This file contains personal data. Protect it as you would the portal itself, and delete it when you no "
            "longer need it."
        ),
        "",
        _("To verify the export, extract it and run this command in its folder:"),
        "  sha256sum -c SHA256SUMS",
        "",
        _("Tables:"),
        *(f"  data/{model._meta.label_lower}.jsonl  {model._meta.verbose_name_plural}" for model in own_models()),
    ]

"""Files chosen on the progress desk are kept at once: no browser fills a file box again after an error in its row."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db.models import Q

from accounts.domain.links import PlainLink
from actionplans.models import LeadReport
from filing.models import StoredFile
from filing.uploads import store_file

KEPT_FOR = 24 * 60 * 60  # seconds that a chosen file waits for its row to be completed
SALT = "actionplans.desks.kept"
KEPT_FILE = PlainLink(SALT, dt.timedelta(seconds=KEPT_FOR))


def keep_files(form, uploads, *, by):
    """Keep what was chosen for a row, beside what waits for it already. A refused file is named in the row."""
    form.kept = kept_files(form.data.getlist(form.add_prefix("kept")), by=by)
    for upload in uploads:
        try:
            form.kept.append(store_file(upload, by=by))
        except ValidationError as refusal:
            form.refused_files += [f"{upload.name}: {message}" for message in refusal.messages]


def kept_token(file):
    """What the page carries for a file that waits for its row: signed, good for one day."""
    return KEPT_FILE.token(str(file.pk))


def kept_files(tokens, *, by):
    """The files behind the tokens; a forged, foreign or old one is left out, as if it had not been sent. One query.

    One's own, and those that lead institutions sent to who types the progress.
    """
    wanted = [key for key in map(KEPT_FILE.key, tokens) if key]
    if not wanted:
        return []
    sent = LeadReport.objects.visible_to(by).filter(file__isnull=False).values("file")
    return list(StoredFile.objects.filter(Q(uploaded_by=by) | Q(pk__in=sent), pk__in=wanted).order_by("pk"))

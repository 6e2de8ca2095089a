"""What the parts of one load know of each other."""

from collections import Counter
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.translation import gettext as _

from core.data_files.files import DataFileError
from core.db.validation import validate
from council.models import Cluster, Decision, Institution, Seat, Source
from filing.models import StoredFile
from filing.public_images import store_image
from filing.services import record_change
from filing.uploads import store_file


@dataclass
class Context:
    """One load: the folder it reads, whether its rows are sample, and what the lower rooms made for the upper ones.

    ``accounts``: sample users by role name; ``motions``: the proposed decisions in the order of the files;
    ``made``: how many rows of which kind; ``problems``: what is refused so far, see ``going_on``; ``papers``: kept
    files by name.
    """

    folder: Path
    is_sample: bool = False
    is_live: bool = False  # the sample is continued up to today
    source: Source | None = None
    accounts: dict = field(default_factory=dict)
    institutions: dict[str, Institution] = field(default_factory=dict)
    seats: dict[str, Seat] = field(default_factory=dict)
    motions: list = field(default_factory=list)
    made: Counter = field(default_factory=Counter)
    problems: list = field(default_factory=list)
    papers: dict[str, StoredFile] = field(default_factory=dict)

    @property
    def subject(self):
        """What the book of changes says about the load is said of the source, or of the cluster that has none."""
        return self.source or Cluster.objects.get()

    @contextmanager
    def going_on(self):
        """A refusal inside is noted, and the next row is looked at: ``refuse_whole`` then tells all of them."""
        try:
            yield
        except DataFileError as error:
            self.problems += error.problems

    def refuse_whole(self):
        if self.problems:
            raise DataFileError(*self.problems)

    def account(self, place, name):
        """The sample user of a role; refused when there is none."""
        if name not in self.accounts:
            raise place.refuse(_("There is no sample account “%(name)s”.") % {"name": name})
        return self.accounts[name]

    def institution(self, place, key):
        """An institution by its key: of this load, else one that is there already. None for no key."""
        if key is None:
            return None
        if key not in self.institutions:
            row = Institution.objects.filter(key=key).first()
            if row is None:
                raise place.refuse(_("There is no institution with the key “%(key)s”.") % {"key": key})
            self.institutions[key] = row
        return self.institutions[key]

    def decision(self, place, name):
        """An adopted decision, by its key in the files or by its number."""
        for motion in self.motions:
            if motion.key == name and motion.decision.state == Decision.State.ADOPTED:
                return motion.decision
        found = Decision.objects.adopted().filter(number=name).first()
        if found is None:
            raise place.refuse(_("There is no adopted decision “%(name)s”.") % {"name": name})
        return found

    def save(self, place, row):
        """Check a new row as a form would, write it, count it. A refusal names file and key.

        A row under one that was refused is checked only: it has nothing to stand on.
        """
        unsaved = names_of_unsaved(row)
        with place:
            validate(row, exclude=unsaved)
            if unsaved:
                return row
            row.save(force_insert=True)
        self.made[row._meta.verbose_name_plural] += 1
        return row

    def paper(self, place, row):
        """The ``file`` that a row names in the folder ``evidence``, kept once a load; None where it names none."""
        if "file" not in row:
            return None
        place, name = place.at("file"), row["file"]
        if name not in self.papers:
            path = self.folder / "evidence" / name
            if path.name != name or not path.is_file():
                raise place.refuse(_("The file does not exist or cannot be read."))
            by = self.account(place, "facilitator")
            with place:
                upload = SimpleUploadedFile(path.name, path.read_bytes())
                self.papers[name] = store_file(upload, by=by, is_sample=True)
        return self.papers[name]

    def picture(self, place, name, longest_side=Cluster.PICTURE_PIXELS, *, folder=""):
        """A picture or logo, beside the file that names it or in ``folder`` there; None where it names none."""
        if not name:
            return None
        path = self.folder / folder / name
        if path.name != name or not path.is_file():
            raise place.refuse(_("The file does not exist or cannot be read."))
        with place:
            upload = SimpleUploadedFile(path.name, path.read_bytes())
            return store_image(upload, by=None, longest_side=longest_side, is_sample=self.is_sample)

    def tell(self, row, way, *, by=None):
        """The lines of the book for a row that is loaded in a later state. ``way``: its states, each with its time."""
        old = ""
        for new, at in way:
            record_change(row, by=by, old=old, new=new, at=at)
            old = new


def names_of_unsaved(row):
    """The fields of a row that name another one which is not in the database."""
    related = [field.name for field in row._meta.concrete_fields if field.is_relation and field.is_cached(row)]
    return [name for name in related if getattr(row, name) is not None and getattr(row, name).pk is None]

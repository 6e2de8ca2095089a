"""Who may open a stored file is known by the rooms above: each registers which file ids a user may see."""

from django.apps import apps
from django.db.models import Exists, Q

_rooms = {}
_readers = {}
_versions = {}
image_sources = {}  # filled by ``filing.public_images.register``


def register(name, file_ids_visible_to):
    """``file_ids_visible_to(user)`` gives a queryset of ``StoredFile`` ids. Called in ``AppConfig.ready()``."""
    _rooms[name] = file_ids_visible_to


def register_current_version(name, respond):
    """``respond(request, file)`` gives the download to serve in place of a file that may be outdated, or None."""
    _versions[name] = respond


def current_version(request, file):
    """For a user who may open the file. None if its stored bytes are to be served."""
    responses = (respond(request, file) for respond in _versions.values())
    return next((response for response in responses if response is not None), None)


def visible_ids(user):
    """One queryset of file ids per room that registered."""
    return [file_ids(user) for file_ids in _rooms.values()]


def is_offered_to(user):
    """The condition on files that an app shows to this user, unless they are withheld."""
    return _among(visible_ids(user))


def is_public_image():
    return _among(file_ids() for file_ids in image_sources.values())


def _among(querysets):
    condition = Q(pk__in=[])
    for file_ids in querysets:
        condition |= Q(pk__in=file_ids)
    return condition


def register_withheld_readers(name, appointments_of):
    """``appointments_of(user)`` gives a queryset; if it has a row, the user reads what is withheld without a role."""
    _readers[name] = appointments_of


def _appointments(user):
    return [find(user) for find in _readers.values()] if user is not None and user.is_authenticated else []


def has_reading_role(user):
    """Council members, supervisors and staff read what is withheld, as they read confidential decisions."""
    return user is not None and user.has_perm("council.view_decision")


def reads_withheld(user):
    return has_reading_role(user) or any(rows.exists() for rows in _appointments(user))


def not_withheld_from(user, field="file"):
    """The condition that the file in ``field`` is not withheld from this user; None stands for the public."""
    if has_reading_role(user):
        return Q()
    withheld = apps.get_model("filing.Withholding").objects.filter(file__isnull=False).values("file")
    return ~Q(**{f"{field}__in": withheld.filter(*(~Exists(rows) for rows in _appointments(user)))})

"""Who may open a stored file is known by the rooms above: each registers which file ids a user may see."""

from django.apps import apps
from django.db.models import Q

_rooms = {}


def register(name, file_ids_visible_to):
    """``file_ids_visible_to(user)`` gives a queryset of ``StoredFile`` ids. Called in ``AppConfig.ready()``."""
    _rooms[name] = file_ids_visible_to


def visible_ids(user):
    """One queryset of file ids per room that registered."""
    return [file_ids(user) for file_ids in _rooms.values()]


def reads_withheld(user):
    """Council members, supervisors and staff read what is withheld, as they read confidential decisions."""
    return user is not None and user.has_perm("council.view_decision")


def not_withheld_from(user, field="file"):
    """The condition that the file in ``field`` is not withheld from this user; None stands for the public."""
    withheld = apps.get_model("filing.Withholding").objects.filter(file__isnull=False).values("file")
    return Q() if reads_withheld(user) else ~Q(**{f"{field}__in": withheld})

"""What stands in the tables and on the disk, to compare before a load or a removal with afterwards."""

from pathlib import Path

from django.apps import apps
from django.conf import settings

KEPT = {"filing.StateChange", "filing.Seal", "accounts.User"}


def rows():
    own = {"accounts", "council", "actionplans", "filing", "post", "editions"}
    models = [model for model in apps.get_models() if model._meta.app_label in own]
    counts = {model._meta.label: model._base_manager.count() for model in models}
    return {name: count for name, count in counts.items() if count and name not in KEPT}


def stored_bytes():
    return [path for path in Path(settings.MEDIA_ROOT).rglob("*") if path.is_file()]

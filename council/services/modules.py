"""Switching the portal's optional modules on and off."""

from collections.abc import Mapping

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from core import modules
from council.models import Cluster
from filing.services import record_change


def check_choices(choices: Mapping[str, bool], stored: Mapping[str, bool]) -> None:
    """Raise ValidationError for an unknown module, and for one that is switched on without the module it requires."""
    known = modules.registered()
    for key, is_on in choices.items():
        if key not in known:
            raise ValidationError(_("There is no module named “%(name)s”.") % {"name": key})
        if is_on and not modules.is_on(key, {**stored, **choices}):
            names = {"name": known[key].title, "required": known[known[key].requires].title}
            raise ValidationError(_("“%(name)s” needs “%(required)s”. Switch both on or both off.") % names)


@transaction.atomic
def switch_modules(*, choices: Mapping[str, bool], by: User | None = None) -> list[modules.Module]:
    """Store these choices and keep the others. Returns the modules whose state changed; each gets an audit entry."""
    cluster = Cluster.objects.select_for_update().get()
    before = cluster.modules or {}
    cluster.modules = after = {**before, **choices}
    check_choices(choices, before)
    cluster.save(update_fields=["modules"])
    changed = [m for m in modules.registered().values() if modules.is_on(m.key, before) != modules.is_on(m.key, after)]
    for module in changed:
        state = "module switched on" if modules.is_on(module.key, after) else "module switched off"
        record_change(cluster, by=by, old="", new=state, why=f"module {module.key}")
    return changed

"""An erased person's addresses in the public contact line of a plan."""

from django.db.models import F

from accounts.domain.free_text import holds_address
from accounts.registries.personal_records import Person
from actionplans.models import ActionPlan


def scrub_contacts(_person: Person, addresses: set[str]) -> None:
    """Blank each line that holds one of the addresses, also in the plan's earlier versions."""
    typed = {
        *ActionPlan.objects.values_list("contact", flat=True),
        *ActionPlan.history.values_list("contact", flat=True),
    }
    lines = [line for line in typed if holds_address(line, addresses)]
    ActionPlan.objects.filter(contact__in=lines).update(contact="", row_version=F("row_version") + 1)
    ActionPlan.history.filter(contact__in=lines).update(contact="")

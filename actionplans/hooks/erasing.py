"""An erased person's addresses in the public contact line of a plan."""

from django.db.models import F

from accounts.domain.free_text import holds_address, scrub
from accounts.registries.personal_records import Person
from actionplans.models import ActionPlan


def scrub_contacts(person: Person, addresses: set[str]) -> None:
    """Take the addresses, and the name beside them, out of each line, also in the plan's earlier versions."""
    typed = {
        *ActionPlan.objects.values_list("contact", flat=True),
        *ActionPlan.history.values_list("contact", flat=True),
    }
    for line in typed:
        if holds_address(line, addresses):
            scrubbed = scrub(line, addresses | person.names)
            ActionPlan.objects.filter(contact=line).update(contact=scrubbed, row_version=F("row_version") + 1)
            ActionPlan.history.filter(contact=line).update(contact=scrubbed)

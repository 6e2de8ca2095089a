"""A verified change of a person's email address or mobile number reaches the rows that hold a copy of it."""

from django.db.models import F
from django.utils import timezone

from accounts.registries.address_changes import AddressChange
from members.hooks.erasing import as_written
from members.models import Enquiry, Firm, RegistrationDraft, Representative, RepresentativeInvitation
from persian.contacts import read_phone


def follow_address(change: AddressChange) -> None:
    """Links that went to the old address stop working; a draft or an invitation stays open at the new one."""
    if not change.new:
        return
    change.move(Enquiry.objects.all(), "contact")
    change.move(RegistrationDraft.objects.filter(confirmed_at__isnull=False), "contact")
    change.move(RepresentativeInvitation.objects.filter(used_at=None, expires_at__gt=timezone.now()), "contact")
    firms = Firm.objects.filter(pk__in=Representative.objects.current().filter(user=change.user).values("firm"))
    field = "contact_email" if change.is_email else "contact_phone"
    new = change.new if change.is_email else read_phone(change.new)
    firms.filter(**{f"{field}__in": as_written({change.old})}).update(**{field: new}, row_version=F("row_version") + 1)

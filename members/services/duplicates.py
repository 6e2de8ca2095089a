"""Firms that may be one: shown to staff, never to applicants."""

from django.db.models import F, Q, Value
from django.db.models.functions import Length
from django.db.models.lookups import Contains, GreaterThanOrEqual
from django.utils.translation import gettext as _

from members.models import Firm

State = Firm.State
STANDING = (State.APPLIED, State.MORE_INFORMATION, State.ACTIVE, State.SUSPENDED)
TO_SETTLE = (*STANDING, State.LEFT)  # a former member that applies again gets its old record back
SHORTEST_PART = 6  # letters; a shorter name is part of too many others


def standing_duplicates(firm):
    """Those that must be settled before the firm is approved; a rejected application is in nobody's way."""
    return possible_duplicates(firm).filter(state__in=TO_SETTLE)


def possible_duplicates(firm):
    """Other records with the same identifier or mobile number, or a name that differs only in spelling. One query.

    Only its name can identify a record without a number, so it is enough that this firm's name contains it.
    """
    same = Q(match_key__in=name_keys(firm)) | Q(match_key_en__in=name_keys(firm))
    is_long = GreaterThanOrEqual(Length("match_key"), SHORTEST_PART)
    is_part = Contains(Value(firm.match_key), F("match_key"))
    same |= Q(is_long, is_part, national_id=None, licence_number=None, state__in=TO_SETTLE)
    if firm.national_id:
        same |= Q(national_id=firm.national_id)
    if firm.licence_number:
        same |= Q(licence_number=firm.licence_number)
    if firm.contact_mobile:
        same |= Q(contact_phone__in=spellings(firm.contact_mobile))
    others = Firm.objects.filter(same).exclude(state__in=[State.DRAFT, State.MERGED]).order_by("pk")
    return others.exclude(pk=firm.pk) if firm.pk else others


def name_keys(firm):
    return {firm.match_key, firm.match_key_en} - {""}


def spellings(mobile):
    """How ``contact_phone`` may hold the mobile number ``+98912…``."""
    return [mobile, f"0{mobile.removeprefix('+98')}"]


def likeness(firm, other):
    """Why two records may be one firm, in words."""
    is_part = not other.official_number and len(other.match_key) >= SHORTEST_PART and other.match_key in firm.match_key
    same = [
        (_("the same national ID"), firm.national_id and firm.national_id == other.national_id),
        (_("the same licence number"), firm.licence_number and firm.licence_number == other.licence_number),
        (_("the same mobile number"), firm.contact_mobile and firm.contact_mobile == other.contact_mobile),
        (_("the same or a similar name"), is_part or name_keys(firm) & name_keys(other)),
    ]
    return [words for words, is_so in same if is_so]

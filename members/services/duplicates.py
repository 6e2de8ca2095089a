"""Firms that may be one: shown to staff, never to applicants."""

from django.db.models import F, Q, Value
from django.db.models.lookups import Contains
from django.utils.translation import gettext as _

from members.domain.similar_names import NAME_FIELDS, has_similar_name, name_keys
from members.domain.superseded import STANDING
from members.models import Firm

State = Firm.State
TO_SETTLE = (*STANDING, State.LEFT)  # a former member that applies again gets its old record back


def standing_duplicates(firm):
    """Those that must be settled before the firm is approved; a rejected application is in nobody's way."""
    return possible_duplicates(firm).filter(state__in=TO_SETTLE)


def possible_duplicates(firm):
    """Other records with the same identifier or mobile number, or a similar name. Two queries."""
    overlaps = Q(Contains(Value(firm.match_key), F("match_key"))) | Q(match_key__contains=firm.match_key)
    candidates = Firm.objects.filter(overlaps, state__in=TO_SETTLE).only(*NAME_FIELDS).order_by()
    same = Q(match_key__in=name_keys(firm)) | Q(match_key_en__in=name_keys(firm))
    same |= Q(pk__in=[other.pk for other in candidates if has_similar_name(firm, other)])
    if firm.national_id:
        same |= Q(national_id=firm.national_id)
    if firm.licence_number:
        same |= Q(licence_number=firm.licence_number)
    if firm.contact_mobile:
        same |= Q(contact_phone__in=spellings(firm.contact_mobile))
    others = Firm.objects.filter(same).exclude(state__in=[State.DRAFT, State.MERGED]).order_by("pk")
    return others.exclude(pk=firm.pk) if firm.pk else others


def spellings(mobile):
    """How ``contact_phone`` may hold the mobile number ``+98912…``."""
    return [mobile, f"0{mobile.removeprefix('+98')}"]


def likeness(firm, other):
    """Why two records may be one firm, in words."""
    same = [
        (_("the same national ID"), firm.national_id and firm.national_id == other.national_id),
        (_("the same licence number"), firm.licence_number and firm.licence_number == other.licence_number),
        (_("the same mobile number"), firm.contact_mobile and firm.contact_mobile == other.contact_mobile),
        (_("the same or a similar name"), has_similar_name(firm, other)),
    ]
    return [words for words, is_so in same if is_so]

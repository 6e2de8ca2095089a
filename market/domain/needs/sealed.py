"""Rows outside the bid itself that would show who bid on a sealed request, or who is thinking of it."""

from typing import Any

from django.db.models import CharField, Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Concat, Left, Length
from django.utils import timezone

from market.models import AnswerPartner, Need, NeedAnswer, NeedQuestion

UNSENT_BID = "unsent-sealed-bid"
SLASH = Value("/")
BID_MODELS = [NeedAnswer._meta.label_lower, AnswerPartner._meta.label_lower]
AUDITED_MODELS = [*BID_MODELS, NeedQuestion._meta.label_lower]  # all that audit_entries() selects from


def sealed_bids() -> QuerySet[NeedAnswer]:
    """A withdrawn bid, and every bid on a withdrawn request, stays sealed."""
    unsealed = Need.objects.unsealed(timezone.now()).values("pk")
    return NeedAnswer.objects.filter(Q(state=NeedAnswer.State.WITHDRAWN) | ~Q(need__in=unsealed))


def questions() -> Q:
    return ~Q(need__in=Need.objects.unsealed(timezone.now()).values("pk"))


def audit_entries() -> Q:
    """An entry names its author, and with them the firm."""
    bids = Q(model__in=BID_MODELS)
    asked = Q(model=NeedQuestion._meta.label_lower, old="")
    return (bids & is_about(sealed_bids())) | (asked & is_about(NeedQuestion.objects.filter(questions())))


def is_about(rows: QuerySet[Any]) -> Q:
    """The entry's key is ``<request number>/<id>`` of one of the rows, or of something below it."""
    prefix = Concat("need__number", SLASH, "pk", SLASH, output_field=CharField())
    key = Concat(OuterRef("object_key"), SLASH, output_field=CharField())
    return Q(Exists(rows.alias(prefix=prefix).filter(prefix=Left(key, Length(F("prefix"))))))


def files() -> Q:
    """A stored file names who uploaded it."""
    return Q(pk__in=sealed_bids().exclude(file=None).values("file")) | unsent_bid_files()


def unsent_bid_files() -> Q:
    return Q(name__startswith=f"{UNSENT_BID}.")

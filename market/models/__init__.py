"""The tables of the market."""

from market.models.buyer_application import BuyerApplication
from market.models.case import CaseEvidence, CaseFigures, CaseReason, ProcurementCase
from market.models.explaining import NeedAddendum, NeedQuestion
from market.models.finding import Finding, FindingPlan
from market.models.joint import AnswerPartner
from market.models.need import Need, NeedAnswer, NeedLetters

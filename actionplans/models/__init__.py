"""The plans of a year: what was promised, what was reported, what was verified."""

from actionplans.models.baseline import Baseline, BaselineActivity, BaselineTarget, BaselineWords
from actionplans.models.evidence import Evidence
from actionplans.models.former_receipt import FormerReceipt
from actionplans.models.funding import Funding, Payment, PaymentReversal
from actionplans.models.indicator import Indicator
from actionplans.models.leading import LeadReport, institutions_of
from actionplans.models.month import MonthLock
from actionplans.models.paper_correction import PaperCorrection
from actionplans.models.plan import ActionPlan, Activity, PlanProposal
from actionplans.models.progress import IndicatorReading, ProgressEntry
from actionplans.models.verification import Verification
from actionplans.models.visit import SupervisionVisit, VisitWithdrawal

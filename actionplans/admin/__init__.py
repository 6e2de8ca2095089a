"""The plans' part of the desk of staff."""

from actionplans.admin.activities import ActivityAdmin
from actionplans.admin.frozen import BaselineAdmin, MonthLockAdmin, VerificationAdmin
from actionplans.admin.funding import FundingAdmin
from actionplans.admin.payments.admin import PaymentAdmin
from actionplans.admin.plans import ActionPlanAdmin
from actionplans.admin.progress import EvidenceAdmin, IndicatorReadingAdmin, ProgressEntryAdmin
from actionplans.admin.visits import SupervisionVisitAdmin

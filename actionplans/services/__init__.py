"""What may happen to plans: each event is one function, in one transaction, with its lines in the book of changes.

Every argument is given by name; every refusal is a ValidationError that a person can read.
"""

from actionplans.services.amendments import revise_amendment, withdraw_with_budget
from actionplans.services.baselines import amend_plan, approve_plan, run_plan_proposals, stop_plan
from actionplans.services.closing import close_year, decide_leftover
from actionplans.services.funding import (
    accept_funding,
    accept_fundings,
    end_funding,
    propose_funding,
    record_payment,
    resume_funding,
    reverse_payment,
    withdraw_funding,
)
from actionplans.services.leading import pass_over, send_lead_report, take_over, withdraw_lead_report
from actionplans.services.measures import take_reading
from actionplans.services.months import lock_month, unlock_month
from actionplans.services.progress import Attachment, describe_evidence, record_entry, record_reading
from actionplans.services.progress_imports import record_entries, verify_import
from actionplans.services.proposals import propose_budgets, propose_plans, propose_weights, withdraw_proposal
from actionplans.services.taking_back import take_back_step
from actionplans.services.verification import return_entry, return_reading, verify_entry, verify_reading
from actionplans.services.visits import record_visit
from actionplans.services.years import approve_year, start_year

"""What the live demo adds, in order. A feature joins it with one function in one of these lists."""

from collections.abc import Callable

from council.models import ProgramYear
from ops.demo import (
    closing,
    dues,
    gaps,
    handover,
    indicators,
    market,
    meetings,
    members,
    news,
    photos,
    plans,
    progress,
    reach,
    results,
    trainings,
)
from ops.demo.context import Demo

# For each year after the sample's last, up to the current one. A step writes nothing dated after today.
EACH_YEAR: list[Callable[[Demo, ProgramYear], None]] = [
    plans.draft_plans,
    meetings.approve_plans,
    reach.reach_firms_in_the_sample,
    members.survey_previous_year,
    indicators.read_previous_jobs,
    closing.close_previous_year,
    results.enter_price_index,
    closing.freeze_previous_report,
    meetings.hold_quarterly_meetings,
    trainings.hold_courses,
    trainings.fill_jobs,
    market.award_tenders,
    market.report_purchases,
    reach.reach_firms,
    progress.report_progress,
    photos.add_photos,
    gaps.address_gaps,
    members.grow_networks,
    handover.accept_duties,
    indicators.read_indicators,
    progress.lock_months,
    plans.pay_budgets,
    dues.collect_dues,
    handover.assess_readiness,
]

# Once, afterwards: what is open today.
TODAY: list[Callable[[Demo], None]] = [
    plans.draft_next_year,
    members.decide_old_applications,
    members.confirm_profiles,
    members.receive_applications,
    market.settle_findings,
    market.decide_old_cases,
    market.publish_purchases,
    dues.collect_course_fees,
    dues.refund_course_fees,
    dues.leave_work_for_the_treasurer,
    handover.move_duties_on,
    handover.update_counted_scores,
    results.write_closing_report,
    news.write_news,
    meetings.call_next_meeting,
    meetings.fail_one_invitation,
]

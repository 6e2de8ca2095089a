"""Where the outbox leads from an undelivered message, by the model that it is about.

A link to a firm, account, idea or application would name the recipient of a private message. Of a buyer request only
the announcement links, because messages to bidders would count its sealed bids.
"""

from dataclasses import replace

from django.utils.translation import gettext_lazy as _

from post import related
from post.related import Target

MEETING = Target(_("Open the meeting"), "admin:council_meeting_papers", "council.view_meeting")
COURSE = Target(_("Open the course"), "admin:trainings_course_change", "trainings.view_course")
DUES = Target(_("Open the year’s dues"), "admin:dues_feeschedule_change", "dues.view_feeschedule", "charge__schedule")
TARGETS = {
    "council.meeting": MEETING,
    "council.actionitem": replace(MEETING, view="admin:council_meeting_board", column="meeting"),
    "council.ballot": Target(
        _("Open the ballot"), "admin:council_decision_ballot", "council.adopt_decision", "decision"
    ),
    "council.programyear": Target(_("Open the year"), "admin:actionplans_year", "actionplans.view_actionplan", "year"),
    "dues.charge": replace(DUES, column="schedule"),
    "dues.payment": DUES,
    "dues.receipt": DUES,
    "market.need": Target(
        _("View the request"), "admin:market_need_change", "market.view_need", kinds=("market.announcement",)
    ),
    "members.returnround": Target(_("View the survey"), "admin:members_returnround_change", "members.view_returnround"),
    "notices.notice": Target(_("Open the message to members"), "notices:notice", "notices.view_notice"),
    "trainings.course": COURSE,
    "trainings.enrolment": replace(COURSE, column="course"),
}


def register() -> None:
    for label, target in TARGETS.items():
        related.register(label, target)

"""The links of every day, which stand at the head of each page of the desk."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

MOST = 5  # beside «today»: three rows on a telephone
OFFERED = [  # permission, page, word, in the order of the week's work
    ("actionplans.record_progress", "admin:actionplans_progress_desk", _("Record progress")),
    ("actionplans.verify_progress", "admin:actionplans_verify_desk", pgettext_lazy("actionplans", "Verification")),
    ("actionplans.record_visit", "admin:actionplans_visit_record", _("Record the visit")),
    ("council.call_meeting", "admin:council_meeting_changelist", _("Meetings")),
    ("members.review_firm", "admin:members_firm_changelist", _("Firms")),
    ("trainings.announce_course", "admin:trainings_course_changelist", _("Courses")),
    ("ideas.screen_idea", "admin:ideas_idea_changelist", _("Ideas")),
    ("handover.assess_criterion", "admin:handover_assess_list", _("Assess the handover")),
    ("accounts.change_user", "admin:accounts_user_changelist", _("Users")),
    ("post.view_setaside", "admin:watch", _("System status")),
    ("council.add_comment", "council:desk", _("My council dashboard")),
]


@dataclass(frozen=True)
class DailyLink:
    title: str
    url: str
    is_here: bool


def daily_links(user: Any, path: str) -> list[DailyLink]:
    """The first page, and what this person does most. No query once the permissions are read."""
    first = reverse("admin:index")
    links = [DailyLink(str(_("Today")), first, path == first)]
    for permission, page, word in OFFERED:
        if len(links) <= MOST and user.has_perm(permission):
            url = reverse(page)
            links.append(DailyLink(str(word), url, path.startswith(url)))
    return links

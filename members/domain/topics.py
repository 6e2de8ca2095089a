"""The kinds of message for which a firm can choose its recipients."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Topic(models.TextChoices):
    MEMBERSHIP = "membership", _("Membership and colleagues")
    SURVEY = "survey", _("Annual survey and profile confirmation")
    ENQUIRIES = "enquiries", _("Enquiries from customers")
    MARKET = "market", _("Requests, tenders and bids")
    EVENTS = "events", _("Gatherings, notices and joint purchases")
    JOBS = "jobs", _("Job applications and courses")


# Nobody can be left out of the messages that say who represents the firm and whether it is a member.
OPTIONAL_TOPICS = tuple(topic for topic in Topic if topic != Topic.MEMBERSHIP)

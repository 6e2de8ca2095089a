"""What the invitation to a second call says about its quorum."""

from django.utils.translation import gettext as _

from council.domain.electorate import quorum_of
from council.models import Meeting
from persian.numbers import number


def describe_quorum(meeting: Meeting) -> str:
    """“2 of 7 voting members”; empty for a first call, and without a rule."""
    quorum = quorum_of(meeting) if meeting.call > 1 else None
    if quorum is None or not quorum.needed:
        return ""
    return _("%(needed)s of %(all)s voting members") % {
        "needed": number(quorum.needed),
        "all": number(len(quorum.electors)),
    }

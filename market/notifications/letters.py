"""What the filer of a case is told when it counts or was rejected: by e-mail, else by SMS."""

from django.utils.translation import gettext_lazy as _

from council.domain.addresses import absolute_lazy
from market.domain.needs.people import agents_of, as_recipients
from market.models import ProcurementCase
from market.notifications.message_kinds import CASE_DECISION, drop_unsent
from members.domain.recipients import Topic, recipients_of
from post.models import Message
from post.outcome import Outcome, queue
from post.services import letter

State = ProcurementCase.State
SUBJECTS = {
    State.SUBMITTED: _("Case %(code)s will be reviewed again"),
    State.COUNTED: _("Case %(code)s is included in the statistics"),
    State.REJECTED: _("Case %(code)s was not accepted"),
}


def tell_filer(case):
    """One message for each person who acts for the filer now; of the office's own cases for who filed it.

    Called in the transaction that decided; unsent messages about an earlier decision are dropped. Gives how many.
    """
    drop_unsent(Message.objects.about(case).exclude(key__startswith=key_prefix(case)), CASE_DECISION)
    return queue(write_to(recipient, case) for recipient in recipients(case)).reached


def decision_outcome(case):
    """What was queued when the case was decided."""
    queued = Message.objects.about(case).filter(key__startswith=key_prefix(case)).count()
    return Outcome(queued, unreachable=() if queued else (str(case.firm or case.institution or case.filed_by),))


def notification_text(case):
    """Whether the filer will hear of a decision, for the page that asks for it."""
    if recipients(case):
        return _("The reporter is notified.")
    return _("No message can reach the reporter, so tell them yourself.")


def key_prefix(case):
    return f"case/{case.code}/{case.state}/{case.row_version}/"


def recipients(case):
    if case.firm_id:
        return recipients_of(case.firm, Topic.MARKET, acted=[case.filed_by_id], members_only=False)
    return as_recipients(agents_of(case.institution_id) if case.institution_id else [case.filed_by])


def write_to(to, case):
    context = {"case": case, "code": case.code, "url": absolute_lazy(*place_of(case))}
    options = {"subject": SUBJECTS[case.state], "key": f"{key_prefix(case)}{to.key}", "about": case}
    return letter(
        to, "market/email/case", context, language=case.firm and case.firm.language, kind=CASE_DECISION, **options
    )


def place_of(case):
    """The name and the parameters of the page on which the filer sees the case."""
    if case.firm_id:
        return "market:firm_case", case.firm.tracking_code, case.code
    if case.institution_id:
        return "market:own_case", case.code
    return "admin:market_procurementcase_change", case.pk

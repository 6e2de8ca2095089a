"""Display labels for the English texts that the failed jobs and the outbox store.

The stored texts are keys: rows are found and errors are classified by them, so they cannot be reworded.
"""

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

JOB_LABELS = {
    "read the addresses and telephones that are stored": _("check stored contact details"),
    "forget what signing in needs no longer": _("clear expired sign-in data"),
    "morning letters": _("daily digests"),
    "reports of lead institutions": _("progress report requests to lead institutions"),
    "words of decisions": _("store the wording of decisions"),
    "reminders of meetings": _("meeting reminders"),
    "invitations to new addresses": _("resend invitations after contact details change"),
    "seal the book of changes": _("compute audit checksums"),
    "freezing of editions": _("finalise annual reports"),
    "exports of everything": _("delete old handover exports"),
    "export of everything": _("create handover exports"),
    "drafts of ideas": _("delete old idea drafts"),
    "findings and their plans": _("update findings from their plans"),
    "figures of cases": _("publish outside purchase figures"),
    "needs past their deadline": _("close requests past their deadline"),
    "letters about needs": _("messages about requests"),
    "files of unsent bids": _("delete files of unsent bids"),
    "confirmation of profiles": _("profile confirmation requests"),
    "files of imports": _("delete old import files"),
    "files of exports": _("delete old export files"),
    "yearly returns": _("annual survey reminders"),
    "imports of firms": _("import firms"),
    "exports of lists": _("export spreadsheets"),
    "reminders of gatherings": _("gathering reminders"),
    "letters to followers": _("messages to followers"),
    "addresses that follow nothing": _("remove inactive followers"),
    "followers who are not reached": _("remove unreachable followers"),
    "calls to buy together": _("joint purchase announcements"),
    "look whether the watcher looks": _("check that the monitor is running"),
    "letters that came back": _("process bounces"),
    "SMS that did not arrive": _("check SMS delivery reports"),
    "ordered work": _("background jobs"),
    "what the search knows": _("update the search index"),
    "courses that begin": _("start courses"),
    "changes of courses": _("messages about course changes"),
    "jobs of firms that left": _("vacancies of former members"),
    "requests for places": _("delete old enrolment requests"),
    "reminders of courses": _("course reminders"),
    "questions to learners": _("learner surveys"),
    "bundles of certificates": _("delete old certificate bundles"),
    "jobs past their last day": _("follow up closed vacancies"),
    "old applications": _("delete old job applications"),
    "letters about jobs": _("messages about vacancies"),
}
ERROR_LABELS = {
    "an address or number cannot be read: open the row and correct it": _(
        "An email address or phone number is invalid. Open the record and correct it."
    ),
    "the same address stands in another row too: decide whose it is": _(
        "Another record has the same email or mobile number. Decide who it belongs to."
    ),
    "The worker ended while it did this.": _("The background worker stopped during this job."),
    "The SMS provider did not answer.": _("The SMS provider did not respond."),
    "The SMS provider's answer cannot be read.": _("The SMS provider’s response could not be read."),
    "The SMS provider takes nothing at present.": _("The SMS provider is not accepting messages at the moment."),
    "The SMS provider's limit for this time is reached.": _("The SMS provider’s rate limit has been reached."),
    "The SMS provider could not send it.": _("The SMS provider could not send the message."),
    "The SMS provider refused it.": _("The SMS provider rejected the message."),
    "The SMS provider does not take this number.": _("The SMS provider does not accept this number."),
    "The SMS provider does not take this text.": _("The SMS provider does not accept this text."),
    "The text has a word that the SMS provider filters.": _("The text contains a word that the SMS provider blocks."),
    "The SMS account is empty: top it up.": _("The SMS account has no credit. Top it up."),
    "The SMS provider does not take the name or the key: correct SMS_USER and SMS_KEY.": _(
        "The SMS provider rejected the username or key. Correct SMS_USER and SMS_KEY."
    ),
    "The SMS account is closed or not complete: ask the provider.": _(
        "The SMS account is closed or incomplete. Contact the provider."
    ),
    "The SMS provider does not let this server in: allow its IP address in the provider's panel.": _(
        "The SMS provider blocks this server. Allow its IP address in the provider’s panel."
    ),
    "The SMS provider does not send from this line: correct SMS_SENDER.": _(
        "The SMS provider does not accept this sender number. Correct SMS_SENDER."
    ),
    "The template for one-time codes does not fit or is not approved: correct SMS_CODE_TEMPLATE.": _(
        "The template for one-time codes is invalid or not approved. Correct SMS_CODE_TEMPLATE."
    ),
    "This SMS line may not send links: ask the provider.": _(
        "This SMS line is not allowed to send links. Contact the provider."
    ),
    "It did not reach the telephone.": _("The message did not reach the phone."),
    "The person takes no SMS from this line.": _("The recipient has blocked SMS from this line."),
    "It was stopped on its way.": _("The message was stopped before delivery."),
}


def display_text(stored: str) -> str:
    """A job name or an error in the active language. One that has no label is shown as it is stored."""
    label = JOB_LABELS.get(stored) or ERROR_LABELS.get(stored)
    return str(label) if label else gettext(stored)

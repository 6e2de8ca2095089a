"""What the sign-in pages write to people, as mail or SMS through the outbox. What holds a code is secret there."""

import datetime as dt
import uuid

from django.conf import settings
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.verified_addresses import message_address, proved_addresses
from accounts.notifications.message_kinds import CODE, NOTICE
from persian.digits import localised
from post.services import send_letter

SUBJECTS = {
    "code": gettext_lazy("Your one-time code"),
    "unknown_account": gettext_lazy("There is no account with this email or mobile number"),
    "account_already_exists": gettext_lazy("You already have an account"),
    "notice": gettext_lazy("Your account was updated"),
}
PURPOSES = {
    "sign_in": gettext_lazy("Sign-in code"),
    "confirm": gettext_lazy("Contact confirmation code"),
    "reset": gettext_lazy("Password reset code"),
}


def write(kind, recipient, **context):
    """One message of this kind to an e-mail address or a mobile number."""
    send_letter(
        recipient,
        f"accounts/email/{kind}",
        addresses() | context,
        subject=SUBJECTS[kind],
        key=f"account/{uuid.uuid4()}",
        kind=CODE if kind == "code" else NOTICE,
        at_once=True,  # whoever is written to stands at a door
        secret_until=timezone.now() + dt.timedelta(seconds=settings.CODE_LIFETIME) if kind == "code" else None,
        code=context["code"] if kind == "code" else "",
    )


def write_code(recipient, code, purpose):
    """A one-time code. On the telephone it stands in Latin digits, which is what the keyboard offers to fill in."""
    shown = localised(code) if "@" in recipient else code
    minutes = settings.CODE_LIFETIME // 60
    write("code", recipient, code=shown, purpose=PURPOSES[purpose], minutes=localised(minutes))


def notify(user, text):
    """Tell the owner of an account what happened to it, in their language; ``text`` is a lazy sentence."""
    if proved := proved_addresses(user):
        with translation.override(user.language):
            write("notice", message_address(user, proved), text=str(text))


def addresses():
    """Links are made from SITE_URL, never from the request: who asks must not choose where they lead."""
    return {
        "site": settings.SITE_URL.rpartition("/")[2],
        "sign_in_url": settings.SITE_URL + reverse("account_login"),
        "sign_up_url": settings.SITE_URL + reverse("account_signup"),
        "reset_url": settings.SITE_URL + reverse("account_reset_password"),
    }


def notice_text(what):
    """What happened to an account, in one sentence; None for what nobody needs to be told."""
    return {
        "account/email/password_changed": _("Your password was changed."),
        "account/email/password_set": _("A password was set."),
        "account/email/password_reset": _("Your password was reset."),
        "account/email/email_changed": _("Your email address was changed."),
        "mfa/email/totp_activated": _("An authenticator app was set up."),
        "mfa/email/totp_deactivated": _("The authenticator app was removed."),
        "mfa/email/webauthn_added": _("A passkey was added."),
        "mfa/email/webauthn_removed": _("A passkey was removed."),
        "mfa/email/recovery_codes_generated": _("New recovery codes were generated. The old ones are no longer valid."),
    }.get(what)

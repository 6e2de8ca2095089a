"""What the sign-in pages say when they refuse, and after an act: the same to known and unknown people."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

WRONG = gettext_lazy("Incorrect sign-in name or password. Check both and try again. Capital letters matter.")
TAKEN = gettext_lazy("This email or mobile number cannot be used. Choose another one.")
EXPIRED = gettext_lazy(
    "This code is no longer valid. A code lasts ten minutes, works once and allows three attempts. Request a new one."
)
REFUSALS = {
    "account_inactive": WRONG,
    "email_password_mismatch": WRONG,
    "phone_password_mismatch": WRONG,
    "username_password_mismatch": WRONG,
    "invalid_login": WRONG,
    "incorrect_code": gettext_lazy("Incorrect code. Check it and try again."),
    "incorrect_password": gettext_lazy("Incorrect password."),
    "enter_current_password": gettext_lazy("Your current password is incorrect."),
    "email_taken": TAKEN,
    "phone_taken": TAKEN,
    "duplicate_email": gettext_lazy("This is already your email or mobile number."),
    "same_as_current": gettext_lazy("This is already your email or mobile number."),
    "max_email_addresses": gettext_lazy("A new address is awaiting confirmation. Confirm or discard it first."),
}


def message(template, context):
    """Our words for one of allauth's messages; None: it is not said."""
    return {
        "account/messages/email_confirmed.txt": _("Your email address is confirmed."),
        "account/messages/email_deleted.txt": _("The new address was discarded."),
        "account/messages/email_confirmation_failed.txt": _(
            "This email or mobile number cannot be used. Choose another one."
        ),
        "account/messages/phone_verified.txt": _("Your mobile number is confirmed."),
        "account/messages/password_changed.txt": _(
            "Your password was changed, and you have been signed out on all other devices."
        ),
        "account/messages/password_set.txt": _("Your password was set."),
        "account/messages/process_expired.txt": str(EXPIRED),
        "account/messages/logged_out.txt": _("You have signed out."),
        "mfa/messages/totp_activated.txt": _("The authenticator app is set up."),
        "mfa/messages/totp_deactivated.txt": _("The authenticator app was removed."),
        "mfa/messages/webauthn_added.txt": _("The passkey was added."),
        "mfa/messages/webauthn_removed.txt": _("The passkey was removed."),
        "mfa/messages/recovery_codes_generated.txt": _("New recovery codes were generated. Keep them in a safe place."),
        "usersessions/messages/sessions_logged_out.txt": _("You have been signed out on all other devices."),
    }.get(template)

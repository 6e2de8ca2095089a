"""Steps between the right password and the open door, where allauth's own do not fit people without e-mail."""

from allauth.account.stages import EmailVerificationStage, PhoneVerificationStage

from post.outcome import can_reach


def is_skipped(address: str | None, other: str | None) -> bool:
    """Whether only the other address can get a code. Its own stage asks for that code."""
    return not can_reach(address) and can_reach(other)


class MailStage(EmailVerificationStage):
    """As allauth's, save that nobody is held up for an e-mail address who came, confirmed, by mobile number."""

    def handle(self):
        user = self.login.user
        if user is not None and is_skipped(user.email, user.mobile):
            return None, True
        if user is not None and user.is_mobile_verified and not self.login.email:
            return None, True
        return super().handle()


class MobileStage(PhoneVerificationStage):
    """As allauth's, save that nobody is held up for a mobile number that staff typed beside a proved e-mail address."""

    def handle(self):
        user = self.login.user
        if user is not None and is_skipped(user.mobile, user.email):
            return None, True
        if user is not None and not user.is_mobile_verified and user.emailaddress_set.filter(verified=True).exists():
            return None, True
        return super().handle()

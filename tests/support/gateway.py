"""The gateway for SMS in the tests: takes every one and says nothing."""


class SilentSms:
    def send(self, *, to, body, message_id):
        """It left."""

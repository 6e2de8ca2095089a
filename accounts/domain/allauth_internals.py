"""The only module that imports from django-allauth's ``internal`` packages.

The public rate limit API cannot count for other apps, try without consuming, or say how long a client must wait; and
nothing public tells whose password a reset code belongs to. ``tests/accounts/test_allauth_internals.py`` fails when
one of these changes.
"""

from allauth.account.internal.flows.password_reset_by_code import PasswordResetVerificationProcess
from allauth.core.internal import ratelimit

__all__ = ["PasswordResetVerificationProcess", "ratelimit"]

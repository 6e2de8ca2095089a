"""What happens to an account: opened, given and losing roles, its second factor taken away."""

from allauth.mfa.models import Authenticator
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain import roles
from accounts.domain.access import follow_roles
from accounts.domain.lookups import shared_lookup
from accounts.domain.verified_addresses import proved_addresses
from accounts.models import canonical
from accounts.notifications.letters import notify
from accounts.services.proof import settle_addresses
from accounts.services.sessions import end_sessions
from filing.services import record_change


def open_account(*, identifier, full_name, password=None, is_proved=True):
    """A new user with this e-mail address or mobile number, which the caller has already seen confirmed.

    ``is_proved=False``: nobody has; the person proves it by an invitation or by a code.

    Without a password the person signs in by a code, and may set one later. Raises ValidationError when the identifier
    is not valid or has an account: the caller asks ``User.objects.find()`` first.
    """
    if get_user_model().objects.find(identifier) is not None:
        raise ValidationError(_("An account with this email or mobile number already exists."), code="taken")
    return get_user_model().objects.create_user(
        full_name=full_name, password=password, is_proved=is_proved, **canonical(identifier)
    )


@shared_lookup
def confirmed_addresses(user):
    """The e-mail addresses and the mobile number that this person has proved to be theirs; of a stranger none.

    One query for who is signed in.
    """
    return proved_addresses(user) if user.is_authenticated else set()


@transaction.atomic
def vouch_for(user):
    """The addresses of the row count as confirmed: who keeps the list of users says that they are this person's."""
    before = proved_addresses(user)
    user.emailaddress_set.exclude(email=user.email or "").delete()
    if user.email:
        user.emailaddress_set.update_or_create(email=user.email, defaults={"verified": True, "primary": True})
    user.is_mobile_verified = user.mobile is not None
    user.save(update_fields=["is_mobile_verified"])
    settle_addresses(user, before)


def describe_oneself(*, user, full_name, language):
    """A person's own name and the language in which they are written to. Only these two: other columns may have moved.

    Nothing goes into the book: it names people by number, so that a name can be taken out again.
    """
    former_name = user.full_name
    user.full_name, user.language = full_name, language
    user.add_former_name(former_name)
    user.full_clean(exclude=["password"])
    user.save(update_fields=["full_name", "former_names", "sort_text", "language"])


FACTORS_GONE = gettext_lazy(
    "An administrator removed two-factor authentication from your account. You can now sign in without it."
)


@transaction.atomic
def remove_second_factors(*, user, by):
    """For somebody who lost telephone and codes: all of them go, all sessions end. Gives how many there were."""
    count = Authenticator.objects.filter(user=user).count()
    if count:
        Authenticator.objects.filter(user=user).delete()
        end_sessions(user)
        record_change(user, by=by, old="second factor", new="no second factor")
        notify(user, FACTORS_GONE)
    return count


ROLE_TAKEN = "role taken"


@transaction.atomic
def give_role(*, user, role, by, why=""):
    """The user is of this group from now on. Whether it is new; the book of changes has its line then."""
    group = Group.objects.get_or_create(name=role)[0]
    if user.groups.filter(pk=group.pk).exists():
        return False
    user.groups.add(group)
    record_change(user, by=by, old="", new=role, why=why)
    if role != roles.FIRM_REPRESENTATIVE:
        follow_roles(user)
    return True

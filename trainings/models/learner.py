"""A person who takes courses: known by an e-mail address or mobile number, by their firm, or only by name."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.models import canonical_email, canonical_mobile
from accounts.services import confirmed_addresses
from core.db.constraints import always, once
from members.models import Firm
from persian.fields import EmailField, MobileField, NormalisedCharField, SortKeyField, optional_link
from post.outcome import best_address

REMOVED = "@removed.invalid"


def removed_address(pk):
    """What stands in the place of a removed learner's address: nobody can receive or register it."""
    return f"removed-learner-{pk}{REMOVED}"


class LearnerQuerySet(models.QuerySet):
    def visible_to(self, user):
        """Those who run courses see everybody, a firm those it sent, a person themselves."""
        if user.has_perm("trainings.view_learner"):
            return self
        if not user.is_authenticated:
            return self.none()
        return self.filter(Q(user=user) | Q(added_by_firm__in=Firm.objects.of(user)))

    def of(self, user):
        """The rows of a signed-in person: tied to the account, or to one of its confirmed addresses."""
        if not user.is_authenticated:
            return self.none()
        addresses = confirmed_addresses(user)
        # Each by its own index: for one condition of all three SQLite reads every learner.
        ways = (Q(user=user), Q(email__in=addresses), Q(mobile__in=addresses))
        tied, *others = (Learner.objects.filter(way).order_by().values("pk") for way in ways)
        return self.filter(Q(user=user) | Q(user=None), pk__in=tied.union(*others).order_by())


class Learner(models.Model):
    """Never public. ``wants_letters``: a person may stop reminders; what concerns a place is told all the same.

    ``wants_jobs``: a consent of its own, off until the person says yes.
    """

    full_name = NormalisedCharField(_("full name"), max_length=120)
    email = EmailField(_("email address"), unique=True, null=True, blank=True)
    mobile = MobileField(_("mobile number"), max_length=16, unique=True, null=True, blank=True)
    user = models.OneToOneField(
        settings.AUTH_USER_MODEL,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="learner",
        verbose_name=_("account"),
    )
    added_by_firm = optional_link(Firm, _("sent by firm"), related_name="learners")
    language = models.CharField(
        _("message language"), max_length=2, choices=[("fa", _("Persian")), ("en", _("English"))], default="fa"
    )
    wants_letters = models.BooleanField(_("wants reminders"), default=True)
    wants_jobs = models.BooleanField(_("wants job alerts"), default=False, db_default=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    created_at = models.DateTimeField(_("created at"), default=timezone.now, editable=False)
    sort_text = SortKeyField(source="full_name")

    objects = LearnerQuerySet.as_manager()

    class Meta:
        verbose_name = _("learner")
        verbose_name_plural = _("learners")
        ordering = ["sort_text", "pk"]
        constraints = [
            always(~Q(email="") & ~Q(mobile=""), "learner_address_null_not_empty"),
            once(
                ["added_by_firm", "full_name"],
                "learner_once_a_firm_by_name",
                _("The firm has already sent someone with this name and no contact details."),
                condition=Q(email__isnull=True, mobile__isnull=True, user__isnull=True),
            ),
        ]

    def __str__(self):
        return self.full_name

    @property
    def key(self):
        """How the book names a learner: by number, never by name."""
        return str(self.pk)

    @property
    def address(self):
        """Where messages go; empty for somebody who has no address or was removed."""
        return best_address(self.addresses)

    @property
    def addresses(self):
        """The email address first. A row without addresses of its own uses the verified ones of its account."""
        own = [address for address in (self.email, self.mobile) if address]
        if own or not self.user_id:
            return [] if self.is_removed else own
        verified = confirmed_addresses(self.user)
        return [address for address in (self.user.email, self.user.mobile) if address in verified]

    @property
    def is_removed(self):
        """Whether the person's data was replaced by a number."""
        return self.email == removed_address(self.pk)

    def clean(self):
        self.email = canonical_email(self.email)
        self.mobile = canonical_mobile(self.mobile)

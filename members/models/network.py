"""Networks of firms: business networks, and the inclusive network that is to lead the cluster."""

from django.core.validators import MaxValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.db.constraints import always, once
from core.db.periods import has_ended, in_force
from council.models.cluster import in_language
from members.models.firm import Firm
from persian.fields import NormalisedCharField, NormalisedTextField, SortKeyField, optional_link
from persian.jalali import today

FEWEST_FIRMS = 2  # in a joint action
MOST_RIALS = 10**15


class NetworkQuerySet(models.QuerySet):
    def in_force(self, day):
        """Founded by that day, and not dissolved on or before it."""
        return self.filter(in_force(day, start="founded_on", end="dissolved_on", end_included=False))

    def visible_to(self, user):
        """Networks are public; which firms they show is the firms' consent."""
        return self


class Network(models.Model):
    class Kind(models.TextChoices):
        BUSINESS = "business", _("business network")
        INCLUSIVE = "inclusive", _("umbrella network")

    class LegalForm(models.TextChoices):
        AGREEMENT = "agreement", _("cooperation agreement")
        CONSORTIUM = "consortium", _("consortium")
        COMPANY = "company", _("company")
        COOPERATIVE = "cooperative", _("cooperative")
        ASSOCIATION = "association", _("association")

    key = models.SlugField(_("key"), max_length=60, unique=True)
    kind = models.CharField(_("type"), max_length=9, choices=Kind.choices)
    name = NormalisedCharField(_("name"), max_length=160)
    name_en = NormalisedCharField(_("name in English"), max_length=160, blank=True)
    legal_form = models.CharField(_("legal form"), max_length=12, choices=LegalForm.choices)
    purpose = NormalisedTextField(pgettext_lazy("members", "purpose"), max_length=1000, blank=True)
    purpose_en = NormalisedTextField(pgettext_lazy("members", "purpose in English"), max_length=1000, blank=True)
    founded_on = models.DateField(_("founded on"), null=True, blank=True)
    dissolved_on = models.DateField(_("dissolved on"), null=True, blank=True)
    part_of = optional_link(
        "self", _("part of the umbrella network"), limit_choices_to={"kind": "inclusive"}, related_name="networks"
    )
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)
    sort_text = SortKeyField(source="name")

    objects = NetworkQuerySet.as_manager()

    class Meta:
        verbose_name = _("network")
        verbose_name_plural = _("networks")
        ordering = ["kind", "sort_text", "pk"]
        constraints = [
            always(
                Q(kind="business") | Q(part_of__isnull=True),
                "network_inclusive_is_part_of_none",
                _("Only a business network can be part of the umbrella network."),
            ),
            always(
                Q(dissolved_on__isnull=True) | Q(founded_on__isnull=True) | Q(dissolved_on__gte=F("founded_on")),
                "network_founded_before_dissolved",
                _("The dissolution date cannot be before the founding date."),
            ),
        ]

    def __str__(self):
        return in_language(self.name, self.name_en)

    @property
    def is_dissolved(self):
        return has_ended(today(), self.dissolved_on, end_included=False)


class NetworkMemberQuerySet(models.QuerySet):
    def in_force(self, day):
        """Memberships of that day in networks that existed then. ``left_on`` is the last day of a membership."""
        return self.filter(
            in_force(day, start="joined_on", end="left_on"),
            in_force(day, start="network__founded_on", end="network__dissolved_on", end_included=False),
        )


class NetworkMember(models.Model):
    """A firm in a network, from when to when."""

    network = models.ForeignKey(Network, on_delete=models.CASCADE, related_name="members", verbose_name=_("network"))
    firm = models.ForeignKey(Firm, on_delete=models.PROTECT, related_name="networks", verbose_name=_("firm"))
    joined_on = models.DateField(_("joined on"))
    left_on = models.DateField(_("left on"), null=True, blank=True)

    objects = NetworkMemberQuerySet.as_manager()

    class Meta:
        verbose_name = _("network member")
        verbose_name_plural = _("network members")
        ordering = ["joined_on", "pk"]
        constraints = [
            once(
                ["network", "firm"],
                "networkmember_once_at_a_time",
                _("This firm is already a member of the network."),
                condition=Q(left_on__isnull=True),
            ),
            always(
                Q(left_on__isnull=True) | Q(left_on__gte=F("joined_on")),
                "networkmember_joined_before_left",
                _("The leaving date cannot be before the joining date."),
            ),
        ]

    def __str__(self):
        return str(self.firm)


class JointAction(models.Model):
    """Something that firms did together, in a network or outside one. Its firms and amount are not published."""

    network = optional_link(Network, _("network"), on_delete=models.CASCADE, related_name="actions")
    firms = models.ManyToManyField(Firm, blank=True, related_name="joint_actions", verbose_name=_("firms"))
    amount = models.PositiveBigIntegerField(
        _("amount (rials)"), null=True, blank=True, validators=[MaxValueValidator(MOST_RIALS)]
    )
    done_on = models.DateField(_("date"))
    title = NormalisedCharField(_("title"), max_length=200)
    title_en = NormalisedCharField(_("title in English"), max_length=200, blank=True)
    result = NormalisedTextField(_("result"), max_length=1000, blank=True)
    is_sample = models.BooleanField(_("sample"), default=False, db_default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, db_default=0, editable=False)

    class Meta:
        verbose_name = _("joint action")
        verbose_name_plural = _("joint actions")
        ordering = ["-done_on", "-pk"]

    def __str__(self):
        return in_language(self.title, self.title_en)

    @property
    def key(self):
        return str(self.pk)

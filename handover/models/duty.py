"""What passes from those who run the cluster to the network, duty by duty, and who takes it there."""

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from core.db import periods
from core.db.constraints import always, once
from council.models import Institution, Seat
from council.models.cluster import in_language
from members.models import Network
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link, required_link, user_link


class NetworkOfficerQuerySet(models.QuerySet):
    def in_force(self, day):
        """Offices held on ``day``: both ends count."""
        return self.filter(periods.in_force(day))

    def visible_to(self, user):
        """Who acts for a network is known to the desk and to the person."""
        if user.has_perm("handover.view_networkofficer"):
            return self
        return self.filter(user=user.pk) if user.is_authenticated else self.none()


class NetworkOfficer(models.Model):
    """A person who acts for a network here: takes over duties in its name."""

    class Role(models.TextChoices):
        SECRETARY = "secretary", _("network secretary")
        CHAIR = "chair", _("chair of the network’s board")
        BOARD = "board", _("member of the network’s board")

    network = models.ForeignKey(Network, on_delete=models.PROTECT, related_name="officers", verbose_name=_("network"))
    user = user_link(_("user"), related_name="network_offices")
    role = models.CharField(_("role"), max_length=9, choices=Role.choices, default=Role.SECRETARY)
    valid_from = models.DateField(_("start date"))
    valid_to = models.DateField(_("end date"), null=True, blank=True)

    objects = NetworkOfficerQuerySet.as_manager()

    class Meta:
        verbose_name = _("network officer")
        verbose_name_plural = _("network officers")
        ordering = ["network", "-valid_from", "pk"]
        constraints = [
            once(
                ["network", "user"],
                "networkofficer_once_at_a_time",
                _("This person already represents the network."),
                condition=Q(valid_to__isnull=True),
            ),
            always(
                Q(valid_to__isnull=True) | Q(valid_to__gte=F("valid_from")),
                "networkofficer_from_before_to",
                _("The end date cannot be before the start date."),
            ),
        ]

    def __str__(self):
        return f"{self.user} · {self.get_role_display()}"

    @property
    def key(self):
        return f"{self.network.key}/{self.user_id}"


class DutyQuerySet(models.QuerySet):
    def visible_to(self, user):
        """What is handed over, and how far it is, is public."""
        return self

    def of_receiver(self, user, day):
        """Those that come to a network for which this person acts on a day."""
        return self.filter(receiver__in=NetworkOfficer.objects.in_force(day).filter(user=user).values("network"))


class Duty(models.Model):
    """One duty on its way: planned, then done together («shadowing»), handed over, and accepted by the receiver."""

    class State(models.TextChoices):
        PLANNED = "planned", _("planned")
        SHADOWING = "shadowing", _("done jointly")
        TRANSFERRED = "transferred", _("handed over, awaiting acceptance")
        ACCEPTED = "accepted", _("accepted")

    TRANSITIONS = {
        State.PLANNED: {State.SHADOWING},
        State.SHADOWING: {State.TRANSFERRED},
        State.TRANSFERRED: {State.ACCEPTED, State.SHADOWING},
        State.ACCEPTED: {State.SHADOWING},
    }

    number = models.PositiveSmallIntegerField(_("number"), unique=True)
    title = NormalisedCharField(_("task"), max_length=200)
    title_en = NormalisedCharField(_("task in English"), max_length=200, blank=True)
    holder = optional_link(Institution, _("current owner (institution)"), related_name="duties")
    holder_seat = optional_link(Seat, _("current owner (seat)"), related_name="duties")
    receiver = required_link(Network, _("receiving network"), related_name="duties")
    due_on = models.DateField(_("handover deadline"))
    state = models.CharField(_("status"), max_length=11, choices=State.choices, default=State.PLANNED, editable=False)
    shadowing_on = models.DateField(_("done jointly since"), null=True, blank=True, editable=False)
    transferred_on = models.DateField(_("handed over on"), null=True, blank=True, editable=False)
    transferred_by = user_link(null=True, editable=False)
    accepted_on = models.DateField(_("accepted on"), null=True, blank=True, editable=False)
    accepted_by = user_link(null=True, editable=False)
    returned_because = NormalisedTextField(_("reason for return"), max_length=1000, blank=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = DutyQuerySet.as_manager()

    class Meta:
        verbose_name = _("handover task")
        verbose_name_plural = _("handover tasks")
        ordering = ["number"]
        permissions = [("transfer_duty", _("Can hand over tasks to a network"))]
        constraints = [
            always(
                Q(holder__isnull=False, holder_seat__isnull=True) | Q(holder__isnull=True, holder_seat__isnull=False),
                "duty_of_one_holder",
                _("Choose the task’s current owner: either an institution or a seat."),
            ),
            always(
                Q(state="planned", shadowing_on__isnull=True) | (~Q(state="planned") & Q(shadowing_on__isnull=False)),
                "duty_shadowed_has_day",
            ),
            always(
                Q(state__in=["planned", "shadowing"], transferred_on__isnull=True, transferred_by__isnull=True)
                | Q(state__in=["transferred", "accepted"], transferred_on__isnull=False, transferred_by__isnull=False),
                "duty_transferred_has_day_and_giver",
            ),
            always(
                Q(state="accepted", accepted_on__isnull=False, accepted_by__isnull=False)
                | (~Q(state="accepted") & Q(accepted_on__isnull=True, accepted_by__isnull=True)),
                "duty_accepted_has_day_and_receiver",
            ),
            always(
                Q(accepted_by__isnull=True) | ~Q(accepted_by=F("transferred_by")),
                "duty_not_accepted_by_its_giver",
                _("You handed over this task, so someone else in the network must accept it."),
            ),
        ]

    def __str__(self):
        return in_language(self.title, self.title_en)

    def clean(self):
        if bool(self.holder_id) == bool(self.holder_seat_id):
            raise ValidationError(_("Choose the task’s current owner: either an institution or a seat."))

    @property
    def key(self):
        return str(self.number)

    @property
    def giver(self):
        """Who holds it until it is accepted."""
        return self.holder or self.holder_seat

    @property
    def giver_name(self):
        """The institution, or the role of the seat: who sits on it may change before the duty passes on."""
        return str(self.holder) if self.holder_id else self.holder_seat.get_role_display()

    @property
    def owner_name(self):
        return str(self.receiver) if self.state == self.State.ACCEPTED else self.giver_name

    @property
    def is_open(self):
        """Whether its words may be edited: what was handed over stands as it was."""
        return self.state in (self.State.PLANNED, self.State.SHADOWING)

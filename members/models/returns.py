"""The yearly return: what firms tell about a programme year, shown to the public only as sums."""

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from simple_history.models import HistoricalRecords

from core.choice_lists import ChoiceList, ListField
from core.db.constraints import always, once
from council.models import ProgramYear
from members.domain.surveys import sales_bands
from members.models.firm import Firm
from members.models.membership import Channel
from persian.fields import user_link


class ReturnRoundQuerySet(models.QuerySet):
    def open(self):
        return self.filter(closed_on__isnull=True)


class ReturnRound(models.Model):
    """The call for the returns of one programme year.

    ``sums`` is updated by ``file_return()`` under this row's lock: for each set of sections and size, as
    ``FirmReturn.cell`` names it, the numbers of ``aggregates.MEASURES`` in their order. ``growth``: how many firms
    filed the year before too, and what they have more of ``aggregates.GROWING`` than then; empty for none. Both follow
    every single return and are never public: public pages read ``published``, a
    ``members.domain.surveys.snapshots.Snapshot``, with the year itself. ``sections`` holds by id the names and order of
    the sections as they were when returns were filed.

    ``verdict``: the counted answers of the members' verdict; show them only through
    ``members.domain.surveys.verdict.verdict_of()``.
    ``is_verdict_whole``: it was counted once, at closing. Releases before 0.5.0 counted batches and hid rare answers.
    ``sales_growth``: the same firms' change in percent, by amount, where it is public; None until both years closed.
    """

    year = models.OneToOneField(
        ProgramYear, on_delete=models.PROTECT, related_name="return_round", verbose_name=_("year")
    )
    opened_on = models.DateField(_("opened on"))
    due_on = models.DateField(_("due on"))
    closed_on = models.DateField(_("closed on"), null=True, blank=True)
    opened_by = user_link(_("opened by"), null=True)
    asked = models.PositiveIntegerField(_("active firms at closing"), null=True, blank=True, editable=False)
    sums = models.JSONField(default=dict, editable=False)
    sections = models.JSONField(default=dict, editable=False)
    growth = models.JSONField(default=list, editable=False)
    published = models.JSONField(default=dict, db_default={}, editable=False)
    verdict = models.JSONField(default=dict, db_default={}, editable=False)
    is_verdict_whole = models.BooleanField(default=False, db_default=False, editable=False)
    warned_on = models.DateField(null=True, editable=False)  # when staff were told that it will close by itself
    jobs_withdrawn_on = models.DateField(null=True, editable=False)  # see members.domain.surveys.withdrawn
    sales_withdrawn_on = models.DateField(null=True, editable=False)
    sales_growth = models.JSONField(null=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = ReturnRoundQuerySet.as_manager()

    class Meta:
        verbose_name = _("annual survey")
        verbose_name_plural = _("annual surveys")
        ordering = ["-year__year"]
        permissions = [("open_returnround", _("Can open and close an annual survey"))]
        constraints = [
            always(
                Q(due_on__gte=F("opened_on")),
                "returnround_due_after_opening",
                _("The deadline must be after the opening date."),
            )
        ]

    def __str__(self):
        return str(self.year)

    @property
    def key(self):
        return str(self.year.year)

    @property
    def is_open(self):
        return self.closed_on is None

    @property
    def has_published(self):
        return bool(self.published.get("number") or self.verdict)

    @property
    def response_count(self):
        return sum(firms for firms, *_amounts in self.sums.values())

    def clean(self):
        """A round is opened for days to come."""
        if self.opened_on and self.due_on and self.due_on < self.opened_on:
            raise ValidationError({"due_on": _("The deadline must be after the opening date.")})


class FirmReturnQuerySet(models.QuerySet):
    def visible_to(self, user):
        """A single return is for staff who see firms and for the firm's own representatives; never public."""
        if user.has_perm("members.view_firmreturn"):
            return self
        return self.filter(firm__in=Firm.objects.of(user))

    def counted(self):
        """Returns of firms that were members in their year; one of an earlier year is kept and counts nowhere."""
        return self.filter(firm__active_since__lte=F("year__end"))


class FirmReturn(models.Model):
    """One firm's figures of one year: people at the year's end, money in whole rials."""

    class SalesBand(models.TextChoices):
        UNDER_1 = "under_1", _("under 1 billion rials")
        TO_10 = "1_to_10", _("1 to 10 billion rials")
        TO_50 = "10_to_50", _("10 to 50 billion rials")
        TO_200 = "50_to_200", _("50 to 200 billion rials")
        OVER_200 = "over_200", _("over 200 billion rials")

    SALES_BANDS = ChoiceList("sales_bands", SalesBand.choices, sales_bands.describe)

    BILLION = 10**9
    MOST_SALES = {key: upper for key, (_lower, upper) in sales_bands.BUILT_IN.items() if upper}

    firm = models.ForeignKey(Firm, on_delete=models.PROTECT, related_name="returns", verbose_name=_("firm"))
    year = models.ForeignKey(ProgramYear, on_delete=models.PROTECT, related_name="returns", verbose_name=_("year"))
    staff = models.PositiveIntegerField(_("people employed"))
    women = models.PositiveIntegerField(_("of whom women"))
    graduates = models.PositiveIntegerField(_("of whom graduates"))
    sales_band = ListField(_("annual sales"), choice_list=SALES_BANDS)
    exports = models.PositiveBigIntegerField(_("exports, in rials"), default=0)
    local_sales = models.PositiveBigIntegerField(_("sales within the province, in rials"), default=0)
    cell = models.CharField(default="", editable=False)  # sections and size when it was filed
    channel = models.CharField(
        _("how it was given"), max_length=9, choices=Channel.choices, blank=True, default="", db_default=""
    )  # empty unless staff entered it
    filed_by = user_link(null=True)
    filed_at = models.DateTimeField(pgettext_lazy("market", "reported at"), default=timezone.now, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = FirmReturnQuerySet.as_manager()
    history = HistoricalRecords()

    class Meta:
        verbose_name = _("survey response")
        verbose_name_plural = _("survey responses")
        ordering = ["-year__year", "firm"]
        constraints = [
            once(
                ["firm", "year"],
                "firmreturn_once_a_year",
                _("This firm has already responded to the survey for this year."),
            ),
            always(
                Q(women__lte=F("staff")),
                "firmreturn_women_within_staff",
                _("The number of women cannot exceed the number of people employed."),
            ),
            always(
                Q(graduates__lte=F("staff")),
                "firmreturn_graduates_within_staff",
                _("The number of graduates cannot exceed the number of people employed."),
            ),
        ]

    def __str__(self):
        return f"{self.firm} {self.year}"

    def clean(self):
        """Each part at most as large as the whole; said at the field of the part, where the mistake is seen."""
        problems = {}
        if None not in (self.staff, self.women) and self.women > self.staff:
            problems["women"] = _("The number of women cannot exceed the number of people employed.")
        if None not in (self.staff, self.graduates) and self.graduates > self.staff:
            problems["graduates"] = _("The number of graduates cannot exceed the number of people employed.")
        most = sales_bands.limits_of(self.sales_band)[1]
        if most and (self.exports or 0) + (self.local_sales or 0) > most:
            problems["sales_band"] = _("Exports and sales within the province add up to more than total sales.")
        if problems:
            raise ValidationError(problems)

    @property
    def key(self):
        return f"{self.firm.tracking_code}/{self.year.year}"


class PublishedReturn(models.Model):
    """A firm's answers as the public sums count them, from snapshot ``first`` until a correction replaces them."""

    round = models.ForeignKey(ReturnRound, on_delete=models.CASCADE, related_name="published_returns")
    firm = models.ForeignKey(Firm, on_delete=models.CASCADE, related_name="+")
    cell = models.CharField()
    amounts = models.JSONField()
    first = models.PositiveIntegerField()
    until = models.PositiveIntegerField(null=True)

    class Meta:
        verbose_name = _("published survey responses")
        verbose_name_plural = _("published survey responses")
        default_permissions = ()
        constraints = [once(["round", "firm"], "publishedreturn_one_current", condition=Q(until__isnull=True))]

    def __str__(self):
        return f"{self.round_id}/{self.firm_id}/{self.first}"


class VerdictBallot(models.Model):
    """A firm's part in the members' verdict while a survey is open. It has no admin, history or audit entries.

    ``pending``: its answers by question. ``counted``: the questions that a release before 0.5.0 already counted.
    """

    round = models.ForeignKey(ReturnRound, on_delete=models.CASCADE, related_name="ballots")
    firm = models.ForeignKey(Firm, on_delete=models.CASCADE, related_name="+")
    pending = models.JSONField(default=dict)
    counted = models.JSONField(default=list)

    class Meta:
        verbose_name = _("members’ verdict")
        verbose_name_plural = _("members’ verdict")
        default_permissions = ()
        constraints = [once(["round", "firm"], "verdictballot_once")]

    def __str__(self):
        return f"{self.round_id}/{self.firm_id}"

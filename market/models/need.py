"""What a buyer needs, and what firms offer: an answer is sealed, until the deadline its firm alone reads it."""

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.db.constraints import always, once
from council.models import Institution, InstitutionAgent, Section
from council.models.cluster import in_language
from filing.models import StoredFile
from market.models.case import ProcurementCase
from members.models import Capability, Firm
from persian.fields import (
    CodeField,
    NormalisedCharField,
    NormalisedTextField,
    WebsiteField,
    optional_link,
    required_link,
    user_link,
)
from persian.pairs import shown

POST, READ = "market.post_need", "market.view_need"
WHOLE = 100  # percent
SETAD = "https://setadiran.ir/"  # the state procurement system


class NeedQuerySet(models.QuerySet):
    def visible_to(self, user):
        """What was once open is public for good; before that a need is its buyer's and theirs who post for buyers."""
        if user.has_perm(READ):
            return self
        public = Q(opened_at__isnull=False)
        if not user.is_authenticated:
            return self.filter(public)
        return self.filter(public | Q(institution__in=InstitutionAgent.objects.institutions_of(user)))

    def run_by(self, user):
        """The needs that this person may write: those of the buyers they act for; all for who posts on behalf."""
        if user.has_perm(POST):
            return self
        return self.filter(institution__in=InstitutionAgent.objects.institutions_of(user))

    def open_at(self, now):
        """Needs that can be answered at this moment, whether or not the clock has come by."""
        return self.filter(state=Need.State.OPEN, deadline__gt=now)

    def past(self, now):
        """Open needs whose deadline is over and that the clock has not met yet."""
        return self.filter(state=Need.State.OPEN, deadline__lte=now)

    def unsealed(self, now):
        """Needs whose answers may be read: the deadline was reached. One that was withdrawn before stays sealed."""
        reached = Q(state=Need.State.OPEN, deadline__lte=now)
        return self.filter(reached | Q(state__in=[Need.State.CLOSED, Need.State.DECIDED]))

    def without_outcome(self, now):
        """Needs past their deadline of which nobody has said what came of them."""
        return self.filter(Q(state=Need.State.CLOSED) | Q(state=Need.State.OPEN, deadline__lte=now))


class Need(models.Model):
    """A buyer's call, or a state purchase that somebody tells the firms of.

    ``told_up_to``: the last firm whose letter is written; ``told_at``: when all of them were.
    """

    class State(models.TextChoices):
        DRAFT = "draft", _("draft")
        OPEN = "open", _("open for bids")
        CLOSED = "closed", pgettext_lazy("a need", "closed")
        DECIDED = "decided", pgettext_lazy("a need", "decided")
        WITHDRAWN = "withdrawn", _("withdrawn")

    class Outcome(models.TextChoices):
        LOCAL = "local", _("bought from a member firm")
        OUTSIDE = "outside", _("bought elsewhere")
        CANCELLED = "cancelled", pgettext_lazy("a need", "not bought")
        UNKNOWN = "unknown", _("unknown")

    class Band(models.TextChoices):
        UNSAID = "unsaid", pgettext_lazy("market", "not stated")
        UP_TO_1 = "up_to_1", _("up to 1 billion rials")
        UP_TO_5 = "up_to_5", _("1 to 5 billion rials")
        UP_TO_20 = "up_to_20", _("5 to 20 billion rials")
        UP_TO_100 = "up_to_100", _("20 to 100 billion rials")
        OVER_100 = "over_100", _("over 100 billion rials")

    TRANSITIONS = {
        State.DRAFT: {State.OPEN, State.WITHDRAWN},
        State.OPEN: {State.CLOSED, State.WITHDRAWN},
        State.CLOSED: {State.DECIDED},
        State.DECIDED: set(),
        State.WITHDRAWN: set(),
    }  # the ways back are in market.services.need_reopening

    number = models.PositiveIntegerField(_("number"), unique=True, editable=False)
    institution = required_link(Institution, _("buyer"), related_name="needs")
    posted_by = user_link(_("posted by"), editable=False)
    title = NormalisedCharField(_("title"), max_length=160)
    title_en = NormalisedCharField(_("title in English"), max_length=160, blank=True)
    text = NormalisedTextField(_("requirements"), max_length=4000)
    text_en = NormalisedTextField(_("requirements in English"), max_length=4000, blank=True)
    capabilities = models.ManyToManyField(Capability, related_name="needs", verbose_name=_("required capabilities"))
    sections = models.ManyToManyField(Section, blank=True, related_name="needs", verbose_name=_("sectors"))
    band = models.CharField(_("amount"), max_length=9, choices=Band.choices, default=Band.UNSAID)
    city = NormalisedCharField(_("delivery city"), max_length=60, blank=True)
    place = NormalisedCharField(_("delivery location"), max_length=200, blank=True)
    place_en = NormalisedCharField(_("delivery location in English"), max_length=200, blank=True, db_default="")
    contact = NormalisedTextField(_("contact for questions (visible to member firms only)"), max_length=300, blank=True)
    file = optional_link(StoredFile, _("attachment (public)"), related_name="+", editable=False)
    deadline = models.DateTimeField(_("bid deadline"), db_index=True)
    questions_until = models.DateField(_("deadline for questions"), null=True, blank=True)
    setad_number = CodeField(_("Setad request number"), max_length=40)
    buyer_name = NormalisedCharField(_("buyer"), max_length=160, blank=True, db_default="")
    notice_url = WebsiteField(_("link to the notice"), blank=True, db_default="")

    state = models.CharField(
        _("status"), max_length=9, choices=State.choices, default=State.DRAFT, editable=False, db_index=True
    )
    opened_at = models.DateTimeField(_("opened at"), null=True, blank=True, editable=False)
    told_up_to = models.PositiveBigIntegerField(default=0, editable=False)
    told_at = models.DateTimeField(null=True, blank=True, editable=False)
    outcome = models.CharField(
        pgettext_lazy("a need", "outcome"), max_length=9, choices=Outcome.choices, blank=True, editable=False
    )
    why = NormalisedTextField(_("reason"), max_length=1000, blank=True, editable=False)
    amount = models.PositiveBigIntegerField(_("purchase amount in rials"), null=True, blank=True, editable=False)
    supplier_place = NormalisedCharField(_("supplier’s location"), max_length=80, blank=True, editable=False)
    decided_on = models.DateField(_("decided on"), null=True, blank=True, editable=False, db_index=True)
    case = models.OneToOneField(
        ProcurementCase,
        null=True,
        on_delete=models.SET_NULL,
        related_name="need",
        editable=False,
        verbose_name=_("case"),
    )
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)
    created_at = models.DateTimeField(_("created at"), default=timezone.now, editable=False)
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)

    objects = NeedQuerySet.as_manager()
    delivery = None  # what the service that returned this row queued; not stored

    class Meta:
        verbose_name = _("buyer request")
        verbose_name_plural = _("buyer requests")
        ordering = ["-number"]
        permissions = [("post_need", _("Can post requests on behalf of buyers and record their outcome"))]
        indexes = [models.Index(fields=["state", "deadline"], name="need_state_deadline")]
        constraints = [
            always(
                ~Q(state__in=["open", "closed", "decided"]) | Q(opened_at__isnull=False), "need_public_since_a_moment"
            ),
            always(
                Q(state="decided", decided_on__isnull=False) & ~Q(outcome="") & ~Q(why="")
                | ~Q(state="decided") & Q(outcome="", decided_on__isnull=True),
                "need_decided_with_outcome_and_reason",
            ),
            always(~Q(state="withdrawn") | Q(opened_at__isnull=True) | ~Q(why=""), "need_withdrawn_with_reason"),
            always(Q(opened_at__isnull=True) | Q(deadline__gt=models.F("opened_at")), "need_deadline_after_opening"),
            once(
                ["setad_number"],
                "need_one_of_a_state_purchase",
                _("This purchase has already been announced."),
                condition=Q(setad_number__isnull=False) & ~Q(state="withdrawn"),
            ),
        ]

    def __str__(self):
        return in_language(self.title, self.title_en)

    def clean(self):
        if self.questions_until and self.deadline and self.questions_until > timezone.localdate(self.deadline):
            raise ValidationError(
                {"questions_until": _("The deadline for questions must be on or before the deadline for bids.")}
            )

    @property
    def key(self):
        return str(self.number)

    def get_state_display(self) -> str:
        """Only a tender's announcement can be withdrawn here, not the tender."""
        if self.is_state_purchase and self.state == self.State.WITHDRAWN:
            return str(_("announcement withdrawn"))
        return str(self.State(self.state).label)

    def get_outcome_display(self) -> str:
        """A tender's winner is known only by location, and need not be a member."""
        if self.is_state_purchase and self.outcome == self.Outcome.LOCAL:
            return str(_("bought in the province"))
        return str(self.Outcome(self.outcome).label) if self.outcome else ""

    shown_place = shown("place")
    shown_text = shown("text")

    @property
    def is_state_purchase(self):
        """Offers are made in the state procurement system; ``institution`` is announced by here."""
        return bool(self.setad_number)

    @property
    def notice_address(self):
        return self.notice_url or SETAD

    @property
    def buyer(self):
        """Who buys, in words: of a state purchase it may be none of the institutions."""
        return self.buyer_name or str(self.institution)

    @property
    def is_open(self):
        """Whether firms may answer at this moment."""
        return self.state == self.State.OPEN and self.deadline > timezone.now()

    @property
    def takes_questions(self):
        """Whether firms may ask at this moment. Of a state purchase the buyer is asked in Setad."""
        is_over = self.questions_until and self.questions_until < timezone.localdate()
        return self.is_open and not self.is_state_purchase and not is_over

    @property
    def is_correctable(self):
        """A tender follows its notice in Setad until its outcome is recorded."""
        return self.is_state_purchase and self.state in (self.State.OPEN, self.State.CLOSED)

    @property
    def is_unsealed(self):
        """Whether answers may be read now: the same question as ``unsealed`` of the queryset."""
        reached = self.state == self.State.OPEN and self.deadline <= timezone.now()
        return reached or self.state in (self.State.CLOSED, self.State.DECIDED)


class NeedAnswerQuerySet(models.QuerySet):
    def visible_to(self, user):
        """A firm's people read the answers behind which it stands; from the deadline on the buyer's agents do, and who
        posts for buyers. Who is asked to join an answer reads it as long as the need is open.

        Nobody else, whatever else they may: no rival, no supervisor, no administrator. What was withdrawn or never
        unsealed is read by its firm alone. Who stands on both sides of a need reads their own firm's offer only.
        """
        if not user.is_authenticated:
            return self.none()
        now, firms = timezone.now(), Firm.objects.of(user).values("pk")
        answers = NeedAnswer.objects.standing()
        rival_in = answers.behind(firms).values("need")
        bought = Need.objects.run_by(user)
        needs = bought.unsealed(now).exclude(pk__in=rival_in)
        members = Firm.objects.of(user).active().values("pk")
        asked = answers.filter(partners__firm__in=members, need__in=Need.objects.open_at(now).values("pk"))
        asked = asked.exclude(need__in=rival_in).exclude(need__in=bought.values("pk"))
        return self.filter(
            Q(pk__in=NeedAnswer.objects.behind(firms).values("pk"))
            | Q(pk__in=asked.values("pk"))
            | Q(need__in=needs.values("pk")) & ~Q(state=NeedAnswer.State.WITHDRAWN)
        )

    def behind(self, firms):
        """Answers of these firms, and those that one of them confirmed as a partner; a row may come twice."""
        return self.filter(Q(firm__in=firms) | Q(partners__firm__in=firms, partners__confirmed_at__isnull=False))

    def standing(self):
        """Answers that count: not withdrawn."""
        return self.exclude(state=NeedAnswer.State.WITHDRAWN)


class NeedAnswer(models.Model):
    """What a firm offers, alone or together. Its text, price and file never leave ``visible_to``, nor stand in book,
    letter or log.
    """

    class State(models.TextChoices):
        SUBMITTED = "submitted", pgettext_lazy("an answer", "submitted")
        WITHDRAWN = "withdrawn", _("withdrawn")
        CHOSEN = "chosen", _("chosen")
        NOT_CHOSEN = "not_chosen", _("not chosen")

    TRANSITIONS = {
        State.SUBMITTED: {State.WITHDRAWN, State.CHOSEN, State.NOT_CHOSEN},
        State.WITHDRAWN: {State.SUBMITTED},
        State.CHOSEN: set(),
        State.NOT_CHOSEN: set(),
    }

    need = required_link(Need, _("buyer request"), related_name="answers")
    firm = models.ForeignKey(Firm, on_delete=models.PROTECT, related_name="need_answers", verbose_name=_("firm"))
    text = NormalisedTextField(_("your bid"), max_length=4000)
    price = models.PositiveBigIntegerField(
        _("price in rials"), null=True, blank=True, validators=[MinValueValidator(1)]
    )
    file = optional_link(StoredFile, _("file"), related_name="+", editable=False)
    filed_by = user_link(_("reported by"), editable=False)
    filed_at = models.DateTimeField(pgettext_lazy("market", "reported at"), default=timezone.now, editable=False)
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)  # by the firm itself
    state = models.CharField(_("status"), max_length=10, choices=State.choices, default=State.SUBMITTED, editable=False)
    former_member = models.BooleanField(
        _("not a member when the outcome was recorded"), default=False, db_default=False, editable=False
    )
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = NeedAnswerQuerySet.as_manager()

    class Meta:
        verbose_name = _("bid")
        verbose_name_plural = _("bids")
        ordering = ["pk"]
        constraints = [
            once(["need", "firm"], "needanswer_one_of_a_firm"),
            once(["need"], "needanswer_one_chosen", condition=Q(state="chosen")),
            always(Q(price__isnull=True) | Q(price__gte=1), "needanswer_price_above_0"),
        ]

    def __str__(self):
        return f"{self.need_id}/{self.pk}"

    @property
    def key(self):
        """How the book names it: without the firm, which stays unknown while the answer is sealed."""
        return f"{self.need.number}/{self.pk}"

    @property
    def was_changed(self):
        """Whether the firm changed it, or took it back, after it came."""
        return self.row_version > 1

    @property
    def is_from_non_member(self):
        """Whether the firm has left or is suspended; once the request is decided, whether it was so then."""
        return self.firm.state != Firm.State.ACTIVE if self.state == self.State.SUBMITTED else self.former_member

    @property
    def own_share(self):
        """What is the firm's own beside its partners; only of answers that were read ``with_partners()``."""
        return WHOLE - sum(partner.share for partner in self.joined)

    def clean(self):
        if not self.text:
            raise ValidationError({"text": _("Describe your bid.")})


class NeedLetters(models.Model):
    """A firm's word that it wants to be written to about needs that match it. Without a row, or off: no letter."""

    firm = models.OneToOneField(Firm, on_delete=models.CASCADE, related_name="need_letters", verbose_name=_("firm"))
    is_on = models.BooleanField(_("receives request alerts"), default=False)
    changed_by = user_link(null=True, editable=False)
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)

    class Meta:
        verbose_name = _("firm’s request alert preference")
        verbose_name_plural = _("firms’ request alert preferences")

    def __str__(self):
        return str(self.firm_id)

    @property
    def key(self):
        return self.firm.tracking_code

"""What goes with an idea: the proposal to the council, the draft before it, the files beside it."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from accounts.models import ContactDraft
from core.db.constraints import always, once
from council.models import Decision
from filing.models import StoredFile
from ideas.models.idea import Idea
from ideas.models.score import IdeaScore
from members.models import Firm
from persian.fields import NormalisedTextField, required_link


class IdeaProposal(models.Model):
    """Ties an idea to the decision that is to adopt or to reject it; ``reason`` is what the submitter reads then."""

    class Act(models.TextChoices):
        ADOPT = "adopt", _("adopt")
        REJECT = "reject", _("decline")

    decision = required_link(Decision, _("decision"), related_name="idea_proposals")
    idea = models.ForeignKey(Idea, on_delete=models.PROTECT, related_name="proposals", verbose_name=_("idea"))
    act = models.CharField(_("action"), max_length=6, choices=Act.choices, default=Act.ADOPT)
    reason = NormalisedTextField(_("reason shown to the submitter"), max_length=2000, blank=True)

    class Meta:
        verbose_name = _("proposal about an idea")
        verbose_name_plural = _("proposals about ideas")
        ordering = ["pk"]
        constraints = [
            once(["decision", "idea"], "ideaproposal_once", _("This decision already includes the idea.")),
            always(
                ~Q(act="reject") | ~Q(reason=""),
                "ideaproposal_rejects_with_reason",
                _("Enter a reason. The submitter will see it."),
            ),
        ]

    def __str__(self):
        return f"{self.get_act_display()}: {self.idea}"


class IdeaDraft(ContactDraft):
    """``user``: the person who began it signed in, who alone opens it. ``firm``: a representative writes for it."""

    LINK_SALT = "ideas.draft"

    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.CASCADE, related_name="+"
    )
    firm = models.ForeignKey(Firm, null=True, blank=True, on_delete=models.CASCADE, related_name="+")
    idea = models.ForeignKey(Idea, null=True, blank=True, on_delete=models.CASCADE, related_name="drafts")

    class Meta(ContactDraft.Meta):
        verbose_name = _("draft idea")
        verbose_name_plural = _("draft ideas")

    @property
    def contact_name(self) -> str:
        """The submitter's name as typed so far. A firm's draft has none."""
        return "".join(self.payload.get("name", [])[:1])


class IdeaAttachmentQuerySet(models.QuerySet):
    def visible_to(self, user):
        """For those who work on the idea and the submitter's own account or firm; never public, also when adopted.

        What a firm submits is its own: who does not act for it any more opens nothing of it. An account's own draft
        shows what it holds.
        """
        if user.has_perm("ideas.screen_idea"):
            return self.filter(idea__isnull=False)
        if not user.is_authenticated:
            return self.none()
        firms = Firm.objects.of(user)
        allowed = Q(idea__user=user, idea__firm=None) | Q(idea__firm__in=firms)
        allowed |= Q(Q(draft__firm=None) | Q(draft__firm__in=firms), draft__user=user, idea=None)
        if user.has_perm("ideas.score_idea"):
            asked = IdeaScore.objects.filter(scorer=user, has_conflict=False).values("idea_id")
            declared = IdeaScore.objects.filter(scorer=user, has_conflict=True).values("idea_id")
            allowed |= Q(idea__in=asked) | (Q(idea__state=Idea.State.SHORTLISTED) & ~Q(idea__in=declared))
        return self.filter(allowed)


class IdeaAttachment(models.Model):
    """A file that says more: of a draft until it is sent, then of the idea. Never public."""

    idea = models.ForeignKey(Idea, null=True, blank=True, on_delete=models.CASCADE, related_name="attachments")
    draft = models.ForeignKey(IdeaDraft, null=True, blank=True, on_delete=models.SET_NULL, related_name="attachments")
    file = models.ForeignKey(StoredFile, on_delete=models.PROTECT, related_name="+", verbose_name=_("file"))

    objects = IdeaAttachmentQuerySet.as_manager()

    class Meta:
        verbose_name = _("idea attachment")
        verbose_name_plural = _("idea attachments")
        ordering = ["pk"]

    def __str__(self):
        return str(self.file)

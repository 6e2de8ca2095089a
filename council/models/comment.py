"""What members say about an agenda item before the vote."""

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from council.models.institution import Seat
from council.models.meeting import AgendaItem, Remark
from persian.fields import NormalisedTextField, optional_link, part_of, required_link
from persian.pairs import shown
from persian.private_numbers import mask_private_numbers


class CommentQuerySet(models.QuerySet["Comment"]):
    def visible_to(self, user: AnyUser) -> CommentQuerySet:
        """Those who read the council's drafts; a comment is public only as the remark that it becomes."""
        return self if user.has_perm("council.view_comment") else self.none()

    def with_authors(self) -> CommentQuerySet:
        return self.select_related("seat__institution", "entered_by")


class Comment(models.Model):
    """A member's view on an agenda item. It becomes a remark in the minutes only when the secretary adds it.

    ``topic`` is the key of a linked item, such as one plan, and is empty for the whole item. Its name is stored as the
    writer saw it, since a draft can be deleted. ``is_read``: by the secretariat. ``joined_bare_remark``: the minutes
    already said, without words, that its institution gave a view, which still holds if the comment is withdrawn.
    """

    class Way(models.TextChoices):
        ACCOUNT = "", pgettext_lazy("how a comment came", "from an account")
        LINK = "link", pgettext_lazy("how a comment came", "through an invitation")
        PHONE = "phone", pgettext_lazy("how a comment came", "by phone")
        LETTER = "letter", pgettext_lazy("how a comment came", "by letter")

    ENTERED = (Way.PHONE, Way.LETTER)

    agenda_item = part_of(AgendaItem, _("agenda item"), related_name="comments", editable=False)
    seat = required_link(Seat, _("seat"), related_name="comments", editable=False)
    text = NormalisedTextField(_("comment"))
    topic = models.CharField(max_length=60, blank=True, default="", db_default="", editable=False)
    topic_name = models.TextField(blank=True, default="", db_default="", editable=False)
    topic_name_en = models.TextField(blank=True, default="", db_default="", editable=False)
    came_by = models.CharField(max_length=6, choices=Way, blank=True, default="", db_default="", editable=False)
    entered_by = optional_link(settings.AUTH_USER_MODEL, _("entered by"), related_name="+", editable=False)
    written_at = models.DateTimeField(_("written at"), default=timezone.now, editable=False)
    is_read = models.BooleanField(default=False, db_default=False, editable=False)
    joined_bare_remark = models.BooleanField(default=False, db_default=False, editable=False)
    remark = optional_link(
        Remark, _("added to the minutes as"), on_delete=models.SET_NULL, related_name="comments", editable=False
    )

    objects = CommentQuerySet.as_manager()

    class Meta:
        verbose_name = _("comment")
        verbose_name_plural = _("comments")
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.seat}: {self.text[:60]}"

    shown_topic = shown("topic_name")

    @property
    def is_entered(self) -> bool:
        """Whether the secretariat typed it for the member."""
        return self.came_by in self.ENTERED

    @property
    def is_by_link(self) -> bool:
        """A link can be forwarded, so its comments are not attributed to the member herself."""
        return self.came_by == self.Way.LINK

    @property
    def minutes_text(self) -> str:
        """The minutes are in Persian, and public."""
        return mask_private_numbers(f"{self.topic_name} – {self.text}" if self.topic else self.text)

    def set_topic(self, topic: tuple[str, str, str] | None) -> None:
        self.topic, self.topic_name, self.topic_name_en = topic or ("", "", "")

"""What happens to ideas when their firm is merged or deleted."""

from django.db.models import Q

from accounts.registries import mistakes
from members.registries.merging import Move, register


def register_rules() -> None:
    register("ideas.Idea.firm", Move())
    register("ideas.IdeaDraft.firm", Move(is_confidential=True))
    mistakes.register("ideas.Idea.firm", mistakes.Delete(unless=Q(scored_at__isnull=False) | Q(state="shortlisted")))
    mistakes.register("ideas.IdeaDraft.firm", mistakes.Delete(is_listed=False))

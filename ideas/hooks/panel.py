"""What the ideas add to the desk of a firm: its ideas, which are also in its own export.

That holds neither scores nor the code, which is a key.
"""

from django.utils.translation import gettext as _

from accounts.registries.start import Offer
from ideas.models import Idea, IdeaAttachment
from members.models import Firm
from members.registries.export import suffix_of
from members.registries.panels import panel_url
from persian.numbers import number


def firm_panel(firm, user):
    """None while the firm is no active member. One query."""
    if firm.state != Firm.State.ACTIVE:
        return None
    own = list(firm.ideas.all())
    note = _("%(count)s submitted") % {"count": number(len(own))} if own else _("Submit an idea")
    row = Offer(title=_("Ideas"), url=panel_url(firm, "ideas"), facts=[note], icon="idea")
    return {"template": "ideas/firm_panel.html", "context": {"ideas": own, "firm": firm}, "key": "ideas", "row": row}


IDEA = (
    "title", "problem", "solution", "expected_effect", "is_named", "state", "question", "answer", "reason",
    "submitted_at", "decided_at",
)  # fmt: skip


def ideas(firm, user):
    """The firm's ideas and their attachments, without scores and without the code, which is a key. Two queries."""
    own = Idea.objects.visible_to(user).filter(firm=firm).order_by("pk").values("pk", *IDEA)
    papers = IdeaAttachment.objects.visible_to(user).filter(idea__firm=firm).select_related("file").order_by("pk")
    return list(own), [(f"ideas/{row.idea_id}-{row.pk}{suffix_of(row.file)}", row.file) for row in papers]

"""What the market keeps of a firm, for its own export: its cases, its answers and questions. Nothing of others'.

Notes of who checked a case, and names of staff, stay out.
"""

from market.models import AnswerPartner, CaseEvidence, NeedAnswer, NeedQuestion, ProcurementCase
from members.registries.export import suffix_of

CASE = (
    "code", "filed_at", "firm_agrees", "buyer_name", "need_number", "category__name", "decided_on", "amount", "winner",
    "claimed_supply", "text", "state", "decided_at", "rejected_because",
)  # fmt: skip
ANSWER = ("need__number", "need__title", "text", "price", "state", "filed_at", "changed_at")
PARTNER = ("firm__name", "share", "task", "asked_at", "confirmed_at")
JOINT = ("answer__need__number", "answer__need__title", "answer__firm__name", *PARTNER[1:])

QUESTION = ("need__number", "need__title", "text", "asked_at", "answer", "answered_at")


def cases(firm, user):
    """The firm's cases with their reasons, and their papers. Three queries."""
    own = ProcurementCase.objects.visible_to(user).filter(firm=firm).select_related("category")
    own = own.prefetch_related("reasons").order_by("pk")
    papers = CaseEvidence.objects.visible_to(user).filter(case__firm=firm)
    papers = papers.select_related("case", "file").order_by("pk")
    files = [(f"cases/{paper.case.code}-{paper.pk}{suffix_of(paper.file)}", paper.file) for paper in papers]
    return [values(case, CASE) | {"reasons": [row.name for row in case.reasons.all()]} for case in own], files


def answers(firm, user):
    """The firm's own answers, withdrawn ones too, with their partners and files. Two queries."""
    own = NeedAnswer.objects.visible_to(user).filter(firm=firm).select_related("need", "file").order_by("pk")
    own = own.prefetch_related("partners__firm")
    rows, files = [], []
    for answer in own:
        name = f"answers/{answer.need.number}{suffix_of(answer.file)}" if answer.file_id else ""
        partners = [values(partner, PARTNER) for partner in answer.partners.all()]
        rows.append(values(answer, ANSWER) | {"file": name, "partners": partners})
        files += [(name, answer.file)] if name else []
    return rows, files


def joint_answers(firm, user):
    """Which answers of others the firm stands behind, or is asked to: its own part in them. One query."""
    own = AnswerPartner.objects.filter(firm=firm).select_related("answer__need", "answer__firm").order_by("pk")
    return [values(partner, JOINT) for partner in own], []


def questions(firm, user):
    """What the firm asked buyers, with their answers. One query."""
    own = NeedQuestion.objects.visible_to(user).filter(firm=firm).select_related("need")
    return [values(question, QUESTION) for question in own], []


def values(row, names):
    """The named values of a row; ``category__name`` is that of what it points to."""
    found = {}
    for name in names:
        value = row
        for step in name.split("__"):
            value = getattr(value, step)
        found[name] = value
    return found

"""The sample's needs: buyers with their agents, needs that were decided, and some around the day of loading."""

from dataclasses import dataclass

from django.db.models import Max, Q
from django.utils import timezone
from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import noon, offset
from council.models import Institution, InstitutionAgent
from filing.services import record_change
from market.models import AnswerPartner, Need, NeedAddendum, NeedAnswer, NeedLetters, NeedQuestion
from members.domain.neighbours import shared_network
from members.models import Capability, Firm
from post.models import Message, reference_to

State, Offer = Need.State, NeedAnswer.State
LETTERS = ("need", "need-closed", "need-outcome", "need-withdrawn", "need-question", "need-answer", "need-addendum")


BUYER = {"account?": files.text} | files.columns(Institution, "key name name_en?")
PARTNER = {"firm": files.text} | files.columns(AnswerPartner, "share task")
NEED = (
    files.columns(Need, "title title_en? text text_en? band? city? place? contact? outcome? decided_on? amount? why?")
    | files.columns(Need, "place_en? supplier_place? setad_number? buyer_name?")
    | {
        "buyer": files.text,
        "capabilities": [files.text],
        "opened_on?": files.day,
        "opened_in?": offset,
        "deadline_on?": files.day,
        "deadline_in?": offset,
        "state": files.one_of(State.values[1:]),  # a draft is nothing to show
        "winner?": files.text,
        "answers?": [{"firm": files.text, "partners?": [PARTNER]} | files.columns(NeedAnswer, "text price?")],
        "questions?": [
            {"firm": files.text, "asked_in": offset, "answered_in?": offset}
            | files.columns(NeedQuestion, "text answer?")
        ],
        "addenda?": [{"written_in": offset, "gives_time?": files.flag} | files.columns(NeedAddendum, "text?")],
    }
)
SCHEMA = {"need_buyer?": [BUYER], "need_letters?": [files.text], "need?": [NEED]}


@dataclass
class Loading:
    """What the needs of one load share: firms and capabilities by key, who acted, the next number."""

    context: object
    firms: dict
    capabilities: dict
    by: object
    number: int


def load(data, *, context):
    """Write the needs of the files, without letters. Raises DataFileError."""
    rows = files.rows_of(data, "need")
    if not rows:
        return
    loading = Loading(
        context,
        firms={firm.slug: firm for firm in Firm.objects.filter(is_sample=True)},
        capabilities={row.key: row for row in Capability.objects.all()},
        by=context.account(rows[0][0], "buyer"),
        number=Need.objects.aggregate(last=Max("number"))["last"] or 0,
    )
    for file in data:
        load_buyers(file, loading)
        load_wishes(file, loading)
    for place, row in rows:
        load_need(place, row, loading)


def load_buyers(file, loading):
    """Institutions of the sample that buy, and the sample account that acts for one."""
    for place, row in file.rows("need_buyer"):
        buyer = files.made(Institution, row, kind=Institution.Kind.OTHER, is_sample=True)
        loading.context.save(place, buyer)
        loading.context.institutions[buyer.key] = buyer
        if "account" in row:
            user = loading.context.account(place.at("account"), row["account"])
            loading.context.save(place, InstitutionAgent(institution=buyer, user=user, is_sample=True))


def load_wishes(file, loading):
    """The firms that want letters."""
    for firm in file.find_all(file.content, "need_letters", loading.firms):
        NeedLetters.objects.create(firm=firm, is_on=True, changed_by=loading.by)


def load_need(place, row, loading):
    loading.number += 1
    need = files.made(
        Need,
        row,
        number=loading.number,
        institution=loading.context.institution(place.at("buyer"), row["buyer"]),
        posted_by=loading.by,
        opened_at=noon(place.day(row, "opened")),
        deadline=noon(place.day(row, "deadline")),
        told_at=timezone.now(),  # a sample writes to nobody
        is_sample=True,
    )
    need.created_at = need.changed_at = need.opened_at
    if need.outcome == Need.Outcome.LOCAL:
        need.supplier_place = place.find({"winner": ""} | row, "winner", loading.firms).city
    loading.context.save(place, need)
    need.capabilities.set(place.find_all(row, "capabilities", loading.capabilities))
    loading.context.tell(need, way_of(need), by=loading.by)
    load_answers(place, row, need, loading)
    load_said(place, row, need, loading)


def way_of(need):
    """From the draft to the state that the file gives."""
    yield State.DRAFT, need.opened_at
    yield State.OPEN, need.opened_at
    if need.state in (State.CLOSED, State.DECIDED):
        yield State.CLOSED, need.deadline
    if need.state == State.DECIDED:
        yield State.DECIDED, noon(need.decided_on)
    if need.state == State.WITHDRAWN:
        yield State.WITHDRAWN, need.opened_at


def load_answers(place, row, need, loading):
    """The answers, one of a firm; the winner is one of them."""
    winner = row.get("winner")
    for at, given in place.each(row, "answers"):
        answer = files.made(
            NeedAnswer,
            given,
            need=need,
            firm=at.find(given, "firm", loading.firms),
            filed_by=loading.context.account(at, "firm"),
            filed_at=need.opened_at,
            changed_at=need.opened_at,
            state=state_of(need, given, winner),
            row_version=1,
        )
        loading.context.save(at, answer)
        record_change(answer, by=answer.filed_by, old="", new=Offer.SUBMITTED, at=need.opened_at)
        if answer.state != Offer.SUBMITTED:
            record_change(answer, by=loading.by, old=Offer.SUBMITTED, new=answer.state, at=noon(need.decided_on))
        load_partners(at, given, answer, loading)
    if need.outcome == Need.Outcome.LOCAL and not need.answers.filter(state=Offer.CHOSEN).exists():
        raise place.at("winner").refuse(_("Choose the winning bid."))


def load_partners(place, row, answer, loading):
    """Firms that stand behind the answer too; they are in a network with the one that wrote it."""
    for at, given in place.each(row, "partners"):
        firm = at.find(given, "firm", loading.firms)
        network = shared_network(answer.firm, firm)
        if network is None:
            raise at.at("firm").refuse(_("Choose a firm that shares a network with yours."))
        confirmed = {"asked_at": answer.filed_at, "confirmed_at": answer.filed_at}
        loading.context.save(
            at, files.made(AnswerPartner, given, answer=answer, firm=firm, network=network, **confirmed)
        )


def load_said(place, row, need, loading):
    """What was said of the need since it was opened."""
    for at, given in place.each(row, "questions"):
        question = NeedQuestion(need=need, firm=at.find(given, "firm", loading.firms), text=given["text"])
        question.asked_by = loading.context.account(at, "firm")
        question.asked_at = noon(at.day(given, "asked"))
        if "answer" in given:
            question.answer, question.answered_by = given["answer"], loading.by
            question.answered_at = noon(at.day(given, "answered"))
        loading.context.save(at, question)
    for at, given in place.each(row, "addenda"):
        added = NeedAddendum(need=need, text=given.get("text", ""), written_by=loading.by)
        added.written_at = noon(at.day(given, "written"))
        added.deadline = need.deadline if given.get("gives_time") else None
        loading.context.save(at, added)


def state_of(need, given, winner):
    if need.state != State.DECIDED:
        return Offer.SUBMITTED
    return Offer.CHOSEN if given["firm"] == winner else Offer.NOT_CHOSEN


def remove():
    """Delete the needs of the sample with whatever was answered; gives the ids of the files that hung on them."""
    needs = Need.objects.filter(is_sample=True)
    answers = NeedAnswer.objects.filter(need__in=needs)
    ids = [*needs.exclude(file=None).values_list("file_id", flat=True)]
    ids += answers.exclude(file=None).values_list("file_id", flat=True)
    written = Q(pk__in=[])
    for pk in needs.values_list("pk", flat=True):
        written |= Q(about=reference_to(Need(pk=pk)))
        for kind in LETTERS:
            written |= Q(key__startswith=f"{kind}/{pk}/")
    for pk in AnswerPartner.objects.filter(answer__in=answers).values_list("pk", flat=True):
        written |= Q(key__regex=rf"^joint-[a-z]+/{pk}/")
    Message.objects.filter(written).delete()
    answers.delete()
    needs.delete()
    NeedLetters.objects.filter(firm__is_sample=True).delete()
    return ids

"""The members' part of loading a cluster: what firms can do and reasons of reviews; firms and networks as sample."""

from dataclasses import dataclass, field

from django.db.models import ProtectedError
from django.utils import timezone
from django.utils.translation import gettext as _
from simple_history.utils import bulk_create_with_history

from core.data_files import files
from core.data_files.files import made, noon, rows_of
from core.db.bulk_history import delete_with_history
from core.db.validation import validate
from council.models import ProgramYear, Section
from council.services.lists import save_list
from filing.public_images import LOGO_PIXELS
from filing.services import record_change
from members.domain.surveys import sales_bands
from members.domain.surveys.aggregates import cell_of
from members.domain.surveys.verdict import Answer, Question
from members.models import (
    Capability,
    Enquiry,
    Firm,
    FirmChange,
    FirmDocument,
    FirmReturn,
    FirmReview,
    JointAction,
    Network,
    NetworkMember,
    Representative,
    ReturnRound,
    ReviewReason,
)
from members.models.firm import allows_producers
from members.services.directory import publish_firms
from members.services.growth import grown_anew
from members.services.returns import CLOSED, FILED, OPEN, names_of, summed_anew
from members.services.sales_growth import publish_sales_growth
from members.services.snapshots import publish_opening_snapshot
from ops.loading.council import DataFile, settings
from persian.digits import localised
from persian.jalali import today

Act, State = FirmReview.Act, Firm.State
PATHS = {
    State.APPLIED: [(Act.APPLIED, None)],
    State.MORE_INFORMATION: [(Act.APPLIED, None), (Act.ASKED, "facilitator")],
    State.REJECTED: [(Act.APPLIED, None), (Act.REJECTED, "staff")],
    State.ACTIVE: [(Act.APPLIED, None), (Act.APPROVED, "staff")],
    State.SUSPENDED: [(Act.APPLIED, None), (Act.APPROVED, "staff"), (Act.SUSPENDED, "staff")],
}
LISTS_FILE = "capabilities.toml"  # beside the file of facts, in which these lists may stand too
PART = files.columns(Capability, "key name name_en? other_words?")
LISTS = {
    "capability?": [PART | {"part?": [PART]}],
    "review_reason?": [files.columns(ReviewReason, "key use title title_en? text text_en?")],
}
FIRM = (
    files.columns(
        Firm, "tracking_code name name_en? national_id? licence_number? guild? founded? city? postal_code? size?"
    )
    | files.columns(Firm, "about? about_en? website? public_phone? contact_person? contact_email? is_listed?")
    | files.columns(Firm, "contact_phone?")
    | files.columns(Firm, "active_since? confirmed_until?")
    | {
        "key": files.text,
        "logo?": files.text,
        "sections?": [files.whole],
        "capabilities?": [files.text],
        "hides?": [files.one_of(Firm.CONSENTS)],
        "state?": files.one_of([*PATHS]),
        "applied_on": files.day,
        "letter?": files.text,
        "reasons?": [files.text],
        "representative?": files.text,
        "enquiry?": [
            {"written_in": files.offset, "answered_in?": files.offset} | files.columns(Enquiry, "name contact text")
        ],
        "return?": [
            files.columns(FirmReturn, "staff women graduates sales_band local_sales? exports?") | {"year": files.whole}
        ],
    }
)
NETWORK = files.columns(Network, "key kind name name_en? legal_form purpose? purpose_en? founded_on? dissolved_on?") | {
    "part_of?": files.text,
    "member?": [{"firm": files.text} | files.columns(NetworkMember, "joined_on left_on?")],
    "action?": [files.columns(JointAction, "done_on title title_en? result?")],
}
TALLY = {"question": files.one_of(Question.values)} | dict.fromkeys(Answer.values, files.whole)
ROUND = {"year": files.whole} | files.columns(ReturnRound, "opened_on due_on closed_on?") | {"verdict?": [TALLY]}
BRANCH = {"capability": files.text, "section": files.whole}
SCHEMAS = {
    "reported": LISTS | {"survey?": {"sales_band_limits": [files.whole]}},
    "sample": {"branch?": [BRANCH], "round?": [ROUND], "firm?": [FIRM], "network?": [NETWORK]},
}


def read_lists(folder):
    """The checked file, or None: a cluster may do without, and keep its lists by hand. Raises DataFileError."""
    path = folder / LISTS_FILE
    return DataFile(path, LISTS) if path.is_file() else None


def load_lists(file, *, context):
    """Write what is not there yet, in the order of the file. Raises DataFileError.

    Each row is known by its key. One that is there stays as it is: people may have worked on it since.
    """
    for order, (place, row) in enumerate(file.rows("capability"), 1):
        branch = load_capability(place, row, context, order=order)
        for below, (at, part) in enumerate(place.each(row, "part"), 1):
            load_capability(at, part, context, order=below, parent=branch)
    for place, row in file.rows("review_reason"):
        if not ReviewReason.objects.filter(key=row["key"]).exists():
            with context.going_on():
                context.save(place, ReviewReason(**row))
    context.refuse_whole()


def load_sales_bands(file, *, context):
    if "survey" in file.content and settings.is_unedited(FirmReturn.SALES_BANDS):
        with context.going_on(), file.at("survey").at("sales_band_limits"):
            entries = sales_bands.entries_for(file.content["survey"]["sales_band_limits"])
            save_list(choice_list=FirmReturn.SALES_BANDS, entries=entries, is_whole=True)


def load_capability(place, row, context, **fields):
    capability = Capability.objects.filter(key=row["key"]).first()
    if capability is None:
        capability = made(Capability, row, **fields)
        with context.going_on():
            context.save(place, capability)
    return capability


@dataclass
class Loading:
    """What the rows of one load name of each other, by their keys in the files."""

    context: object
    sections: dict
    capabilities: dict
    rounds: dict = field(default_factory=dict)
    firms: dict = field(default_factory=dict)


def load(data, *, context):
    """The rounds, firms, returns and networks of all files, which only samples hold. Raises DataFileError."""
    if not context.is_sample:
        return
    sections = {row.order: row for row in Section.objects.all()}
    loading = Loading(context, sections, {row.key: row for row in Capability.objects.all()})
    for place, row in rows_of(data, "branch"):
        place_branch(place, row, loading)
    for place, row in rows_of(data, "round"):
        load_round(place, row, loading)
    for file in data:
        load_firms(list(file.rows("firm")), loading)
    publish_sales_growth()
    for place, row in rows_of(data, "network"):
        load_network(place, row, loading)


def place_branch(place, row, loading):
    """Say to which section a branch of capabilities belongs, unless staff have said it."""
    capability = place.find(row, "capability", loading.capabilities)
    section = place.find(row, "section", loading.sections)
    Capability.objects.filter(pk=capability.pk, section=None).update(section=section)


def load_round(place, row, loading):
    year = ProgramYear.objects.filter(year=row["year"]).first()
    if year is None:
        raise place.at("year").refuse(_("There is no programme year %(year)s.") % {"year": localised(row["year"])})
    by = loading.context.account(place, "staff")
    names = names_of(loading.sections.values())
    verdict = {one["question"]: {answer: one[answer] for answer in Answer.values} for one in row.get("verdict", [])}
    own = made(ReturnRound, row, year=year, opened_by=by, sections=names, verdict=verdict, is_sample=True)
    own.is_verdict_whole = True
    loading.rounds[row["year"]] = loading.context.save(place, own)
    closed = [(CLOSED, noon(own.closed_on))] if own.closed_on else []
    loading.context.tell(own, [(OPEN, noon(own.opened_on)), *closed], by=by)


def load_firms(rows, loading):
    """All firms of a file in a few statements; each is checked as a form would check it first."""
    if not rows:
        return
    firms = [made_firm(place, row, loading) for place, row in rows]
    for firm in bulk_create_with_history(firms, Firm):
        loading.firms[firm.file_key] = firm
    told = [(place, row, loading.firms[row["key"]]) for place, row in rows]
    link(told, "sections", loading.sections)
    link(told, "capabilities", loading.capabilities)
    tell_reviews(told, loading)
    load_returns(told, loading)
    load_enquiries(told)
    publish_firms([firm for firm in firms if firm.state == State.ACTIVE])
    loading.context.made[Firm._meta.verbose_name_plural] += len(firms)


def legal_kind_of(row):
    if "national_id" in row:
        return Firm.LegalKind.COMPANY
    return Firm.LegalKind.GUILD if "licence_number" in row else Firm.LegalKind.PRODUCER


def made_firm(place, row, loading):
    """A producer is listed only where the file says so."""
    is_listed = row.get("is_listed", legal_kind_of(row) != Firm.LegalKind.PRODUCER)
    shown = dict.fromkeys(Firm.BY_ONE_CHOICE, True) | {"shows_phone": "public_phone" in row}
    shown |= dict.fromkeys(row.get("hides", []), False)
    firm = made(
        Firm,
        {"state": State.ACTIVE, "is_listed": is_listed} | shown | row,
        slug=row["key"],
        legal_kind=legal_kind_of(row),
        logo=loading.context.picture(place.at("logo"), row.get("logo"), LOGO_PIXELS, folder="logos"),
        applied_at=noon(row["applied_on"]),
        is_sample=True,
    )
    firm.file_key = row["key"]
    firm.set_match_keys()
    if firm.is_producer and not allows_producers():
        raise place.refuse(
            _(
                "A national ID or a licence number is needed. "
                "Individual producers can be allowed in the cluster profile."
            )
        )
    if row["key"] in loading.firms:
        raise place.at("key").refuse(_("This key appears twice."))
    with place:
        validate(firm, exclude=["sort_text"])
    return firm


def link(told, name, known):
    """The rows of one list of others, for all firms at once."""
    through = getattr(Firm, name).through
    column = "section_id" if name == "sections" else "capability_id"
    links = []
    for place, row, firm in told:
        links += [through(firm_id=firm.pk, **{column: one.pk}) for one in place.find_all(row, name, known)]
    through.objects.bulk_create(links)


def tell_reviews(told, loading):
    """The steps on each firm's way with their lines in the book, and who acts for it."""
    reviews = []
    for place, row, firm in told:
        path = PATHS[firm.state]
        for number, (act, role) in enumerate(path):
            is_last = number == len(path) - 1 and act != Act.APPROVED
            reviews.append(
                FirmReview(
                    firm=firm,
                    round=1,
                    act=act,
                    by=loading.context.account(place, role) if role else None,
                    at=noon(row.get("active_since", row["applied_on"]) if number else row["applied_on"]),
                    reasons=row.get("reasons", []) if is_last else [],
                    message=row.get("letter", "") if is_last else "",
                )
            )
        record_change(firm, by=reviews[-1].by, old="", new=firm.state, at=reviews[-1].at)
        if "representative" in row:
            user = loading.context.account(place.at("representative"), row["representative"])
            Representative.objects.create(firm=firm, user=user, joined_at=min(noon(row["applied_on"]), timezone.now()))
    FirmReview.objects.bulk_create(reviews)


def load_enquiries(told):
    """What customers wrote to the firms, some of it answered."""
    Enquiry.objects.bulk_create(
        made(
            Enquiry,
            given,
            firm=firm,
            written_at=noon(at.day(given, "written")),
            answered_at=noon(at.day(given, "answered")) if "answered_in" in given else None,
            is_sample=True,
        )
        for place, row, firm in told
        for at, given in place.each(row, "enquiry")
    )


def load_returns(told, loading):
    """The returns with the sums of their rounds."""
    returns = []
    for place, row, firm in told:
        sections = [loading.sections[order].pk for order in row.get("sections", [])]
        for at, figures in place.each(row, "return"):
            if figures["year"] not in loading.rounds:
                raise at.at("year").refuse(_("There is no annual survey for this year."))
            returns.append(made_return(at, figures, firm, sections, loading))
    for filed in bulk_create_with_history(returns, FirmReturn):
        record_change(filed, by=filed.filed_by, old="", new=FILED, at=filed.filed_at)
    for _year, own in sorted(loading.rounds.items()):
        own.asked = Firm.objects.filter(active_since__lte=own.year.end).count() if own.closed_on else None
        own.sums, own.growth = summed_anew(own), grown_anew(own)
        own.save(update_fields=["sums", "asked", "growth"])
        if own.closed_on:
            publish_opening_snapshot(own, day=own.closed_on)
    loading.context.made[FirmReturn._meta.verbose_name_plural] += len(returns)


def made_return(place, figures, firm, sections, loading):
    own = loading.rounds[figures["year"]]
    facts = {"cell": cell_of(sections, figures["staff"]), "filed_at": noon(own.due_on), "row_version": 1}
    filed = made(FirmReturn, figures, firm=firm, year=own.year, is_sample=True, **facts)
    with place:
        filed.clean_fields(exclude=["filed_by"])
        filed.clean()
    return filed


def load_network(place, row, loading):
    whole = place.find(row, "part_of", Network.objects.filter(key=row.get("part_of")))
    network = loading.context.save(place, made(Network, row, part_of=whole, is_sample=True))
    for at, member in place.each(row, "member"):
        firm = at.find(member, "firm", loading.firms)
        loading.context.save(at, made(NetworkMember, member, network=network, firm=firm))
    for at, action in place.each(row, "action"):
        loading.context.save(at, JointAction(network=network, is_sample=True, **action))


def remove_firms():
    """Delete every sample row of this room, before the council's; gives the ids of their papers' files.

    Raises ProtectedError when a row that is no sample stands on one: a real firm's return in a round of the sample, a
    sample firm in a real network.
    """
    firms = Firm.objects.filter(is_sample=True)
    JointAction.objects.filter(is_sample=True).delete()
    Network.objects.filter(is_sample=True, kind=Network.Kind.BUSINESS).delete()
    Network.objects.filter(is_sample=True).delete()
    remove_returns(firms)
    file_ids = list(FirmDocument.objects.filter(firm__in=firms).values_list("file_id", flat=True))
    firms.update(is_listed=False)
    publish_firms(firms)
    FirmReview.objects.filter(firm__in=firms).erase_sample()
    for model in (FirmChange, FirmDocument, Representative):
        model.objects.filter(firm__in=firms).delete()
    delete_with_history(firms)
    return file_ids


def remove_returns(firms):
    """The sample's returns and rounds; what is left in real rounds is added up anew."""
    with_sample = set(FirmReturn.objects.filter(firm__in=firms).values_list("year__year", flat=True))
    delete_with_history(FirmReturn.objects.filter(firm__in=firms))
    rounds = ReturnRound.objects.select_related("year")
    for own in rounds.order_by("year__year"):
        left = FirmReturn.objects.filter(year=own.year_id)
        if own.is_sample and left.exists():
            raise ProtectedError("Returns stand in a round of the sample.", set(left.select_related("firm", "year")))
        own.sums = summed_anew(own)
        own.growth = grown_anew(own)
        own.save(update_fields=["sums", "growth"])
        if own.year.year in with_sample and own.published:
            publish_opening_snapshot(own, day=today())
    rounds.filter(is_sample=True).delete()

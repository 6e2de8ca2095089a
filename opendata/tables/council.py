"""Years, sections, institutions, meetings, decisions."""

from django.db.models import Q
from django.utils.translation import gettext_noop

from council.models import Decision, Institution, Meeting, ProgramYear, Section
from council.models.decision import is_confidential
from opendata.fields import (
    DAY,
    DECISION_SLUG,
    MEETING_KEY,
    ORDINAL,
    SAMPLE,
    SLUG,
    YEAR,
    Filter,
    Kind,
    code,
    day,
    flag,
    in_two_languages,
    listed,
    one_listed,
    one_of,
    page_link,
    text,
    whole,
    word,
)
from opendata.fields import Field as Column
from opendata.table import NOBODY, Part, Stored, Table

YEAR_PART = Part("year", YEAR, 1403, gettext_noop("The Jalali year."))
YEAR_FIELD = whole("year", gettext_noop("The Jalali year."), 1403)
OF_YEAR = gettext_noop("Only records from this programme year.")
SOURCE = code(
    "source", gettext_noop("The number of the published source that reports it, if any."), "32075", optional=True
)


# Years -----------------------------------------------------------------------
YEARS = Table(
    name="years",
    title=gettext_noop("Programme years"),
    about=gettext_noop("The Jalali years of the cluster’s programme and after it, from planning to closure."),
    key=(YEAR_PART,),
    fields=(
        YEAR_FIELD,
        whole(
            "ordinal",
            gettext_noop("The year’s number, counted from the programme’s first. The count goes on after its end."),
            3,
        ),
        *day("start", gettext_noop("The start date."), "2024-03-20"),
        *day("end", gettext_noop("The end date."), "2025-03-20"),
        word(
            "state",
            gettext_noop("The status of the year. A past year that was never entered keeps “planning”."),
            ProgramYear.State,
        ),
        *day("approved_on", gettext_noop("The date the year’s plans were approved."), optional=True),
        whole(
            "reported_plan_count",
            gettext_noop("The number of plans according to a published source."),
            9,
            optional=True,
        ),
        SAMPLE,
        page_link("/progress/1403/", "reports:year_detail", "year"),
        whole("verification_interval", gettext_noop("The number of months between verifications of progress."), 2),
    ),
    filters=(one_of("state", ProgramYear.State, gettext_noop("Only years with this status.")),),
    source=Stored(lambda: ProgramYear.objects.visible_to(NOBODY), find=lambda year: Q(year=year), order="year"),
    page="reports:progress_index",
)


# Sections --------------------------------------------------------------------
SECTIONS = Table(
    name="sections",
    title=gettext_noop("Sectors"),
    about=gettext_noop("The cluster’s interconnected sectors. Other tables refer to them by number."),
    key=(Part("order", ORDINAL, 1, gettext_noop("The sector number.")),),
    fields=(
        whole("order", gettext_noop("The sector number."), 1),
        *in_two_languages("name", gettext_noop("The name."), "بسته‌بندی", "Packaging"),
        *in_two_languages("market", gettext_noop("The market it opens up."), "", ""),
        SAMPLE,
    ),
    source=Stored(Section.objects.all, find=lambda order: Q(order=order), order="order"),
    page="members:firm_list",
)


# Institutions ----------------------------------------------------------------
INSTITUTIONS = Table(
    name="institutions",
    title=gettext_noop("Institutions"),
    about=gettext_noop("Public bodies, universities and unions that lead, partner, fund or provide training."),
    key=(Part("key", SLUG, "fanni-herfei", gettext_noop("The institution’s key.")),),
    fields=(
        code("key", gettext_noop("The institution’s key."), "fanni-herfei"),
        *in_two_languages("name", gettext_noop("The name."), "آموزش فنی و حرفه‌ای", "Vocational training"),
        listed("kind", gettext_noop("The type of institution."), Institution.KINDS),
        flag("is_support_institution", gettext_noop("Whether it is one of the programme’s support institutions.")),
        text("website", gettext_noop("The website; empty if unknown."), "https://example.org/"),
        SAMPLE,
        page_link("/council/institutions/fanni-herfei/", "council:institution_detail", "key"),
    ),
    filters=(one_listed("kind", Institution.KINDS, gettext_noop("Only institutions of this type.")),),
    source=Stored(
        lambda: Institution.objects.visible_to(NOBODY),
        find=lambda key: Q(key=key),
        order="key",
        before_all="",
    ),
    page="council:composition",
)


# Meetings --------------------------------------------------------------------
PUBLIC_MEETING = [value for value in Meeting.State if value not in (Meeting.State.DRAFT, Meeting.State.CANCELLED)]


def key_of_meeting(year, number):
    return f"{year}-{number:02d}"


def meeting_row(row):
    """The hash of minutes is public with them."""
    is_published = row["state"] == Meeting.State.PUBLISHED
    return {
        "key": key_of_meeting(row["year__year"], row["number"]),
        "minutes_sha256": row["minutes__sha256"] if is_published else None,
    }


def find_meeting(key):
    year, number = key.split("-")
    return Q(year__year=int(year), number=int(number))


MEETINGS = Table(
    name="meetings",
    title=gettext_noop("Steering council meetings"),
    about=gettext_noop("Meetings that have been called or held. Minutes appear on each meeting’s page once published."),
    key=(Part("key", MEETING_KEY, "1403-02", gettext_noop("Year and number of the meeting.")),),
    fields=(
        code("key", gettext_noop("Year and number of the meeting."), "1403-02"),
        YEAR_FIELD,
        whole("number", gettext_noop("The number within the year."), 2),
        *day("held_on", gettext_noop("The date of the meeting.")),
        Column("starts_at", Kind.TIME, gettext_noop("The start time (Tehran time)."), "10:00", optional=True),
        *in_two_languages("place", gettext_noop("The venue."), "شرکت شهرک‌های صنعتی", ""),
        whole("call", gettext_noop("1 at the first call, 2 at the second."), 1),
        word("state", gettext_noop("The status of the meeting."), PUBLIC_MEETING),
        code(
            "minutes_sha256",
            gettext_noop("The SHA-256 checksum of the published minutes; null until they are published."),
            "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
            optional=True,
        ),
        SOURCE,
        SAMPLE,
        page_link("/council/meetings/1403-02/", "council:meeting_detail", "key"),
    ),
    filters=(
        Filter("year", YEAR, OF_YEAR, 1403, "year__year"),
        one_of("state", PUBLIC_MEETING, gettext_noop("Only meetings with this status.")),
    ),
    source=Stored(
        lambda: Meeting.objects.visible_to(NOBODY),
        find=find_meeting,
        at={"year": "year__year", "source": "source__number"},
        more=lambda rows: map(meeting_row, rows),
        also=("minutes__sha256",),
    ),
    page="council:meeting_list",
)


# Decisions -------------------------------------------------------------------
KEPT_BACK = (
    "text", "text_en", "votes_for", "votes_against", "votes_abstain", "by_consensus", "chair_vote", "electors",
    "present", "needed", "by_majority",
)  # fmt: skip
YEAR_OF, MEETING_OF = "agenda_item__meeting__year__year", "agenda_item__meeting__number"


def decision_rows(rows):
    """The words and votes of what is confidential today are left out. One query: what superseded them."""
    newer = dict(
        Decision.objects.adopted()
        .filter(supersedes__in=[row["pk"] for row in rows])
        .values_list("supersedes_id", "number")
    )
    for row in rows:
        paper = (row["snapshot"] or {}).get("paper")
        yield {
            "slug": row["number"].replace("/", "-"),
            "meeting": key_of_meeting(row[YEAR_OF], row[MEETING_OF]),
            "is_by_mail": row[MEETING_OF] == Meeting.BETWEEN and not paper,
            "is_from_paper": bool(paper),
            "paper_number": paper and paper["number"],
            "entered_by": paper and paper["office"]["fa"],
            "entered_by_en": paper and paper["office"]["en"],
            "superseded_by": newer.get(row["pk"]),
            **counts_or_nothing(row),
        }


def counts_or_nothing(row):
    """What a confidential decision keeps back, all of it or nothing."""
    if is_confidential(row["confidential_until"]):
        return dict.fromkeys(KEPT_BACK) | {"is_confidential": True}
    counts = row["snapshot"] or {}
    return {
        "is_confidential": False,
        "electors": counts.get("voting"),
        "present": counts.get("present"),
        "needed": counts.get("needed"),
    }


CLOSED = {"optional": True, "rule": "confidential"}
COUNTED = {"optional": True, "rule": "quorum"}
DECISIONS = Table(
    name="decisions",
    title=gettext_noop("Decisions"),
    about=gettext_noop("Decisions adopted by the steering council, in number order."),
    key=(Part("slug", DECISION_SLUG, "1403-02-04", gettext_noop("The number as used in URLs.")),),
    fields=(
        code("number", gettext_noop("The number: year, meeting, decision."), "1403/02-04"),
        code("slug", gettext_noop("The number as used in URLs."), "1403-02-04"),
        YEAR_FIELD,
        code(
            "meeting", gettext_noop("The meeting that adopted it; 1403-00 for a decision by correspondence."), "1403-02"
        ),
        flag("is_by_mail", gettext_noop("Whether the decision was made by correspondence, between meetings.")),
        *day("adopted_on", gettext_noop("The date it was adopted.")),
        text("text", gettext_noop("The text of the decision."), "نُه برنامه عمل تصویب شد.", **CLOSED),
        text(
            "text_en",
            gettext_noop("The English version; empty if there is none."),
            "Nine action plans were approved.",
            **CLOSED,
        ),
        whole(
            "votes_for",
            gettext_noop("Votes in favour; null if adopted by consensus or if votes were not counted or reported."),
            7,
            **CLOSED,
        ),
        whole("votes_against", gettext_noop("Votes against."), 1, **CLOSED),
        whole("votes_abstain", gettext_noop("Abstentions."), 0, **CLOSED),
        flag("by_consensus", gettext_noop("Whether it was adopted by consensus, without a vote."), **CLOSED),
        word(
            "chair_vote",
            gettext_noop("The chair’s casting vote, if it decided a tie; otherwise null."),
            Decision.ChairVote,
            **CLOSED,
        ),
        whole(
            "electors",
            gettext_noop(
                "The number of members entitled to vote; null if the decision is taken from a published source."
            ),
            11,
            **COUNTED,
        ),
        whole("present", gettext_noop("The number of those members present."), 9, **COUNTED),
        whole("needed", gettext_noop("The number required for a quorum."), 8, **COUNTED),
        flag("is_confidential", gettext_noop("Whether the text is currently withheld.")),
        *day("confidential_until", gettext_noop("The last date on which the text is withheld."), optional=True),
        code("supersedes", gettext_noop("The decision that this one supersedes."), "1402/05-01", optional=True),
        code("superseded_by", gettext_noop("The decision that superseded this one."), "1403/04-02", optional=True),
        SOURCE,
        SAMPLE,
        page_link("/council/decisions/1403-02-04/", "council:decision_detail", "slug"),
        flag(
            "is_from_paper",
            gettext_noop("Whether it was entered from paper minutes. It then has meeting 00 and no counts."),
        ),
        text("paper_number", gettext_noop("The number of those paper minutes."), "12/345", optional=True),
        text(
            "entered_by", gettext_noop("The office that entered it from paper."), "کارشناس شهرک‌های صنعتی", optional=True
        ),
        text("entered_by_en", gettext_noop("That office in English."), "industrial parks staff", optional=True),
        flag("by_majority", gettext_noop("Whether it was adopted by a majority that was not counted."), **CLOSED),
    ),
    filters=(
        Filter("year", YEAR, OF_YEAR, 1403, YEAR_OF),
        Filter(
            "meeting",
            MEETING_KEY,
            gettext_noop("Only records from this meeting."),
            "1403-02",
            lambda key: Q(**{YEAR_OF: int(key[:4]), MEETING_OF: int(key[5:])}),
        ),
        Filter("adopted_from", DAY, gettext_noop("Adopted on or after this date."), "2024-03-20", "adopted_on__gte"),
        Filter("adopted_to", DAY, gettext_noop("Adopted on or before this date."), "2025-03-20", "adopted_on__lte"),
    ),
    source=Stored(
        lambda: Decision.objects.visible_to(NOBODY).adopted(),
        find=lambda slug: Q(number=f"{slug[:4]}/{slug[5:]}"),
        order="number",
        before_all="",
        at={"year": YEAR_OF, "source": "source__number", "supersedes": "supersedes__number"},
        more=decision_rows,
        also=("pk", "snapshot", MEETING_OF),
    ),
    page="council:decision_list",
)

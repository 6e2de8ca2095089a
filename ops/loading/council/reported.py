"""The facts of a cluster: its name, sections, institutions and years, and what a published source reports, if any.

Each row is known by its natural key. A row that is there stays as it is: people may have worked on it since. What is
refused is noted, and the rest is looked at too, so that one refusal tells all.
"""

from django.db.models import Max
from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import made, read_text
from council.models import (
    AgendaItem,
    Attendance,
    Cluster,
    Decision,
    Institution,
    Meeting,
    ProgramYear,
    Remark,
    Section,
    Source,
    Statement,
)
from council.services import adopt_reported_decision
from council.services.brand import record_brand
from ops.loading.council import settings
from persian.digits import localised
from persian.jalali import year_bounds

INSTITUTION = files.columns(Institution, "key name name_en? short_name? kind website? is_support_institution?")
AGENDA = files.columns(AgendaItem, "kind title title_en? presenter? text?") | {
    "remarks_by?": [files.text],
    "decision?": files.text,
    "decision_en?": files.text,
    "adopts_plan_count?": files.whole,
}
MEETING = files.columns(Meeting, "number held_on place? place_en? state") | {
    "year": files.whole,
    "reported": files.yes,
    "attendance?": [files.columns(Attendance, "person? described_as") | {"institution?": files.text}],
    "agenda": [AGENDA],
}
INTRODUCTION = files.columns(Cluster, "headline? headline_en? purpose? purpose_en?") | {"picture?": files.text}
CLUSTER = files.columns(Cluster, "name name_en? province province_en? stage? first_year years handover_due_year?") | {
    "host_institution?": files.text,
    "section_count?": files.whole,
    "allows_producers?": files.yes,
    "logo?": files.text,
    "accent?": settings.accent,
}
SCHEMA = {
    "sample?": files.yes,
    "source?": files.columns(Source, "title title_en? number published_on agency"),
    "cluster": CLUSTER | INTRODUCTION,
    "modules?": settings.MODULES,
    "institution_kind?": [settings.KIND],
    "section?": [files.columns(Section, "name name_en? market? market_en? text? text_en?")],
    "institution?": [INSTITUTION],
    "meeting?": [MEETING],
    "statement?": [files.columns(Statement, "topic speaker text")],
}


def text_path(file):
    """The source's own words stand beside the file, under the source's number."""
    return file.path.parent / f"news-{file.content['source']['number']}.fa.txt"


def load_reported(data, *, context):
    """Write what is not there yet. Raises DataFileError with all that is refused."""
    for file in data:
        refuse_another(file)
        if "source" in file.content:
            context.source = load_source(file, context)
        with settings.expecting_kinds(file, "institution_kind", Institution.KINDS):
            load_institutions(file, context)
        with context.going_on():
            load_cluster_row(file.at("cluster"), file.content["cluster"], context)
        settings.load_modules(file, context)
        settings.load_kinds(file, "institution_kind", Institution.KINDS, context)
        for order, (place, row) in enumerate(file.rows("section"), 1):
            with context.going_on():
                if not Section.objects.filter(order=order).exists():
                    context.save(place, Section(order=order, is_sample="sample" in file.content, **row))
        for place, _row in [*file.rows("meeting"), *file.rows("statement")]:
            if context.source is None:
                reason = _(
                    "This is allowed only with the [source] that reported it. Enter your own meetings in the admin."
                )
                context.problems += place.refuse(reason).problems
        for place, row in file.rows("meeting") if context.source else ():
            load_meeting(place, row, context)
    context.refuse_whole()


def refuse_another(file):
    """Another cluster is never overwritten."""
    cluster, name = Cluster.objects.first(), file.content["cluster"]["name"]
    if cluster is not None and cluster.name != Cluster(name=name).name:
        reason = _("This portal is already set up for “%(name)s”. Each installation serves one cluster.")
        raise file.at("cluster").at("name").refuse(reason % {"name": cluster.name})


def load_source(file, context):
    facts = file.content["source"]
    source = Source.objects.filter(number=facts["number"]).first()
    if source is None:
        source = Source(**facts)
        with context.going_on():
            source.text = read_text(text_path(file))
            context.save(file.at("source"), source)
        for order, (place, row) in enumerate(file.rows("statement"), 1):
            with context.going_on():
                context.save(place, Statement(source=source, order=order, **row))
    return source


def load_institutions(file, context):
    seen = {}
    for place, row in file.rows("institution"):
        with context.going_on():
            if seen.setdefault(row["key"], row) != row:
                raise place.at("key").refuse(_("This key appears twice."))
            load_institution(
                place, row, context, is_reported=context.source is not None, is_sample="sample" in file.content
            )


def load_institution(place, row, context, **marks):
    found = Institution.objects.filter(key=row["key"]).first()
    context.institutions[row["key"]] = found or Institution(**row, **marks)  # also one that is refused may be named
    if found is None:
        settings.check_kind(place, row, Institution.KINDS)
        context.save(place, context.institutions[row["key"]])


def load_cluster_row(place, facts, context):
    """The one cluster and its programme years, all in planning."""
    cluster = Cluster.objects.first()
    if cluster is None:
        cluster = made(Cluster, facts, reported_section_count=facts.get("section_count"))
        cluster.reported_years = facts["years"] if context.source else None
        with context.going_on():
            cluster.host_institution = context.institution(place.at("host_institution"), facts.get("host_institution"))
        with context.going_on():
            cluster.picture = context.picture(place.at("picture"), facts.get("picture"))
        with context.going_on():
            cluster.logo = context.picture(place.at("logo"), facts.get("logo"), longest_side=Cluster.LOGO_PIXELS)
        context.save(place, cluster)
        if cluster.pk:
            record_brand(cluster=cluster, is_new=True)
    for ordinal in range(1, cluster.years + 1) if cluster.pk else ():
        load_year(place.at("first_year"), cluster.first_year + ordinal - 1, ordinal, context)


def load_year(place, number, ordinal, context):
    if not ProgramYear.objects.filter(year=number).exists():
        with place:
            ProgramYear(year=number, ordinal=ordinal).clean_fields(exclude=["start", "end"])
        start, end = year_bounds(number)
        context.save(place, ProgramYear(year=number, ordinal=ordinal, start=start, end=end))


def year_row(place, number):
    """The programme year with this number; refused when the programme has none."""
    year = ProgramYear.objects.plannable().filter(year=number).first()
    if year is None:
        reason = _("%(year)s is not one of this cluster’s programme years.")
        raise place.refuse(reason % {"year": localised(number)})
    return year


def year_of(file):
    """The programme year that a file of one year is about."""
    if "year" not in file.content:
        raise file.at("year").refuse(_("This key is missing."))
    return year_row(file.at("year"), file.content["year"])


def load_meeting(place, row, context):
    """A meeting as the source describes it, published at once; nothing of it changes if it is there already."""
    year = ProgramYear(year=row["year"])
    if Cluster.objects.exists():  # else it is refused, and so are its years
        with context.going_on():
            year = year_row(place.at("year"), row["year"])
    if year.pk and Meeting.objects.filter(year=year, number=row["number"]).exists():
        return
    if row["state"] != Meeting.State.PUBLISHED:
        context.problems += place.at("state").refuse(_("A meeting reported by a source must be published.")).problems
    meeting = made(Meeting, row, year=year, state=Meeting.State.PUBLISHED, source=context.source)
    with context.going_on():
        context.save(place, meeting)
    if meeting.pk:
        context.tell(meeting, [(Meeting.State.PUBLISHED, None)])
    for at, person in place.each(row, "attendance"):
        with context.going_on():
            institution = context.institution(at.at("institution"), person.get("institution"))
            context.save(at, made(Attendance, person, meeting=meeting, institution=institution))
    for at, item in place.each(row, "agenda"):
        load_agenda_item(at, item, meeting, context)


def load_agenda_item(place, row, meeting, context):
    item = made(AgendaItem, row, meeting=meeting, order=next_order(meeting))
    with context.going_on():
        context.save(place, item)
    for at, key in place.each(row, "remarks_by"):
        with context.going_on():
            context.save(at, Remark(agenda_item=item, institution=context.institution(at, key)))
    with context.going_on():
        load_decision(place, row, item, context)


def load_decision(place, row, item, context):
    year = item.meeting.year
    if "decision" in row:
        text = {"text": row["decision"], "text_en": row.get("decision_en", "")}
        decision = context.save(place.at("decision"), Decision(agenda_item=item, **text))
        if decision.pk:
            with place.at("decision"):
                adopt_reported_decision(decision=decision, source=context.source)
    if "adopts_plan_count" in row and year.pk:
        year.reported_plan_count = row["adopts_plan_count"]
        with place.at("adopts_plan_count"):
            year.full_clean()
            year.save(update_fields=["reported_plan_count"])


def next_order(meeting):
    return (meeting.agenda.aggregate(last=Max("order"))["last"] or 0) + 1 if meeting.pk else 1

"""A year of plans with one activity each, and its periods' reports as text."""

import re
from decimal import Decimal

from django.utils.translation import get_language

from actionplans.models import ActionPlan
from council.models import Decision
from editions.documents.interim import files
from editions.documents.interim.period import Period, period_document
from editions.documents.interim.picture import picture_data
from editions.documents.interim.slides import slides_data
from editions.documents.outputs.reader import Reader
from tests.reports.build_year import day
from tests.support import build

SPRING = (day(1, 1), day(3, 31))
SUMMER = (day(4, 1), day(6, 31))
AUTUMN = (day(7, 1), day(9, 30))
WINTER = (day(10, 1), day(12, 30))
QUARTERS = (SPRING, SUMMER, AUTUMN, WINTER)


def approval():
    return Decision.objects.order_by("pk").first() or build.adopted_decision(text_en="The plans are approved.")


def work(weight=100, *, in_force_on=None, **fields):
    """The only activity of a new approved plan. It runs from Nowruz to the year's last day but one."""
    plan = build.plan(weight=Decimal(weight), title_en=f"Project {ActionPlan.objects.count() + 1}")
    activity = build.activity(plan, **({"finish": day(12, 29), "title_en": f"Task {plan.number}"} | fields))
    build.approve(plan, approval(), in_force_on)
    return activity


def pair(**second):
    """Two activities of equal weight in one approved plan."""
    plan = build.plan(title_en="Project 1")
    one = build.activity(plan, Decimal(50), title_en="First task", finish=day(12, 29))
    other = build.activity(plan, Decimal(50), **({"title_en": "Second task", "finish": day(12, 29)} | second))
    build.approve(plan, approval())
    return one, other


def reported(activity, percent, as_of, **fields):
    return build.entry(activity, Decimal(percent), as_of, **fields)


def verified(activity, percent, as_of, **fields):
    return reported(activity, percent, as_of, verified=Decimal(percent), **fields)


def decided(on, **fields):
    return build.adopted_decision(build.agenda_item(build.meeting(held_on=on)), **fields)


def stop(plan, on, **fields):
    decision = decided(on, **fields)
    ActionPlan.objects.filter(pk=plan.pk).update(state=ActionPlan.State.STOPPED, stopped_by=decision, stopped_on=on)


def document_of(days, **more):
    return period_document(build.year(), first=days[0], last=days[1], **more)


def period_of(days, **more):
    return Period(document_of(days, **more))


def texts_in(value):
    if isinstance(value, dict):
        return texts_in(list(value.values()))
    if isinstance(value, list | tuple):
        return [text for part in value for text in texts_in(part)]
    return [value] if isinstance(value, str) else []


def as_text(value):
    return re.sub("[\u2066-\u2069]", "", " | ".join(texts_in(value)))


def report_text(document):
    """Everything that the PDF and the Word file are set from."""
    return as_text(files.state_data(document))


def slides_of(document):
    return slides_data(Reader(document, get_language()), Period(document))


def sections_of(document):
    """The text of the slides' sections, by title."""
    return {
        section["title"]: as_text([section["notes"], section["rows"]]) for section in slides_of(document)["sections"]
    }


def picture_of(document):
    return picture_data(Reader(document, get_language()), Period(document))


def detailed_texts(document):
    return [report_text(document), as_text(slides_of(document))]


def all_texts(document):
    return [*detailed_texts(document), as_text(picture_of(document))]

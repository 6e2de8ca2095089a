"""What the portal counts for indicators, because only this room sees every other.

Each count is an expression over a plan and a period, both days included, so that a page asks for all of them at once;
beside it stands what it is made of: sums only, never a name of a person. People are counted once, however many courses
they took. A course counts when it ended in the period and its results stand.

A count is never an indicator's value by itself: it would change after it was verified, and nobody would have put a name
to it. Staff record it as a reading, which the supervisor verifies; the yearly page shows today's count beside it.
"""

from django.db.models import Count, DecimalField, Exists, F, FloatField, Func, OuterRef, Q, Subquery, Sum, Value
from django.db.models.functions import Cast, Round
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.measures import Measure
from council.models.cluster import in_language
from members.models import Firm, FirmReturn
from members.suppression import LEAST_TOTAL
from persian.counting import how_many
from persian.jalali import format_day
from reports import joint_acts
from trainings.distributions import LEAST
from trainings.models import Certificate, Course, CourseFeedback, Enrolment, Vacancy

State = Enrolment.State
TRAINED = (State.COMPLETED, State.FAILED)  # whoever came at least once
PLEASED = 4  # of five: «good» or «very good»


def ended(prefix, plan, first, last):
    """The condition on rows whose ``prefix`` leads to a course: of the plan, with results, ended in the period.

    ``plan``, ``first`` and ``last`` are values, or references to the query around.
    """
    course = {"plan": plan, "state": Course.State.CLOSED, "ends_on__gte": first, "ends_on__lte": last}
    return {f"{prefix}{name}": value for name, value in course.items()}


def trained(plan, first, last, states=TRAINED):
    return Enrolment.objects.filter(state__in=states, **ended("course__", plan, first, last))


def people_trained(plan, first, last):
    """People who came to at least one session, each once."""
    return how_many(trained(plan, first, last), different="learner")


def people_completed(plan, first, last):
    """People who attended enough of a course, each once."""
    return how_many(trained(plan, first, last, [State.COMPLETED]), different="learner")


def certificates(plan, first, last):
    """Valid certificates of these courses, also those that were issued after the period."""
    valid = Certificate.objects.valid().filter(enrolment=OuterRef("pk"))  # an enrolment has one at most
    return how_many(trained(plan, first, last).filter(Exists(valid)))


def firms_reached(plan, first, last):
    """Firms of which somebody was trained."""
    return how_many(trained(plan, first, last).exclude(firm=None), different="firm")


def pass_share(plan, first, last):
    """Of those who came to a course, how many percent completed it; nothing without anybody."""
    rows = trained(plan, first, last).order_by().values("course__plan")
    completed = Count("pk", filter=Q(state=State.COMPLETED))
    return Subquery(rows.annotate(share=percent(completed, Count("pk"))).values("share"), output_field=DecimalField())


def satisfaction(plan, first, last):
    """Of the answers after a course, how many percent call it good or very good; courses below five are left out."""
    return rounded(PleasedShare(answers_by_course(plan, first, last).values("given", "pleased")))


def answers_by_course(plan, first, last):
    """For each course that is shown by itself how many answers were ``given``, and how many ``pleased``."""
    answers = CourseFeedback.objects.filter(kind=CourseFeedback.Kind.AFTER).order_by()
    courses = answers.filter(**ended("enrolment__course__", plan, first, last)).values("enrolment__course")
    counted = courses.annotate(given=Count("pk"), pleased=Count("pk", filter=Q(overall__gte=PLEASED)))
    return counted.filter(given__gte=LEAST)


class PleasedShare(Subquery):
    """Django sums no groups inside an expression; without that each answer would be read twice."""

    template = "(SELECT 100.0 * SUM(pleased) / SUM(given) FROM (%(subquery)s) AS courses)"

    def __init__(self, courses):
        super().__init__(courses, output_field=FloatField())


def percent(part, whole):
    """Two counts as percent with two digits, on both databases alike."""
    return rounded(Cast(part, FloatField()) * Value(100.0) / Cast(whole, FloatField()))


def rounded(share):
    return Round(Cast(share, DecimalField(max_digits=18, decimal_places=6)), precision=2)


def active_firms(plan, first, last):
    """Member firms on the last day, as known now; the same for every plan."""
    return how_many(Firm.objects.filter(state=Firm.State.ACTIVE, active_since__lte=last), different="pk")


def jobs(plan, first, last):
    """People employed in the firms that filed the return of the year that begins on ``first``; nothing below five."""
    filed = FirmReturn.objects.counted().filter(year__start=first).order_by().values("year")
    sums = filed.annotate(firms=Count("pk"), people=Sum("staff")).filter(firms__gte=LEAST_TOTAL)
    return Subquery(sums.values("people"), output_field=DecimalField())


def closed_jobs(first, last):
    """Jobs and internships that were closed with their outcome in the period."""
    return Vacancy.objects.filter(state=Vacancy.State.CLOSED, closed_on__gte=first, closed_on__lte=last)


def taken_on(column):
    """A sum of what firms and institutions said when they closed an offer; the same for every plan."""

    def count(plan, first, last):
        total = Func(F(column), template="COALESCE(SUM(%(expressions)s), 0)", output_field=DecimalField())
        return Subquery(closed_jobs(first, last).order_by().annotate(total=total).values("total"))

    return count


def joint_contracts(plan, first, last):
    """Orders that firms won together, and purchases that they made together; the same for every plan."""
    return how_many(joint_acts.won(first, last), different="pk") + how_many(joint_acts.bought(first, last))


def active_networks(plan, first, last):
    """Networks whose members did something together; the same for every plan."""
    return how_many(joint_acts.active(first, last), different="pk")


# What a count is made of -----------------------------------------------------
class CourseLines:
    """A line for each course: address, title, last day, and the counts. One query, for those that are sliced out."""

    def __init__(self, plan, first, last, **counts):
        self.courses, self.counts = Course.objects.filter(**ended("", plan, first, last)), counts

    def __getitem__(self, part):
        keys = self.courses.order_by("ends_on", "pk").values("pk")[part]
        courses = Course.objects.filter(pk__in=keys).only("slug", "title", "title_en", "ends_on")
        return [
            [course.slug, in_language(course.title, course.title_en), format_day(course.ends_on, "numeric")]
            + [getattr(course, name) for name in self.counts]
            for course in courses.annotate(**self.counts).order_by("ends_on", "pk")
        ]


def of_enrolments(word, what="enrolments", **condition):
    """A breakdown by course of a count of enrolments, or of what hangs on them."""

    def breakdown(plan, first, last):
        found = Q(enrolments__state__in=TRAINED, **condition)
        head = [_("Course"), _("Title"), _("Ended on"), str(word)]
        return head, CourseLines(plan, first, last, count=Count(what, filter=found, distinct=True))

    return breakdown


def of_shares(plan, first, last):
    head = [_("Course"), _("Title"), _("Ended on"), _("People who completed"), _("People trained")]
    done = Count("enrolments", filter=Q(enrolments__state=State.COMPLETED))
    came = Count("enrolments", filter=Q(enrolments__state__in=TRAINED))
    return head, CourseLines(plan, first, last, completed=done, came=came)


def of_answers(plan, first, last):
    """One line of all courses together: a course alone may have too few answers."""
    shown = list(answers_by_course(plan, first, last))
    sums = [sum(course[name] for course in shown) for name in ("given", "pleased")]
    return [_("Answers"), _("good or very good")], [sums]


def of_sizes(plan, first, last):
    firms = Firm.objects.filter(state=Firm.State.ACTIVE, active_since__lte=last).order_by("size")
    rows = firms.values_list("size").annotate(firms=Count("pk"))
    return [_("Size"), _("Firms")], [[str(Firm.Size(size).label), count] for size, count in rows]


def of_returns(plan, first, last):
    filed = FirmReturn.objects.counted().filter(year__start=first).aggregate(firms=Count("pk"), people=Sum("staff"))
    return [_("Firms"), _("People employed")], [[filed["firms"], filed["people"]]]


def of_jobs(plan, first, last):
    """A line for each kind: no firm is named beside what it said."""
    sums = {"offers": Count("pk"), "people": Sum("taken_on"), "graduates": Sum("from_course")}
    rows = closed_jobs(first, last).order_by("kind").values("kind").annotate(**sums)
    head = [_("Kind"), _("Offers closed"), _("People taken on"), _("Of them from a course")]
    return head, [[str(Vacancy.Kind(row["kind"]).label), *(row[name] for name in sums)] for row in rows]


MEASURES = [
    Measure(
        "people-trained",
        gettext_lazy("people trained in courses"),
        people_trained,
        of_enrolments(gettext_lazy("People trained")),
    ),
    Measure(
        "people-completed",
        gettext_lazy("people who completed a course"),
        people_completed,
        of_enrolments(gettext_lazy("People who completed"), enrolments__state=State.COMPLETED),
    ),
    Measure(
        "certificates",
        gettext_lazy("valid certificates of courses"),
        certificates,
        of_enrolments(
            gettext_lazy("Certificates"),
            "enrolments__certificates",
            enrolments__certificates__revoked_at__isnull=True,
        ),
    ),
    Measure(
        "firms-reached",
        gettext_lazy("firms reached by courses"),
        firms_reached,
        of_enrolments(gettext_lazy("Firms"), "enrolments__firm"),
    ),
    Measure("pass-share", gettext_lazy("share that completed, in percent"), pass_share, of_shares),
    Measure("satisfaction", gettext_lazy("satisfaction with courses, in percent"), satisfaction, of_answers),
    Measure("active-firms", gettext_lazy("active member firms"), active_firms, of_sizes, is_general=True),
    Measure("jobs", gettext_lazy("people employed by firms that filed"), jobs, of_returns),
    Measure(
        "taken-on", gettext_lazy("people taken on through the portal, as firms report"), taken_on("taken_on"), of_jobs
    ),
    Measure(
        "taken-on-from-courses",
        gettext_lazy("people taken on who had taken a course, as firms report"),
        taken_on("from_course"),
        of_jobs,
    ),
    Measure(
        "joint-contracts",
        gettext_lazy("orders won and purchases made by firms together"),
        joint_contracts,
        joint_acts.of_contracts,
        is_general=True,
    ),
    Measure(
        "active-networks",
        gettext_lazy("networks whose members did something together"),
        active_networks,
        joint_acts.of_networks,
        is_general=True,
    ),
]

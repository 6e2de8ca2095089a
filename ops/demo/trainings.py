"""Courses and jobs of the live demo: some of the sample's finished ones are repeated each year."""

from typing import Any

from core.data_files.files import rows_of
from council.models import ProgramYear, Section
from members.models import Capability, Firm
from ops.demo import dates
from ops.demo.context import Demo
from ops.loading import jobs
from ops.loading.council import Place
from ops.loading.trainings import loading
from persian import jalali
from trainings.models import Course, Learner, Vacancy
from trainings.services.hires import publish_due_hires

CERTIFICATES_TAKE = 8  # days after a course's last session
FOLLOW_UP_TAKES = 186


def share_of(rows: list[tuple[Place, dict[str, Any]]], year: ProgramYear) -> list[tuple[Place, dict[str, Any]]]:
    """Every other row; the next year takes the others."""
    return rows[year.year % 2 :: 2]


def hold_courses(demo: Demo, year: ProgramYear) -> None:
    closed = [(place, row) for place, row in rows_of(demo.samples, "course") if row["state"] == Course.State.CLOSED]
    known = loading.Loading(
        demo.loading,
        firms={firm.slug: firm for firm in Firm.objects.all()},
        capabilities={row.key: row for row in Capability.objects.all()},
        sections={row.order: row for row in Section.objects.all()},
        learners={learner.email: learner for learner in Learner.objects.all()},
        by=demo.user("facilitator"),
    )
    surnames = demo.content.content.get("learner_surnames")
    for number, (place, row) in enumerate(closed):
        if (surnames or (number + year.year) % 2 == 0) and "days" in row:
            others = closed[(number + year.ordinal) % len(closed)][1].get("people", [])
            course = repeated_course(demo, year, row, newcomers(others, surnames, year) if surnames else others)
            if course["days"][-1] < demo.days_ago(CERTIFICATES_TAKE):
                with demo.on(course["opens_on"]):
                    loading.load_learners([(place, course)], known)
                    loading.load_course(place, course, known)


def newcomers(people: list[dict[str, Any]], surnames: list[str], year: ProgramYear) -> list[dict[str, Any]]:
    """As many new learners, for a sample with too few courses to exchange learners between them."""
    return [
        {
            "name": f"{person['name'].split()[0]} {surnames[(year.year + number) % len(surnames)]}",
            "email": person["email"].replace("@", f"-{year.year}@"),
        }
        for number, person in enumerate(people)
    ]


def repeated_course(demo: Demo, year: ProgramYear, row: dict[str, Any], others: list[dict[str, Any]]) -> dict[str, Any]:
    """The course on the same weekdays of a later year, attended by the people of another one."""
    old_year = jalali.year_of(row["days"][0])
    shift = jalali.years_later(row["days"][0], year.year - old_year) - row["days"][0]
    shift -= shift % dates.WEEK
    days = [day + shift for day in row["days"]]
    results = ["came", "grades", *(("use", "effect") if days[-1] < demo.days_ago(FOLLOW_UP_TAKES) else ())]
    people = [
        {name: who[name] for name in ("name", "email", "firm") if name in who}
        | {name: how[name] for name in results if name in how}
        for who, how in zip(others, row.get("people", []), strict=False)
    ]
    course = row | {name: row[name] + shift for name in ("opens_on", "closes_on")} | {"days": days, "people": people}
    course["slug"] = f"{row['slug'].partition(f'-{old_year}')[0]}-{year.year}"
    if "plan" in row:
        course["plan"] = f"{year.year}/{row['plan'].partition('/')[2]}"
    return course


def fill_jobs(demo: Demo, year: ProgramYear) -> None:
    known = jobs.Loading(
        demo.loading,
        firms={firm.slug: firm for firm in Firm.objects.all()},
        capabilities={row.key: row for row in Capability.objects.all()},
        learners={},
        number=max(Vacancy.objects.values_list("number", flat=True), default=0),
    )
    for place, row in share_of([pair for pair in rows_of(demo.samples, "vacancy") if "closed_on" in pair[1]], year):
        job = dates.moved_to(year.year, row, "opened_on", "last_on", "closed_on")
        job["people"] = []
        if job["closed_on"] < demo.today:
            with demo.on(job["closed_on"]):
                jobs.load_vacancy(place, job, known)
    publish_due_hires()

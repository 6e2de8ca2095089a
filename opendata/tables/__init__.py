"""All tables in the order in which the dictionary shows them."""

from opendata.tables.council import DECISIONS, INSTITUTIONS, MEETINGS, SECTIONS, YEARS
from opendata.tables.figures import EDITIONS, FIRM_RETURNS, PROCUREMENT, PROGRESS
from opendata.tables.indicators import INDICATORS, READINGS
from opendata.tables.jobs import JOBS
from opendata.tables.money import FUNDING, PAYMENTS
from opendata.tables.plans import ACTIVITIES, ENTRIES, PLANS
from opendata.tables.results import RESULTS
from opendata.tables.rooms import CAPABILITIES, COURSES, FINDINGS, FIRMS

TABLES = {
    table.name: table
    for table in (
        YEARS, PLANS, ACTIVITIES, ENTRIES, PROGRESS, MEETINGS, DECISIONS, FIRMS, COURSES, JOBS, FINDINGS,
        FIRM_RETURNS, PROCUREMENT, EDITIONS, SECTIONS, INSTITUTIONS, CAPABILITIES, INDICATORS, READINGS, FUNDING,
        PAYMENTS, RESULTS,
    )
}  # fmt: skip

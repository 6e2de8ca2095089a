"""The commands and background jobs that the sweep times. ``watch`` is left out, because it probes the network."""

from collections.abc import Callable
from functools import partial

from django.core.management import call_command

from accounts.models import User
from council.domain.minutes.canonical import canonical
from council.models import ProgramYear
from editions.documents.outputs import made_files
from editions.domain.document import edition_document
from editions.domain.sums import sha256_of
from editions.models import YearEdition
from editions.services import tail_of
from filing import data_checks
from members.services import exports

MANAGEMENT_COMMANDS = [
    "tick",
    "check_minutes",
    "check_certificates",
    "check_files",
    "verify_editions",
    "rebuild_directory",
    "backup",
]


def make_annual_report() -> None:
    """All files of the current year's. Nothing is stored."""
    year = ProgramYear.objects.current()
    text = canonical(edition_document(YearEdition(year=year, number=1, as_of=year.end), tail_of))
    made_files(text, sha256_of(text), "0" * 64, lambda _share: None)


def export_members(ending: str) -> None:
    user = next(user for user in User.objects.filter(is_staff=True) if user.has_perm("members.approve_firm"))
    exports.order_export(kind="firms", query="", ending=ending, by=user)
    exports.run_waiting()


COMMANDS: dict[str, Callable[[], object]] = {
    "scan for records to review": data_checks.scan,
    "annual report's files": make_annual_report,
    "members as XLSX": partial(export_members, "xlsx"),
    "members as CSV": partial(export_members, "csv"),
    **{f"manage.py {name}": partial(call_command, name) for name in MANAGEMENT_COMMANDS},
}

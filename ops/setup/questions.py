"""Setup's questions. Each has a flag of the same name, and each secret an environment variable."""

from collections.abc import Callable
from dataclasses import dataclass, field

from django.utils.functional import Promise, lazy
from django.utils.translation import gettext_lazy as _

from core import system
from ops.setup import parsers

Words = str | Promise


@dataclass(frozen=True)
class Question:
    text: Words
    read: Callable[[str], str] = parsers.read_key
    choices: dict[str, Words] = field(default_factory=dict)
    variable: str = ""  # for secrets: a flag would show in the process list
    may_be_empty: bool = False


def backup_copy_question() -> str:
    text = _("Folder on another drive for a copy of each backup, such as %(example)s (optional)")
    return text % {"example": system.example("drive")}


QUESTIONS = {
    "existing": Question(
        _("Settings already exist"),
        choices={
            "keep": _("keep them and continue with what is missing"),
            "change": _("review them; a copy will be saved"),
            "stop": _("stop here"),
            "key": _("show the backup key, or make one if there is none"),
        },
    ),
    "site": Question(
        _("Site domain name, such as portal.example.ir, or localhost for this machine only"), parsers.read_site
    ),
    "database": Question(
        _("Database"),
        parsers.read_database,
        choices={
            "sqlite": _("SQLite: one file, nothing to install; enough for most clusters"),
            "postgresql": _("PostgreSQL: for many simultaneous users, or if you already have a server"),
        },
    ),
    "database_host": Question(_("PostgreSQL: server name or socket folder"), parsers.read_server),
    "database_port": Question(_("PostgreSQL: port"), parsers.read_port),
    "database_name": Question(_("PostgreSQL: database name"), parsers.read_text),
    "database_user": Question(_("PostgreSQL: user"), parsers.read_text),
    "database_password": Question(
        _("PostgreSQL: password"), parsers.read_secret, variable="DATABASE_PASSWORD", may_be_empty=True
    ),
    "mail": Question(
        _("How should emails be sent?"),
        choices={
            "server": _("through a mail server: people sign in and get notifications by email"),
            "none": _("not yet: the portal works without email"),
        },
    ),
    "mail_server": Question(_("Mail server, such as mail.example.ir"), parsers.read_server),
    "mail_port": Question(_("Mail server: port"), parsers.read_port),
    "mail_security": Question(
        _("Mail server: encryption"),
        choices={
            "starttls": _("STARTTLS, usually on port 587"),
            "tls": _("TLS from the start, usually on port 465"),
            "none": _("none (only for a server on this machine or its network)"),
        },
    ),
    "mail_user": Question(_("Mail server: username"), may_be_empty=True),
    "mail_password": Question(
        _("Mail server: password"), parsers.read_secret, variable="MAIL_PASSWORD", may_be_empty=True
    ),
    "mail_from": Question(_("Sender’s email address"), parsers.read_sender),
    "test_mail_to": Question(_("Address for a test email"), parsers.read_address),
    "sms": Question(
        _("How should SMS messages be sent?"),
        choices={
            "none": _("not yet: the portal works without SMS"),
            "kavenegar": _("Kavenegar"),
            "melipayamak": _("Melipayamak"),
            "own": _("your own class"),
        },
    ),
    "sms_gateway": Question(_("SMS: gateway class"), parsers.read_gateway),
    "sms_user": Question(_("SMS: account name")),
    "sms_key": Question(_("SMS: API key"), variable="SMS_KEY"),
    "sms_sender": Question(_("SMS: sender number"), may_be_empty=True),
    "sms_code_template": Question(_("SMS: name or number of the approved template for one-time codes")),
    "test_sms_to": Question(_("Mobile number for a test SMS"), parsers.read_number),
    "backup_copy": Question(
        lazy(backup_copy_question, str)(),
        parsers.read_folder,
        may_be_empty=True,
    ),
    "backup_key": Question(
        _("Type the key from your paper, or “none” to leave the backups unencrypted"), variable="BACKUP_KEY"
    ),
    "admin_name": Question(_("First administrator: full name"), parsers.read_text),
    "admin": Question(_("First administrator: email address or mobile number"), parsers.read_person),
    "admin_password": Question(
        _("First administrator: password (leave blank to generate one)"),
        parsers.read_password,
        variable="ADMIN_PASSWORD",
        may_be_empty=True,
    ),
    "cluster": Question(
        _("Your cluster"),
        choices={
            "empty": _("start with its name and enter the rest in the admin"),
            "template": _("create a commented template to fill in and load"),
            "file": _("load a completed file"),
            "later": _("later"),
        },
    ),
    "cluster_name": Question(_("Cluster name"), parsers.read_text),
    "cluster_province": Question(_("The cluster’s province or region"), parsers.read_text),
    "cluster_stage": Question(
        _("How far along is the programme?"),
        choices={
            "new": _("It is new"),
            "running": _("It began before we set up the portal"),
            "handed_over": _("It has already been handed over to the network"),
        },
    ),
    "cluster_first_year": Question(_("The programme’s first year, such as 1401"), parsers.read_past_year),
    "cluster_file": Question(_("Cluster file"), parsers.read_file),
}
KEEP_DEMO = Question(  # not among the others: it has no flag, and its answer is not saved
    _("Continue with the demo’s data?"), choices={"no": _("stop here"), "yes": _("continue")}
)
SECRETS = {question.variable: name for name, question in QUESTIONS.items() if question.variable}

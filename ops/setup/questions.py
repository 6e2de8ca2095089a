"""Every question of the setup: each has a flag of its name, and secrets a variable of theirs."""

from collections.abc import Callable
from dataclasses import dataclass, field

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from ops.setup import parsers

Words = str | Promise


@dataclass(frozen=True)
class Question:
    text: Words
    read: Callable[[str], str] = parsers.read_key
    choices: dict[str, Words] = field(default_factory=dict)
    variable: str = ""  # of a secret: it has no flag, which would stand in the list of processes
    may_be_empty: bool = False


QUESTIONS = {
    "existing": Question(
        _("There are settings already"),
        choices={
            "keep": _("leave them, and go on with what is missing"),
            "change": _("go through them; a copy is kept"),
            "stop": _("stop here"),
        },
    ),
    "site": Question(
        _("Name of the site, such as portal.example.ir; localhost for this machine only"), parsers.read_site
    ),
    "database": Question(
        _("Database"),
        parsers.read_database,
        choices={
            "sqlite": _("SQLite: one file, nothing to install; enough for most clusters"),
            "postgresql": _("PostgreSQL: for many people at once, or when you have a server"),
        },
    ),
    "database_host": Question(_("PostgreSQL: name of the server, or folder of its socket"), parsers.read_server),
    "database_port": Question(_("PostgreSQL: port"), parsers.read_port),
    "database_name": Question(_("PostgreSQL: name of the database"), parsers.read_text),
    "database_user": Question(_("PostgreSQL: user"), parsers.read_text),
    "database_password": Question(
        _("PostgreSQL: password"), parsers.read_secret, variable="DATABASE_PASSWORD", may_be_empty=True
    ),
    "mail": Question(
        _("How are e-mails sent?"),
        choices={
            "server": _("through a mail server: people sign in and are told by messages"),
            "none": _("not yet: messages are only shown where the portal runs"),
        },
    ),
    "mail_server": Question(_("Mail server, such as mail.example.ir"), parsers.read_server),
    "mail_port": Question(_("Mail server: port"), parsers.read_port),
    "mail_security": Question(
        _("Mail server: encryption"),
        choices={
            "starttls": _("STARTTLS, usual on port 587"),
            "tls": _("TLS from the first word, usual on port 465"),
            "none": _("none, only for a server on this machine or in its network"),
        },
    ),
    "mail_user": Question(_("Mail server: user name"), may_be_empty=True),
    "mail_password": Question(
        _("Mail server: password"), parsers.read_secret, variable="MAIL_PASSWORD", may_be_empty=True
    ),
    "mail_from": Question(_("Sender's address"), parsers.read_sender),
    "test_mail_to": Question(_("A test message goes to"), parsers.read_address),
    "sms": Question(
        _("How are SMS sent?"),
        choices={
            "none": _("not yet: people use e-mail addresses"),
            "kavenegar": _("Kavenegar"),
            "melipayamak": _("Melipayamak"),
            "own": _("a class of your own"),
        },
    ),
    "sms_gateway": Question(_("SMS: the class"), parsers.read_gateway),
    "sms_user": Question(_("SMS: name of the account")),
    "sms_key": Question(_("SMS: key of the web service"), variable="SMS_KEY"),
    "sms_sender": Question(_("SMS: line that they come from"), may_be_empty=True),
    "sms_code_template": Question(_("SMS: approved template of one-time codes, its name or number")),
    "test_sms_to": Question(_("A test SMS goes to the mobile number"), parsers.read_number),
    "admin_name": Question(_("First administrator: full name"), parsers.read_text),
    "admin": Question(_("First administrator: e-mail address or mobile number"), parsers.read_person),
    "admin_password": Question(
        _("First administrator: password (empty: one is made up)"),
        parsers.read_password,
        variable="ADMIN_PASSWORD",
        may_be_empty=True,
    ),
    "cluster": Question(
        _("Your cluster"),
        choices={
            "empty": _("begin with its name; all else is entered in the desk"),
            "template": _("write a file with remarks, which you fill in and load"),
            "file": _("load a file that is filled in"),
            "later": _("later"),
        },
    ),
    "cluster_name": Question(_("Name of the cluster"), parsers.read_text),
    "cluster_province": Question(_("Its province or region"), parsers.read_text),
    "cluster_file": Question(_("File of the cluster"), parsers.read_file),
}
SECRETS = {question.variable: name for name, question in QUESTIONS.items() if question.variable}

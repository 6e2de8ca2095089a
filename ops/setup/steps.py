"""Setup's steps in order; each asks its questions and returns the resulting settings."""

import secrets
from pathlib import Path

from django.utils.module_loading import import_string
from django.utils.translation import gettext as _

from core.data_files.toml_text import read_toml
from ops.loading.own_cluster import empty_cluster_text, template_text, write_new
from ops.setup import WRONG_ANSWER, Stop, bootstrap, mail, sms
from ops.setup.database import Found, postgres_url, try_database
from ops.setup.parsers import GATEWAYS, LOCAL, read_password
from ops.setup.prompts import Talk
from ops.setup.questions import KEEP_DEMO
from persian.text import search_key

Settings = dict[str, str]
DEMO_PORT = "8000"


def ask_site(talk: Talk) -> Settings:
    """On this machine alone the portal is served without HTTPS."""
    site = talk.ask("site", "localhost")
    host, _colon, port = site.partition(":")
    if host in LOCAL:
        address = f"http://{host}:{port or DEMO_PORT}"
        values = {"SITE_URL": address, "ALLOWED_HOSTS": ",".join(LOCAL), "PLAIN_HTTP": "1", "BEHIND_PROXY": "0"}
        return values | {"DEMO": "0"}
    values = {"SITE_URL": f"https://{site}", "ALLOWED_HOSTS": site, "PLAIN_HTTP": "", "BEHIND_PROXY": "1"}
    return values | {"DEMO": "0", "DEBUG": ""}


def ask_database(talk: Talk) -> tuple[Settings, Found]:
    """Ask for the database and test it. SQLite uses the default path, so its URL is empty."""
    tried: list[tuple[str, Found]] = []

    def attempt() -> str:
        url = database_url(talk)
        tried[:] = [(url, try_database(url))]
        return _("%(version)s is working: a test table was created successfully.") % {"version": tried[0][1].version}

    parts = [f"database{part}" for part in ("", "_host", "_port", "_name", "_user", "_password")]
    talk.until_it_works(attempt, parts)
    url, found = tried[0]
    return {"DATABASE_URL": url}, found


def confirm_demo_database(talk: Talk, found: Found) -> None:
    """Setup would keep the demo's cluster and accounts. A script is stopped only if it gave another cluster."""
    if not found.sample_accounts:
        return
    words = _(
        "This database holds the demo. Setup would keep its sample data and its active sample accounts. For your own "
        "portal, run setup in a new, empty folder."
    )
    talk.say(words)
    if talk.is_asking:
        stops = talk.from_person(KEEP_DEMO, "no") == "no"
    else:
        stops = search_key(given_cluster(talk)) not in ("", search_key(found.cluster))
    if stops:
        talk.draft.throw_away()
        raise Stop(_("Nothing was changed."), 0 if talk.is_asking else WRONG_ANSWER)


def given_cluster(talk: Talk) -> str:
    """The name of the cluster that the flags give, or '' if they give none."""
    if "cluster_file" not in talk.given:
        return talk.given.get("cluster_name", "")
    file = Path(talk.ask("cluster_file"))
    cluster = read_toml(file.read_text(encoding="utf-8-sig", errors="replace")).table.get("cluster")
    return str(cluster.get("name", file) if isinstance(cluster, dict) else file)


def database_url(talk: Talk) -> str:
    kind = talk.ask("database", "sqlite")
    if kind == "sqlite":
        said = bootstrap.given.get("DATABASE_URL", "")
        return said if said.startswith("sqlite") else ""
    if kind != "postgresql":
        return kind
    return postgres_url(
        host=talk.ask("database_host", "localhost"),
        port=talk.ask("database_port", "5432"),
        name=talk.ask("database_name", "portal"),
        user=talk.ask("database_user", "portal"),
        password=talk.ask("database_password"),
    )


def ask_mail(talk: Talk, site: Settings) -> Settings:
    if talk.ask("mail", "none" if site["PLAIN_HTTP"] else "server") == "none":
        return {"EMAIL_URL": "consolemail://"}
    values: Settings = {}

    def attempt() -> str:
        server = mail_server(talk)
        sender = talk.ask("mail_from", server.user if "@" in server.user else "")
        address = sender.rpartition("<")[2].rstrip(">")
        values.update(EMAIL_URL=server.url, DEFAULT_FROM_EMAIL=sender, SECURITY_CONTACT=f"mailto:{address}")
        return mail.send_test_letter(server, sender=sender, to=talk.ask("test_mail_to", address), site=site["SITE_URL"])

    parts = ["mail_server", "mail_port", "mail_security", "mail_user", "mail_password", "mail_from", "test_mail_to"]
    talk.until_it_works(attempt, parts, skip=_("continue with these answers without testing"))
    return values


def mail_server(talk: Talk) -> mail.MailServer:
    """The port says which encryption is usual there. On 465 there is no other."""
    name, _colon, port = talk.ask("mail_server").partition(":")
    port = port or talk.ask("mail_port", mail.PORTS["starttls"])
    usual = mail.SECURITY.get(port, "starttls")
    security = usual if port == mail.PORTS["tls"] else talk.ask("mail_security", usual)
    user = talk.ask("mail_user")
    return mail.MailServer(name, port, security, user, talk.ask("mail_password") if user else "")


def ask_sms(talk: Talk, site: Settings) -> Settings:
    provider = talk.ask("sms", "none")
    if provider == "none":
        return {"SMS_GATEWAY": ""}
    values: Settings = {}

    def attempt() -> str:
        values.clear()
        values["SMS_GATEWAY"] = GATEWAYS.get(provider) or talk.ask("sms_gateway")
        needs = getattr(import_string(values["SMS_GATEWAY"]), "needs", ())
        for name in ("SMS_KEY", "SMS_USER", "SMS_SENDER", "SMS_CODE_TEMPLATE"):
            if name in needs or name == "SMS_SENDER" or provider == "own":
                values[name] = talk.ask(name.lower(), may_be_empty=name not in needs)
        return sms.send_test_sms(values, to=talk.ask("test_sms_to"), site=site["SITE_URL"])

    parts = ["sms_gateway", "sms_user", "sms_key", "sms_sender", "sms_code_template", "test_sms_to"]
    talk.until_it_works(attempt, parts, skip=_("continue with these answers without testing"))
    return values


def ask_administrator(talk: Talk) -> dict[str, str]:
    """Passes on only the password's hash. A generated password is shown once, here."""
    name = talk.ask("admin_name")
    address = talk.ask("admin")
    password = talk.ask("admin_password")
    if not password:
        made = secrets.token_urlsafe(12)
        talk.say(f"  {_('Administrator password (shown only once): %(password)s') % {'password': made}}")
        password = read_password(made)
        talk.draft.keep("admin_password", password)
    return {"name": name, "address": address, "password": password}


def ask_cluster(talk: Talk, folder: Path) -> tuple[str, str]:
    """(file to load, file to fill in), of which at most one is named."""
    kind = talk.ask("cluster", "empty")
    if kind == "file":
        return talk.ask("cluster_file"), ""
    if kind == "later":
        return "", ""
    text = template_text()
    if kind == "empty":
        name = talk.ask("cluster_name")
        province = talk.ask("cluster_province")
        if talk.is_asking:
            talk.say(
                _(
                    "The next answer cannot be changed once the council decides something here "
                    "or the handover is recorded."
                )
            )
        stage = talk.ask("cluster_stage", "new")
        first_year = None if stage == "new" else int(talk.ask("cluster_first_year"))
        text = empty_cluster_text(
            name=name, province=province, stage=stage, first_year=first_year, without_modules=talk.is_asking
        )
    path = free_name(folder, text)
    return (str(path), "") if kind == "empty" else ("", str(path))


def free_name(folder: Path, text: str) -> Path:
    """Write ``cluster.toml``, adding a number to the name rather than overwriting a file."""
    number = 1
    while True:
        path = folder / (f"cluster-{number}.toml" if number > 1 else "cluster.toml")
        try:
            write_new(path, text)
        except FileExistsError:
            if path.read_text(encoding="utf-8", errors="replace") == text:
                return path
            number += 1
        else:
            return path

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from core.commands import TranslatedCommand
from ops.loading.loading import SampleInUseError, remove_sample
from persian.digits import localised

WORD = "remove"


class Command(TranslatedCommand):
    help = "Remove all sample records, files and accounts in one transaction. For administrators."

    def add_arguments(self, parser):
        parser.add_argument("--yes", action="store_true", help=("do not ask for confirmation"))

    def handle(self, *args, **options):
        if not options["yes"]:
            self.confirm()
        try:
            counts = self.in_portal_language(remove_sample, SampleInUseError)
        except SampleInUseError as error:
            raise CommandError(_("Nothing was removed.") + "\n" + str(error)) from error
        names = ("plans", "files", "accounts", "emptied")
        text = _(
            "Sample data removed: %(plans)s plans, %(files)s files and %(accounts)s accounts. Another %(emptied)s "
            "accounts were closed and anonymised because they appear in the audit log."
        )
        self.stdout.write(text % dict(zip(names, map(localised, counts), strict=True)))

    def confirm(self):
        question = _("All sample records, files and accounts will be permanently deleted. Type “%(word)s” to continue:")
        if input(question % {"word": WORD} + " ").strip() != WORD:
            raise CommandError(_("Nothing was removed."))

from django.core.management.base import BaseCommand

from accounts.domain.roles import ROLES, apply_roles


class Command(BaseCommand):
    help = "Give each group exactly the permissions listed in accounts/domain/roles.py. Safe to run again."

    def handle(self, *args, **options):
        apply_roles()
        if options["verbosity"]:
            self.stdout.write(", ".join(ROLES))

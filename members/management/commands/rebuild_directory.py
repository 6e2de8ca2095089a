from django.core.management.base import BaseCommand

from members.services import rebuild_directory


class Command(BaseCommand):
    help = "Rebuild the public directory and its filter counts. Safe to run at any time."

    def handle(self, *args, **options):
        self.stdout.write(f"{rebuild_directory()} firms are listed.")

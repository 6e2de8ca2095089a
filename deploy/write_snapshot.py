"""``make snapshot``: run all migrations in an empty database, and write its engine's schema snapshot."""

import os
import sys

import django
from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import connection

from ops.schema.dump import dump_snapshot
from ops.schema.snapshot import snapshot_path


def main() -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_portal.settings")
    django.setup()
    if connection.introspection.table_names():
        sys.exit("A snapshot is generated in an empty database, and this one has tables. Run `make snapshot`.")
    call_command(migrate.Command(), interactive=False, verbosity=0)
    snapshot_path().write_text(dump_snapshot(), encoding="utf-8")
    print(f"Wrote {snapshot_path()}")


if __name__ == "__main__":
    main()

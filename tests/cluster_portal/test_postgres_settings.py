"""What a connection asks of PostgreSQL, whatever the owner of the server chose."""

import pytest
from django.db import connection
from django.utils import timezone


@pytest.mark.postgresql
@pytest.mark.django_db
@pytest.mark.usefixtures("real_clock")
def test_days_are_read_though_the_server_writes_them_otherwise():
    own = connection.ops.quote_name(connection.settings_dict["NAME"])
    another = connection.copy()
    with connection._nodb_cursor() as owner:
        owner.execute(f"ALTER DATABASE {own} SET datestyle = 'SQL, DMY'")
        try:
            with another.cursor() as cursor:
                cursor.execute("SELECT now()")
                (moment,) = cursor.fetchone()
        finally:
            another.close()
            owner.execute(f"ALTER DATABASE {own} RESET datestyle")

    assert abs((moment - timezone.now()).days) <= 1

"""SQL that asks a PostgreSQL primary about its standbys."""

# pg_basebackup connects like a standby but confirms no commits.
FOLLOWERS = "(SELECT count(*) FROM pg_stat_replication WHERE application_name IS DISTINCT FROM 'pg_basebackup')"
IS_WAITED_FOR_IN_VAIN = f"SELECT current_setting('synchronous_standby_names') <> '' AND {FOLLOWERS} = 0"

"""Schema snapshots: the SQL of a migrated, empty database, which loads much faster than the migrations run."""

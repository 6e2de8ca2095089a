"""Database helpers: constraints, bulk history, numbering, pagination, timeouts, failover and snapshots."""

"""Database helpers: constraints, history, pagination, timeouts, failover and snapshots."""
